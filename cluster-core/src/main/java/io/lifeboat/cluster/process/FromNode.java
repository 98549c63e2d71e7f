package io.lifeboat.cluster.process;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.keyvalue.ChangedEntry;
import io.lifeboat.cluster.keyvalue.ChecksummedEntry;
import io.lifeboat.cluster.keyvalue.StateCorruptor;
import io.lifeboat.cluster.keyvalue.Versioned;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.network.MessageCounters;
import io.lifeboat.cluster.network.MessageEnvelope;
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
      Map<Long, Long> digests,
      List<LinkSuspicion> suspicions,
      List<MessageCounters.LinkCount> counts)
      implements FromNode {}

  record MayPass(long message, MessageEnvelope passage) implements FromNode {}

  record Value(String key, @Nullable Versioned entry) implements FromNode {}

  /** A part of the state at a mark. */
  record MarkPart(long mark, List<Stored> entries) implements FromNode {}

  record MarkEnd(long mark, long index, long runningDigest, int entries) implements FromNode {}

  record FoundChanged(ChangedEntry change) implements FromNode {}

  record AppliedWrongly(StateCorruptor.Change change) implements FromNode {}

  /** The process is about to exit on its own. */
  record Broken(Phrase reason) implements FromNode {}

  record Answer(long id, String json) implements FromNode {}

  record Failed(long id, RequestFailure failure, Phrase message) implements FromNode {}

  /** An entry with its key, which may be too long for a JSON field name. */
  record Stored(String key, ChecksummedEntry kept) {}
}
