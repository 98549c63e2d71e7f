package io.lifeboat.console.application.training.drill.trainee;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as its trainee sees it: the same commands, but only the facts that {@link
 * TraineeFilter} allows. The trainee's console uses it, so it shows nothing else.
 */
public final class TraineeCluster implements Cluster {
  private final Cluster cluster;

  public TraineeCluster(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public ClusterConfig config() {
    return cluster.config();
  }

  @Override
  public CompletionStage<Void> start() {
    return cluster.start();
  }

  @Override
  public Submission submit(Command command, Actor actor) {
    return cluster.submit(command, actor);
  }

  @Override
  public Submission submit(Command command, Actor actor, @Nullable String name) {
    return cluster.submit(command, actor, name);
  }

  /** A report without cut links and without frozen nodes. */
  @Override
  public ClusterReport report() {
    ClusterReport all = cluster.report();
    return new ClusterReport(
        all.nodes().stream().map(TraineeCluster::maskFrozen).toList(),
        Set.of(),
        all.switchesOn(),
        all.faultsBlocked(),
        all.workload());
  }

  private static NodeReport maskFrozen(NodeReport node) {
    return node.status() != NodeStatus.FROZEN
        ? node
        : new NodeReport(
            node.node(),
            NodeStatus.RUNNING,
            node.role(),
            node.term(),
            node.leader(),
            node.commitIndex(),
            node.appliedIndex(),
            node.lastLogIndex());
  }

  /** Subscribe before the cluster starts; otherwise this class cannot tell which facts to hide. */
  @Override
  public AutoCloseable subscribe(FactListener listener) {
    return cluster.subscribe(new Filter(listener));
  }

  private static final class Filter implements FactListener {
    private final FactListener listener;
    private TraineeFilter filter = TraineeFilter.START;

    Filter(FactListener listener) {
      this.listener = listener;
    }

    @Override
    public void onFact(FactRecord record) {
      TraineeFilter.Step step = filter.next(record);
      filter = step.filter();
      FactRecord seen = step.seen();
      if (seen != null) {
        listener.onFact(seen);
      }
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
