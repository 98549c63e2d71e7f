package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.CommandRetries;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A started cluster whose facts are watched, and whose commands must succeed. */
public final class Driven implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(2);
  public final EmbeddedCluster cluster;
  public final FactWatch facts;

  public Driven(ClusterConfig config) {
    this(config, true);
  }

  /** A full store would refuse the first write. */
  Driven(ClusterConfig config, boolean awaitsWrite) {
    cluster = new EmbeddedCluster(config);
    facts = new FactWatch(cluster);
    try {
      cluster.environment().join(cluster.start());
      if (awaitsWrite) {
        served();
      }
    } catch (RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  public static ClusterConfig three() {
    return ClusterConfig.defaults(7).withSize(3).withSegmentKb(64);
  }

  public static Driven three(Algorithm algorithm, Placement placement) {
    return new Driven(
        three().withAlgorithm(algorithm).withHosting(new Hosting(placement, List.of())));
  }

  void until(String what, BooleanSupplier condition) {
    new Poller(cluster.environment(), PATIENCE).until(what, condition);
  }

  public Outcome outcome(Command command) {
    return cluster.environment().join(cluster.submit(command).outcome());
  }

  public void ok(Command command) {
    assertThat(outcome(command))
        .as("%s in %s", command, cluster.report())
        .isInstanceOf(Outcome.Ok.class);
  }

  void eventually(Supplier<Command> command) {
    CommandRetries.untilDone(cluster, PATIENCE, command);
  }

  public void served() {
    eventually(() -> new OperatorCommand.ClientWrite("k", "secret value"));
  }

  Fact.FaultChanged awaitFault(FaultKind kind, FaultPhase phase) {
    return facts.await(Fact.FaultChanged.class, f -> f.fault() == kind && f.phase() == phase);
  }

  public NodeId leader() {
    // The facts of processes are sorted first, so they can arrive after the answer to a write.
    facts.await(Fact.LeaderElected.class, any -> true);
    return facts.all(Fact.LeaderElected.class).getLast().node();
  }

  public NodeId follower() {
    return FactWatch.otherThan(leader(), 3);
  }

  long commitIndex() {
    return cluster.report().nodes().stream().mapToLong(NodeReport::commitIndex).max().orElseThrow();
  }

  /** Waits until the node has applied an entry that is not committed yet, so it needs a load. */
  void awaitCaughtUp(NodeId node) {
    long target = commitIndex() + 1;
    until(
        node + " has caught up",
        () ->
            cluster.report().nodes().stream()
                .anyMatch(each -> each.node().equals(node) && each.appliedIndex() >= target));
  }

  ProcessHandle process(NodeId node) {
    return ProcessHandle.of(
            facts
                .awaitAfter(
                    facts.lastSequence(), Fact.ProcessFigures.class, f -> f.node().equals(node))
                .pid())
        .orElseThrow();
  }

  /** The audit needs a cluster without load. */
  void assertNothingIsLost() {
    served();
    facts.await(Fact.ClientOperations.class, f -> f.acknowledgedWrites() > 1);
    ok(new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT.withEnabled(false)));
    WriteAudit audit = cluster.environment().join(cluster.auditWrites());
    assertThat(audit.acknowledged()).isPositive();
    assertThat(audit.lost() + audit.doubled()).as("%s", audit).isZero();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
