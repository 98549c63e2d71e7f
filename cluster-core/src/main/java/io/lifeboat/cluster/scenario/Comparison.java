package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs a scenario with several clusters of different tolerance, one after the other. */
public final class Comparison {
  /** How many values of a run are kept; enough for more than an hour. */
  static final int MAX_MOMENTS = 20_000;

  private final ScenarioRunner runner;

  public Comparison(ScenarioRunner runner) {
    this.runner = runner;
  }

  /**
   * Runs one of the clusters from start to end, on the calling thread.
   *
   * @param config what all clusters have in common, including seed and policy
   * @param listener receives every fact as well
   * @throws InterruptedException when interrupted, which ends the run
   */
  public ComparedRun run(
      Scenario scenario, ClusterConfig config, Variant variant, FactListener listener)
      throws InterruptedException {
    Timelines seen = new Timelines(listener);
    ScenarioReport report = runner.run(variant.of(scenario), variant.of(config), seen);
    return seen.result(variant, report);
  }

  /**
   * What happened to requests, nodes and steps, all in the time since the scenario's clock started.
   */
  private static final class Timelines implements RunListener {
    private static final long MICROS_PER_MS = 1_000;
    private static final long SECOND_MS = 1_000;

    private final FactListener listener;
    private final List<ServiceMoment> service = new ArrayList<>();
    private final NodeStateTimeline nodes = new NodeStateTimeline();
    private final Map<Integer, Long> steps = new TreeMap<>();
    private ServiceAccount account = ServiceAccount.EMPTY;
    private long refused;
    private long beganMicros = -1;

    Timelines(FactListener listener) {
      this.listener = listener;
    }

    @Override
    public synchronized void clockStarted(long atMicros) {
      beganMicros = atMicros;
    }

    @Override
    public synchronized void stepStarted(int step, long atMs) {
      steps.put(step, atMs);
    }

    @Override
    public void onFact(FactRecord record) {
      add(record);
      listener.onFact(record);
    }

    private synchronized void add(FactRecord record) {
      long atMs =
          beganMicros < 0 ? 0 : Math.max(0, record.atMicros() - beganMicros) / MICROS_PER_MS;
      account = account.next(record);
      nodes.accept(record.fact(), atMs);
      if (record.fact() instanceof Fact.ConnectionRefused) {
        refused++;
      }
      if (record.fact() instanceof Fact.ClientOperations period
          && atMs > 0
          && service.size() < MAX_MOMENTS) {
        service.add(
            new ServiceMoment(
                atMs,
                period.periodMs(),
                period.acknowledgedReads() + period.acknowledgedWrites(),
                period.refused(),
                period.failed() + period.notKnown()));
      }
    }

    synchronized ComparedRun result(Variant variant, ScenarioReport report) {
      return new ComparedRun(
          variant,
          report,
          service,
          variant.algorithm() == null ? null : nodes.all(),
          refused,
          steps,
          beganMicros >= 0 && account.knowsDueTimes() ? offered(report.durationMs()) : null);
    }

    private List<ServiceSecond> offered(long durationMs) {
      List<ServiceSecond> seconds = new ArrayList<>();
      for (long ms = 0; ms + SECOND_MS <= durationMs; ms += SECOND_MS) {
        long from = beganMicros + ms * MICROS_PER_MS;
        long to = from + SECOND_MS * MICROS_PER_MS;
        Requests due = account.between(from, to);
        long retries = account.retriesBetween(from, to);
        if (retries > 0 || !due.equals(Requests.NONE)) {
          seconds.add(new ServiceSecond(ms, due.counts(), due.late(), retries));
        }
      }
      return seconds;
    }
  }
}
