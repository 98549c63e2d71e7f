package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes when the commands that are not part of the solution could have cost the service. */
final class OracleSuspicions implements FactListener {
  private final Cluster cluster;
  private final OracleWitness witness;
  private final List<Oracle.Suspicion> suspicions = new ArrayList<>();
  private final Set<NodeId> taken = new HashSet<>();
  private final Set<NodeId> added = new HashSet<>();
  private final Set<NodeId> down = new HashSet<>();
  private final Set<Link> cut = new HashSet<>();
  private List<Link> refused = List.of();
  private boolean isLoadOff;
  private boolean isReadOnly;
  private @Nullable Long blockedSince;

  OracleSuspicions(Cluster cluster, OracleWitness witness) {
    this.cluster = cluster;
    this.witness = witness;
    down.addAll(NodeId.ALL);
  }

  /**
   * Watches a command that the solution does not have.
   *
   * @param execution carries it out; false if it was refused
   */
  void watch(Command command, BooleanSupplier execution) {
    long from = witness.now();
    NodeId leader = OracleInspection.leader(cluster).orElse(null);
    NodeId victim =
        switch (command) {
          case NemesisCommand.KillNode c -> c.node();
          case OperatorCommand.StopNode c -> c.node();
          case OperatorCommand.RestartNode c -> c.node();
          case OperatorCommand.RebuildNode c -> c.node();
          case OperatorCommand.RemoveNode c -> c.node();
          default -> null;
        };
    boolean isHealthy = begin(command, victim);
    boolean isDone = execution.getAsBoolean();
    synchronized (this) {
      if (!isDone) {
        taken.removeIf(node -> isHealthy && node.equals(victim));
      } else if ((isHealthy && Objects.equals(victim, leader))
          || command instanceof OperatorCommand.TransferLeadership) {
        Oracle.Harm harm =
            command instanceof NemesisCommand.KillNode ? Oracle.Harm.CRASH : Oracle.Harm.HANDOVER;
        suspicions.add(
            new Oracle.Suspicion(harm, new Oracle.Span(from, witness.now() + Oracle.SECOND / 5)));
      }
    }
  }

  private synchronized boolean begin(Command command, @Nullable NodeId victim) {
    switch (command) {
      case OperatorCommand.AddNode c -> added.add(c.node());
      case OperatorCommand.SetWorkload c -> isLoadOff = !c.settings().enabled();
      default -> {}
    }
    return victim != null
        && !down.contains(victim)
        && isConnected(victim)
        && !witness.isSpoiled(victim)
        && taken.add(victim);
  }

  @Override
  public synchronized void onFact(FactRecord record) {
    switch (record.fact()) {
      case Fact.NodeKilled f -> down.add(f.node());
      case Fact.NodeStopped f -> down.add(f.node());
      case Fact.NodeDied f -> down.add(f.node());
      case Fact.NodeFrozen f -> down.add(f.node());
      case Fact.NodeUnfrozen f -> down.remove(f.node());
      case Fact.NodeStarted f -> {
        down.remove(f.node());
        taken.remove(f.node());
      }
      case Fact.LinkCut f -> cut.add(new Link(f.from(), f.to()));
      case Fact.LinkHealed f -> cut.remove(new Link(f.from(), f.to()));
      case Fact.Certificates f -> refused = f.refused();
      case Fact.WorkloadChanged f -> isLoadOff &= !f.settings().enabled();
      case Fact.ServiceLevelChanged f -> isReadOnly = f.chosen() == ServiceLevel.READ_ONLY;
      case Fact.ConfigurationChanged _ -> {}
      default -> {
        return;
      }
    }
    if (!isLoadOff && !isReadOnly && !lacksQuorumByMistake()) {
      endBlockade(record.atMicros());
    } else if (blockedSince == null) {
      blockedSince = record.atMicros();
    }
  }

  private boolean lacksQuorumByMistake() {
    Set<NodeId> voters = new HashSet<>(witness.voters());
    if (hasQuorum(voters, Set.of())) {
      return false;
    }
    voters.addAll(taken);
    voters.removeAll(added);
    return hasQuorum(voters, taken);
  }

  private boolean hasQuorum(Set<NodeId> voters, Set<NodeId> revived) {
    List<NodeId> up =
        voters.stream().filter(node -> !down.contains(node) || revived.contains(node)).toList();
    return up.stream()
        .anyMatch(a -> 2 * up.stream().filter(b -> talk(a, b)).count() > voters.size());
  }

  /** Whether the network lets the node talk to a majority. */
  synchronized boolean isConnected(NodeId node) {
    List<NodeId> voters = witness.voters();
    return 2 * voters.stream().filter(other -> talk(node, other)).count() > voters.size();
  }

  private boolean talk(NodeId a, NodeId b) {
    return a.equals(b)
        || Stream.of(new Link(a, b), new Link(b, a))
            .noneMatch(link -> cut.contains(link) || refused.contains(link));
  }

  private void endBlockade(long at) {
    if (blockedSince != null) {
      suspicions.add(new Oracle.Suspicion(Oracle.Harm.BLOCKADE, new Oracle.Span(blockedSince, at)));
      blockedSince = null;
    }
  }

  synchronized List<Oracle.Suspicion> until(long end) {
    endBlockade(end);
    return List.copyOf(suspicions);
  }
}
