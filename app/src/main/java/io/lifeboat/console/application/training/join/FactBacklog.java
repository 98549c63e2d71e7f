package io.lifeboat.console.application.training.join;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** The facts that a late trainee needs: all events, and the latest levels. Not thread-safe. */
final class FactBacklog {
  private static final int MAX_FACTS = 10_000;
  private final LinkedHashMap<Object, FactRecord> facts = new LinkedHashMap<>();
  private long dropped;

  void add(FactRecord record) {
    if (record.fact() instanceof Fact.ElectionTimer) {
      return; // all would fill the backlog, and the latest alone would name the wrong first one
    }
    Object subject =
        switch (record.fact()) {
          case Fact.NodeScrubbed f -> List.of(Fact.NodeScrubbed.class, f.node());
          case Fact.Level _,
              Fact.OperationHistory _,
              Fact.OperationsJudged _,
              Fact.MessageSent _,
              Fact.MessageAnswered _,
              Fact.MessageUnanswered _ ->
              List.of(record.fact().getClass(), record.observer());
          default -> record.sequence();
        };
    if (facts.size() < MAX_FACTS || facts.containsKey(subject)) {
      facts.putLast(subject, record);
    } else {
      dropped++;
    }
  }

  /**
   * The facts in order. If some are missing, the last one is replaced by a fact that reports the
   * gap.
   */
  List<FactRecord> all() {
    List<FactRecord> all = new ArrayList<>(facts.values());
    if (dropped > 0) {
      FactRecord last = all.removeLast();
      all.add(
          new FactRecord(
              last.sequence(),
              last.atMicros(),
              FactRecord.CONDUCTOR,
              null,
              new Fact.FactsDropped(dropped + 1)));
    }
    return all;
  }
}
