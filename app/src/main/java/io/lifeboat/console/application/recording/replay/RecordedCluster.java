package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The cluster of a recording. It can be read, but accepts no commands. */
public final class RecordedCluster implements Cluster {
  private final Supplier<ConsoleState> shown;
  private final AtomicLong commandCount = new AtomicLong();

  /**
   * Creates the cluster of a recording.
   *
   * @param shown the state at the selected moment
   */
  public RecordedCluster(Supplier<ConsoleState> shown) {
    this.shown = shown;
  }

  @Override
  public ClusterConfig config() {
    ConsoleState state = shown.get();
    ClusterConfig config = ClusterConfig.defaults(state.seed());
    return state.nodes().isEmpty()
        ? config
        : config
            .withSize(Math.min(9, state.nodes().size()))
            .withTimeouts(state.electionTimeoutMs(), state.heartbeatMs())
            .withFlushOnCommit(state.flushOnCommit());
  }

  /** The run is over, so there is nothing to start. */
  @Override
  public CompletionStage<Void> start() {
    return CompletableFuture.completedStage(null);
  }

  @Override
  public Submission submit(Command command, Actor actor) {
    return new Submission(
        new CommandId("r" + commandCount.incrementAndGet()),
        CompletableFuture.completedStage(
            new Outcome.Fail(FailReason.RECORDING, Phrase.verbatim("this is a recording"))));
  }

  @Override
  public ClusterReport report() {
    ConsoleState state = shown.get();
    return new ClusterReport(
        state.nodes().stream().map(RecordedCluster::report).toList(),
        state.cutLinks(),
        state.switchesOn(),
        state.areFaultsLocked(),
        state.workload());
  }

  private static NodeReport report(ObservedNode node) {
    return new NodeReport(
        node.node(),
        node.status(),
        node.role(),
        node.term(),
        node.leaderBelief(),
        node.commitIndex(),
        node.indexes().applied(),
        node.lastLogIndex());
  }

  /** There are no new facts. */
  @Override
  public AutoCloseable subscribe(FactListener listener) {
    return () -> {};
  }

  @Override
  public void close() {}
}
