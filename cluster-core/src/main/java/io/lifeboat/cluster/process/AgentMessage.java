package io.lifeboat.cluster.process;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;

/**
 * The messages between the console and the agent on another machine. Processes are numbered by the
 * console.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
sealed interface AgentMessage {
  /** The agent's first message. */
  record Hello(int version, String root) implements AgentMessage {}

  record Start(long process, NodeId node, long heapBytes) implements AgentMessage {}

  /** A line to or from a node's process. */
  record Line(long process, String text) implements AgentMessage {}

  record Signal(long process, Machine.Signal signal) implements AgentMessage {}

  record Ended(long process, Phrase reason) implements AgentMessage {}

  record Delete(NodeId node) implements AgentMessage {}

  /** The console sends its time, and the agent returns it with its own. */
  record Time(long sentNanos, long hostNanos, long hostWallMicros) implements AgentMessage {}
}
