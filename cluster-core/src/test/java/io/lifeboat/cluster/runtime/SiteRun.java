package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.math.Stats;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.scenario.SystemFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A cluster with sites in simulated time, and what its facts say. */
final class SiteRun implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  final EmbeddedCluster cluster;
  private ClusterState state = ClusterState.BLANK;
  private FailoverTracker tracker = FailoverTracker.start();

  SiteRun(SystemDescription system, Algorithm algorithm, long seed) {
    cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(seed)
                .withSystem(system)
                .withAlgorithm(algorithm)
                .withTimeouts(
                    ClusterConfig.electionTimeoutMsFor(system),
                    ClusterConfig.heartbeatMsFor(system))
                .withTime(TimeMode.SIMULATED));
    cluster.subscribe(record -> state = state.next(record.fact(), record.atMicros()));
    cluster.subscribe(record -> tracker = tracker.next(record));
    cluster.environment().join(cluster.start());
    pass(Duration.ofSeconds(1));
  }

  static SiteRun of(String shipped, Algorithm algorithm) {
    return new SiteRun(SystemFiles.findShipped(shipped).orElseThrow(), algorithm, 1);
  }

  ClusterState state() {
    return state;
  }

  List<Failover> failovers() {
    return tracker.failovers();
  }

  void pass(Duration time) {
    cluster.environment().spend(time);
  }

  Outcome submit(Command command) {
    Outcome outcome = cluster.environment().join(cluster.submit(command).outcome());
    pass(Duration.ofMillis(200));
    return outcome;
  }

  void ok(Command command) {
    assertThat(submit(command)).as("%s", command).isInstanceOf(Outcome.Ok.class);
  }

  ClientAnswer send(ClientRequest request) {
    return cluster.environment().join(cluster.send(request));
  }

  private boolean write() {
    return send(new ClientRequest.Put("probe", "1", RequestPriority.NORMAL))
        instanceof ClientAnswer.Served;
  }

  /** Whether a write is acknowledged before long. */
  boolean serves() {
    long until = cluster.environment().millis() + PATIENCE.toMillis();
    while (cluster.environment().millis() < until) {
      if (write()) {
        return true;
      }
      pass(Duration.ofMillis(500));
    }
    return false;
  }

  /** The mean time of a write next to the usual load, without the slowest tenth. */
  double measureWriteMs() {
    List<Double> times = new ArrayList<>();
    Random pauses = new Random(1);
    for (int i = 0; i < 60; i++) {
      long began = cluster.environment().nanoTime();
      assertThat(write()).isTrue();
      times.add((cluster.environment().nanoTime() - began) / 1e6);
      // A fixed pause would keep step with the responses.
      pass(Duration.ofMillis(pauses.nextInt(250)));
    }
    return Stats.meanOf(times.stream().sorted().limit(times.size() * 9L / 10).toList());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
