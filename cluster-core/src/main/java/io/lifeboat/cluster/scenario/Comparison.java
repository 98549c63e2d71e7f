package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a scenario with several clusters of different tolerance, one after the other. */
public final class Comparison {
  /** How many values of a run are kept; enough for more than an hour. */
  static final int MOST_MOMENTS = 20_000;

  private final ScenarioRunner runner;

  public Comparison(ScenarioRunner runner) {
    this.runner = runner;
  }

  /**
   * Runs one of the clusters from start to end, on the calling thread.
   *
   * @param config what all clusters have in common, including seed and policy
   * @param also receives every fact as well
   * @throws InterruptedException when interrupted, which ends the run
   */
  public ComparedRun run(
      Scenario scenario, ClusterConfig config, Variant variant, FactListener also)
      throws InterruptedException {
    ServiceTimeline service = new ServiceTimeline();
    AtomicLong refused = new AtomicLong();
    NodeStateTimeline nodes = new NodeStateTimeline();
    ScenarioReport report =
        runner.run(
            variant.of(scenario),
            variant.of(config),
            record -> {
              service.accept(record);
              nodes.accept(record);
              if (record.fact() instanceof Fact.ConnectionRefused) {
                refused.incrementAndGet();
              }
              also.onFact(record);
            });
    return new ComparedRun(
        variant,
        report,
        service.moments(),
        variant.algorithm() == null ? null : nodes.all(),
        refused.get());
  }

  /** How client requests ended, period by period, from the first acknowledged write on. */
  private static final class ServiceTimeline {
    private static final long MICROS_PER_MS = 1_000;

    private final List<ServiceMoment> moments = new ArrayList<>();
    private long beganMicros = -1;

    synchronized void accept(FactRecord record) {
      if (record.fact() instanceof Fact.FirstWriteAcknowledged && beganMicros < 0) {
        beganMicros = record.atMicros();
      }
      if (record.fact() instanceof Fact.ClientOperations period
          && beganMicros >= 0
          && moments.size() < MOST_MOMENTS) {
        moments.add(
            new ServiceMoment(
                (record.atMicros() - beganMicros) / MICROS_PER_MS,
                period.periodMs(),
                period.acknowledgedReads() + period.acknowledgedWrites(),
                period.refused(),
                period.failed() + period.notKnown()));
      }
    }

    synchronized List<ServiceMoment> moments() {
      return List.copyOf(moments);
    }
  }
}
