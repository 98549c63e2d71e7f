package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryReader;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.console.application.recording.linearizability.ClientHistory.FaultBand;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads client operations and faults from a Lifeboat recording. */
final class RecordedOperations {
  private record StartedFault(Object name, long micros) {}

  private final List<ClientOperation> operations = new ArrayList<>();
  private final Map<String, StartedFault> active = new LinkedHashMap<>();
  private final List<FaultBand> faults = new ArrayList<>();
  private final Map<String, String> names = new HashMap<>();
  private long factCount;
  private long completeUntil = Long.MIN_VALUE;
  private boolean isMissing;
  private boolean isCutShort;

  private RecordedOperations() {}

  static ClientHistory read(Path file) throws IOException, HistoryFormatException {
    RecordedOperations recorded = new RecordedOperations();
    try (HistoryReader reader = HistoryReader.open(file)) {
      for (FactRecord fact = reader.next(); fact != null; fact = reader.next()) {
        recorded.accept(fact);
      }
      recorded.isMissing |= reader.notes().stream().anyMatch(note -> note.note().isLackOfSpace());
      recorded.isCutShort =
          reader.end() != HistoryEnd.CLOSED
              || reader.notes().stream().anyMatch(note -> note.note() == HistoryNote.Kind.FULL);
    } catch (HistoryDamagedException e) {
      HistoryFormatException mistake =
          new HistoryFormatException(
              e.damage().line(),
              e.damage().column(),
              Text.of(LinearizabilityMsg.MISTAKE_RECORDING, Phrases.toText(e.damage().phrase())));
      mistake.initCause(e);
      throw mistake;
    }
    recorded
        .active
        .values()
        .forEach(one -> recorded.faults.add(new FaultBand(one.name(), one.micros(), null)));
    return new ClientHistory(
        recorded.consistentOperations(),
        StartingValue.ABSENT,
        true,
        recorded.faults,
        recorded.isMissing,
        recorded.isCutShort);
  }

  private void accept(FactRecord record) {
    if (record.fact() instanceof Fact.OperationHistory history) {
      isMissing |= history.number() != ++factCount;
      if (!isMissing) {
        history.operations().forEach(one -> operations.add(compact(one)));
        completeUntil = history.completeUntilMicros();
      }
    } else if (record.fact() instanceof Fact.FaultChanged fault) {
      if (fault.phase().isActive()) {
        active.putIfAbsent(
            fault.id(),
            new StartedFault(
                FaultKindNames.noun(fault.fault(), fault.targets()), record.atMicros()));
      } else {
        StartedFault started = active.remove(fault.id());
        if (started != null) {
          faults.add(new FaultBand(started.name(), started.micros(), record.atMicros()));
        }
      }
    }
  }

  /** Shares the names of clients and keys, because a day has more than a million operations. */
  private ClientOperation compact(ClientOperation one) {
    return new ClientOperation(
        names.computeIfAbsent(one.client(), name -> name),
        names.computeIfAbsent(one.key(), name -> name),
        one.action(),
        one.argument(),
        one.expected(),
        one.result(),
        one.ending(),
        one.calledMicros(),
        one.endedMicros(),
        one.revision(),
        one.answeredBy());
  }

  /**
   * Treats operations that ended after the complete part of the recording as unanswered, and drops
   * such reads, because they may have seen a write that the recording lacks.
   */
  private List<ClientOperation> consistentOperations() {
    List<ClientOperation> complete = new ArrayList<>();
    for (ClientOperation one : operations) {
      Long ended = one.endedMicros();
      if (ended == null || ended < completeUntil) {
        complete.add(one);
      } else if (one.action() != ClientAction.READ) {
        complete.add(withoutResponse(one));
      }
    }
    return complete;
  }

  private static ClientOperation withoutResponse(ClientOperation one) {
    return new ClientOperation(
        one.client(),
        one.key(),
        one.action(),
        one.argument(),
        one.expected(),
        null,
        OperationEnding.NOT_KNOWN,
        one.calledMicros(),
        null,
        null,
        null);
  }
}
