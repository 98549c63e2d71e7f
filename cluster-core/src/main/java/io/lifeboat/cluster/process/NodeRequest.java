package io.lifeboat.cluster.process;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The requests that a node's process answers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
sealed interface NodeRequest {
  record Ping() implements NodeRequest {}

  record TakeExcerpt(Excerpt.Query query) implements NodeRequest {}

  record SummarizeMark(long mark) implements NodeRequest {}

  /** Asks for the next entries of the state at a mark. */
  record ReadMark(long mark, Set<Integer> leaves, @Nullable String after) implements NodeRequest {}

  record TakeOver() implements NodeRequest {}

  record StepDown() implements NodeRequest {}

  record StartElection() implements NodeRequest {}

  record ChangeSilently(String key, @Nullable String value, long seed) implements NodeRequest {}

  record ApplyRightly() implements NodeRequest {}

  /** Calls the {@code NodeEffect} of the fault with this word. */
  record ApplyEffect(String fault, long amount) implements NodeRequest {}

  record JoinAsLearner(List<NodeId> contacts, @Nullable CommandId cause) implements NodeRequest {}

  record RemoveMember(NodeId member) implements NodeRequest {}

  record HasMember(NodeId node) implements NodeRequest {}

  record ReadLog(long from, int count) implements NodeRequest {}

  record CompactionNeed() implements NodeRequest {}

  record PrepareCompaction(Compaction.Extent extent) implements NodeRequest {}

  record Compact() implements NodeRequest {}

  record Says() implements NodeRequest {}

  record WithholdState(boolean withheld) implements NodeRequest {}

  record CopyState(NodeId donor) implements NodeRequest {}
}
