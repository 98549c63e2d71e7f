package io.lifeboat.console.application.command;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.InjectedFault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the load of a cluster low while it runs without a window. A heavy load would take the
 * processor from the cluster in the window, and could cost a trainee points.
 */
public final class BackgroundLoad {
  private static final int MAX_RATE = WorkloadSettings.DEFAULT.operationsPerSecond();

  private final Cluster cluster;
  private final @Nullable WorkloadSettings original;

  private BackgroundLoad(Cluster cluster, @Nullable WorkloadSettings original) {
    this.cluster = cluster;
    this.original = original;
  }

  /**
   * Ends load bursts, and lowers a load above the default rate to that rate.
   *
   * @param faults the active faults of the cluster
   */
  public static BackgroundLoad limit(Cluster cluster, List<InjectedFault> faults) {
    faults.stream()
        .filter(fault -> fault.kind() == FaultKind.LOAD_BURST || fault.kind() == FaultKind.OVERLOAD)
        .forEach(burst -> cluster.submit(new RevertFault(burst.id()), Actor.SCRIPT));
    WorkloadSettings load = cluster.report().workload();
    if (!load.enabled() || load.operationsPerSecond() <= MAX_RATE) {
      return new BackgroundLoad(cluster, null);
    }
    cluster.submit(new SetWorkload(load.withOperationsPerSecond(MAX_RATE)), Actor.SCRIPT);
    return new BackgroundLoad(cluster, load);
  }

  /** Sets the original rate again. Bursts stay ended. */
  public void restore() {
    if (original != null) {
      cluster.submit(new SetWorkload(original), Actor.SCRIPT);
    }
  }
}
