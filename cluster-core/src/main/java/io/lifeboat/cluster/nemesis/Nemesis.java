package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.SecurityPolicy;
import io.lifeboat.cluster.node.SilentProcessMonitor;
import io.lifeboat.cluster.worker.WorkerPool;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Injects and reverts faults. Runs on the conductor's thread. */
public final class Nemesis {
  final Parts parts;
  final Map<String, Random> randomByFault = new HashMap<>();
  @Nullable Consumer<NodeHandle> onNextVoter;
  private final SilentProcessMonitor silent;

  /**
   * What faults act on.
   *
   * @param external null unless the engine is another program
   */
  public record Parts(
      ClusterContext cluster,
      FaultLifecycle faults,
      ProcessControl processes,
      DamagedReplicas damaged,
      SecurityPolicy security,
      WorkloadGenerator workload,
      Gateway gateway,
      Keys keys,
      WorkerPool workers,
      @Nullable ExternalCluster external) {
    boolean hasTls() {
      return external == null ? security.isEnabled() : external.certificates().isPresent();
    }
  }

  /** The keys that clients see. */
  public interface Keys {
    /** Shows the key's value on each replica from now on. */
    void watch(String key);

    CompletableFuture<Outcome> write(CommandId id, String key, String value);
  }

  public Nemesis(Parts parts, SilentProcessMonitor silent) {
    this.parts = parts;
    this.silent = silent;
  }

  public CompletableFuture<Outcome> handle(CommandId id, NemesisCommand command) {
    FaultLifecycle faults = parts.faults();
    return switch (command) {
      case NemesisCommand.Inject fault -> inject(id, fault);
      case NemesisCommand.UnfreezeNode(NodeId node) ->
          faults.revertAll(id, node, FaultKind.FREEZE, Explanation.NOT_FROZEN);
      case NemesisCommand.RejoinNode(NodeId node) ->
          faults.revertAll(id, node, FaultKind.ISOLATE, Explanation.NOT_ISOLATED);
      case NemesisCommand.RevertFault(String fault) -> faults.revert(fault, id);
      case NemesisCommand.HealAll(String reason) -> {
        silent.resumeAll();
        onNextVoter = null;
        yield faults.healAll(id, reason);
      }
      case NemesisCommand.RearmFaults() -> faults.unlock(id);
    };
  }

  CompletableFuture<Outcome> inject(CommandId id, NemesisCommand.Inject command) {
    var fault = (Fault<NemesisCommand.Inject>) Faults.of(command).orElseThrow();
    FaultContext context = new FaultContext(this, fault.described(), id, command);
    NodeId node = fault.description().targets().isNode() ? context.node() : null;
    if (fault.description().requires(Description.Precondition.TLS) && !parts.hasTls()) {
      return context.refuse(Explanation.NEEDS_SECURITY);
    }
    Explanation ifActive = fault.described().ifActive();
    if (ifActive != null && parts.faults().isActive(fault.described(), node)) {
      return context.refuse(ifActive, context.targets());
    }
    return fault.inject(context, command);
  }

  public void onVoterAdded(NodeHandle handle) {
    Consumer<NodeHandle> waiting = onNextVoter;
    onNextVoter = null;
    if (waiting != null) {
      waiting.accept(handle);
    }
  }
}
