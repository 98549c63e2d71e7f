package io.lifeboat.cluster.process;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.network.MessageCounters;
import io.lifeboat.cluster.network.MessageEnvelope;
import io.lifeboat.cluster.storage.keyvalue.ChangedEntry;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages from a node's process to the console. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
sealed interface FromNode {
  record Opened(int port) implements FromNode {}

  record NotOpened(Phrase reason, boolean damaged) implements FromNode {}

  /** A fact. Its sequence counts the facts of this process, so that a gap is noticed. */
  record Observed(FactRecord fact) implements FromNode {}

  /** Sent ten times a second, with the digests and counts since the last one. */
  record Status(
      NodeReport report,
      boolean knowsLeader,
      long lastWrite,
      long stagedRestore,
      long clearedIndex,
      long catchUpProgress,
      Map<Long, Long> digests,
      long storedBytes,
      List<LinkSuspicion> suspicions,
      List<MessageCounters.LinkCount> counts)
      implements FromNode {}

  record MayPass(long message, MessageEnvelope passage) implements FromNode {}

  record Value(String key, @Nullable Versioned entry) implements FromNode {}

  /** The replica has applied a mark, and keeps its state of that moment. */
  record Marked(long mark, long bytes) implements FromNode {}

  record FoundChanged(ChangedEntry change) implements FromNode {}

  record AppliedWrongly(StateCorruptor.Change change) implements FromNode {}

  /** The process is about to exit on its own. */
  record Broken(Phrase reason) implements FromNode {}

  record Answer(long id, String json) implements FromNode {}

  record Failed(long id, RequestFailure failure, Phrase message) implements FromNode {}
}
