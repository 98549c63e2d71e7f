package io.lifeboat.cluster.detection.replicas;

import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Replica;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas that are known to be wrong, on every engine: a comparison has outvoted them, or they
 * have found a changed value in their memory. A party to a dispute is not known to be wrong. A
 * verdict outlasts the node's process and the run, because its files may hold the wrong state.
 * Thread-safe.
 */
public final class WrongReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(WrongReplicas.class);

  private final ClusterContext context;
  private final ReplicaArbiter arbiter;
  private final Predicate<SwitchName> isOn;

  /** An external engine hashes its replicas itself, so the arbiter does not judge them. */
  private volatile NodeSet withWrongHash = NodeSet.NONE;

  private NodeSet stored;

  /** Starts with the verdicts of the last run, which hold until the next comparison. */
  public WrongReplicas(ClusterContext context, ReplicaArbiter arbiter, Predicate<SwitchName> isOn)
      throws IOException {
    this.context = context;
    this.arbiter = arbiter;
    this.isOn = isOn;
    this.stored = NodeSet.copyOf(context.data.wrongReplicas());
    if (context.config.engine().isExternal()) {
      withWrongHash = stored;
    } else {
      stored.forEach(arbiter::decideAgainst);
    }
  }

  private NodeSet outvoted() {
    return arbiter.outvoted().or(withWrongHash);
  }

  public NodeSet all() {
    NodeSet wrong = outvoted();
    for (NodeHandle handle : context.nodeHandles()) {
      NodeProcess process = handle.process();
      if (process != null && process.probe().isCorrupted()) {
        wrong = wrong.plus(handle.node());
      }
    }
    return wrong;
  }

  public boolean contains(NodeId node) {
    return all().contains(node);
  }

  /**
   * Those that must not answer as a leader either. Without the record guard there are none, because
   * such a run is meant to show what the engine alone does with damage.
   */
  public NodeSet barred() {
    boolean isUnguarded =
        context.engine.has(Engine.Capability.JOURNAL) && !isOn.test(SwitchName.RECORD_GUARD);
    return isUnguarded ? NodeSet.NONE : all();
  }

  /** The running replicas that are not known to be wrong. */
  public List<Replica> others() {
    NodeSet wrong = all();
    return context.replicas().stream().filter(each -> !wrong.contains(each.node())).toList();
  }

  /** Follows the hashes of an external engine. Call it before the fact is reported. */
  public void onHashFact(Fact fact) {
    switch (fact) {
      case Fact.ReplicasDiffer f when !f.suspects().isEmpty() -> {
        List<NodeId> compared = f.groups().stream().flatMap(each -> each.nodes().stream()).toList();
        update(wrong -> wrong.minusAll(compared).or(NodeSet.copyOf(f.suspects())));
      }
      // Wrong replicas may agree with each other while the intact ones are down.
      case Fact.ReplicasAgree f ->
          update(wrong ->
              wrong.containsAll(f.nodes()) && !f.nodes().containsAll(context.members())
                  ? wrong
                  : wrong.minusAll(f.nodes()));
      case Fact.NodeRemoved f -> update(wrong -> wrong.minus(f.node()));
      case Fact.HistoryRestarted _ -> update(_ -> NodeSet.NONE);
      default -> {
        // No other fact changes a verdict.
      }
    }
  }

  private synchronized void update(UnaryOperator<NodeSet> change) {
    withWrongHash = change.apply(withWrongHash);
  }

  /** Keeps the verdicts for the next run. Call this regularly on the conductor's thread. */
  public void store() {
    NodeSet now = outvoted();
    if (now.equals(stored) || !context.data.isKept()) {
      return;
    }
    try {
      context.data.storeWrongReplicas(now);
      stored = now;
    } catch (IOException e) {
      LOG.debug("The verdicts on the replicas are stored later", e);
    }
  }
}
