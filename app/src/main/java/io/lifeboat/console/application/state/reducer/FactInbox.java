package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The bounded queue between the fact pump and the console. When it is full, only the latest level
 * of each kind and subject is kept, and counts are added up. Events are still accepted, up to a
 * limit that only a blocked reader reaches. Dropped events are counted and reported.
 */
final class FactInbox {
  private final int levelsBound;
  private final int eventsBound;

  private List<FactRecord> queue = new ArrayList<>();
  private Map<Subject, FactRecord> coalesced = new HashMap<>();
  private long dropped;

  /**
   * Creates an empty inbox.
   *
   * @param levelsBound the queue length at which levels are combined
   * @param eventsBound the queue length at which events are dropped
   */
  FactInbox(int levelsBound, int eventsBound) {
    this.levelsBound = levelsBound;
    this.eventsBound = eventsBound;
  }

  /** Facts in the order of their sequence, and the number of missing ones before them. */
  record Batch(List<FactRecord> facts, long dropped) {}

  private record Subject(Class<?> kind, String name) {}

  /** Adds a fact. Both sides hold the lock only for a moment. */
  synchronized void offer(FactRecord record) {
    if (queue.size() < levelsBound) {
      queue.add(record);
    } else if (record.fact() instanceof Fact.Level level) {
      coalesced.merge(new Subject(level.getClass(), subjectName(level)), record, FactInbox::merge);
    } else if (queue.size() < eventsBound) {
      queue.add(record);
    } else {
      dropped++;
    }
  }

  /** Removes and returns all that has arrived. */
  synchronized Batch take() {
    List<FactRecord> facts = queue;
    if (!coalesced.isEmpty()) {
      facts.addAll(coalesced.values());
      facts.sort(Comparator.comparingLong(FactRecord::sequence));
      coalesced = new HashMap<>();
    }
    queue = new ArrayList<>();
    Batch batch = new Batch(facts, dropped);
    dropped = 0;
    return batch;
  }

  /** Counts something else that the reader has missed. */
  synchronized void countDropped() {
    dropped++;
  }

  /** The node or host that a level is about; empty if it is about the whole cluster. */
  private static String subjectName(Fact.Level level) {
    return switch (level) {
      case Fact.NodeLevels f -> f.node().value();
      case Fact.ReplicaDigest f -> f.node().value();
      case Fact.LogShape f -> f.node().value();
      case Fact.LogBlock f -> f.node().value();
      case Fact.LeaderHeard f -> f.node().value();
      case Fact.ProcessFigures f -> f.node().value();
      case Fact.StoreMeasured f -> f.node().value();
      case Fact.ScrubProgress f -> f.node().value();
      case Fact.NodeScrubbed f -> f.node().value();
      case Fact.Slots f -> f.row().node().value();
      case Fact.Replication f -> f.leader().value();
      case Fact.HostClock f -> f.host();
      case Fact.NodesHosted _,
          Fact.Certificates _,
          Fact.MembersSetUp _,
          Fact.MetricsScraped _,
          Fact.VersionsObserved _,
          Fact.KeysObserved _,
          Fact.ValuesSampled _,
          Fact.RequestAnswered _,
          Fact.ReplicasAgree _,
          Fact.Suspicions _,
          Fact.MessagesInFlight _,
          Fact.Traffic _,
          Fact.ClientTally _,
          Fact.WritesCounted _,
          Fact.QuotaUsed _,
          Fact.ClockWaited _,
          Fact.BackupsCounted _,
          Fact.BackupsListed _,
          Fact.HealthMeasured _,
          Fact.GatewayFigures _,
          Fact.ClientOperations _ ->
          "";
    };
  }

  /** The later fact wins, except that counts are added up. */
  private static FactRecord merge(FactRecord earlier, FactRecord later) {
    if (earlier.fact() instanceof Fact.ClientOperations a
        && later.fact() instanceof Fact.ClientOperations b) {
      Fact sum =
          new Fact.ClientOperations(
              a.periodMs() + b.periodMs(),
              a.acknowledgedReads() + b.acknowledgedReads(),
              a.acknowledgedWrites() + b.acknowledgedWrites(),
              a.refused() + b.refused(),
              a.failed() + b.failed(),
              a.notKnown() + b.notKnown(),
              b.inFlight(),
              b.p50Micros(),
              Math.max(a.p99Micros(), b.p99Micros()),
              Math.max(a.maxMicros(), b.maxMicros()));
      return withFact(later, sum);
    }
    if (earlier.fact() instanceof Fact.GatewayFigures a
        && later.fact() instanceof Fact.GatewayFigures b) {
      return withFact(later, GatewayFiguresMerger.merge(a, b));
    }
    return later;
  }

  private static FactRecord withFact(FactRecord later, Fact sum) {
    return new FactRecord(later.sequence(), later.atMicros(), later.observer(), later.cause(), sum);
  }
}
