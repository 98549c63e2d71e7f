package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.ObservedNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The context needed to describe one fact.
 *
 * @param before the state before it
 * @param after the state after it
 * @param history the events that were reported before it
 * @param eventsDropped how many events have left the event log. The states have no current events
 *     or alarms.
 */
public record NarrationContext(
    FactRecord record,
    ConsoleState before,
    ConsoleState after,
    NarrationHistory history,
    long eventsDropped) {
  private static final Comparator<ObservedNode> AHEAD =
      Comparator.comparingLong(ObservedNode::term)
          .thenComparing(node -> node.role() == Role.LEADER)
          .thenComparing(node -> node.role() == Role.CANDIDATE);

  long atMicros() {
    return record.atMicros();
  }

  /** The open group with this fact added, or a new one. */
  FactGroup group(FactGroup.Key key) {
    FactGroup open = history.findOpenGroup(key, atMicros(), eventsDropped);
    return open == null ? FactGroup.start(key, atMicros()) : open.withRepeat(atMicros());
  }

  CauseFinder causeFinder() {
    return new CauseFinder(this);
  }

  /** A finder that starts with the command that caused this fact, if any. */
  CauseFinder commandAsCause() {
    return causeFinder().withCommand(record.cause());
  }

  /** The command with this id, or null when it is no longer known. */
  @Nullable Command command(@Nullable CommandId id) {
    // The command is usually one of the latest.
    List<LoggedCommand> commands = after.commands();
    for (int i = commands.size() - 1; id != null && i >= 0; i--) {
      if (commands.get(i).id().equals(id)) {
        return commands.get(i).command();
      }
    }
    return null;
  }

  /** The command that certainly caused the fact, or null. */
  @Nullable Command cause() {
    return command(record.cause());
  }

  /** The time since then, in milliseconds. */
  Duration since(long micros) {
    return Duration.ofMillis(msSince(micros));
  }

  long msSince(long micros) {
    return Math.max(0, atMicros() - micros) / 1_000;
  }

  /**
   * Another node that is in this term or a later one and can reach this node. If there are several,
   * prefers the latest term, then a leader, then a candidate.
   */
  @Nullable ObservedNode nodeAheadOf(NodeId node, long term) {
    ObservedNode ahead = null;
    for (ObservedNode other : before.nodes()) {
      if (!other.node().equals(node)
          && other.term() >= term
          && (other.status().isUp() || other.status() == NodeStatus.FROZEN)
          && !before.cutLinks().contains(new Link(other.node(), node))
          && (ahead == null || AHEAD.compare(other, ahead) > 0)) {
        ahead = other;
      }
    }
    return ahead;
  }
}
