package io.lifeboat.console.application.training.drill.trainee;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.forwarding.ForwardingCluster;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import java.util.Set;

/**
 * A cluster as its trainee sees it: the same commands, but only the facts that {@link
 * TraineeFilter} allows. The trainee's console uses it, so it shows nothing else.
 */
public final class TraineeCluster extends ForwardingCluster {
  public TraineeCluster(Cluster cluster) {
    super(cluster);
  }

  /** A report without cut links and without frozen nodes. */
  @Override
  public ClusterReport report() {
    ClusterReport all = super.report();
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
    return super.subscribe(new Filter(listener));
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
}
