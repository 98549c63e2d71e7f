package io.lifeboat.console.application.training.drill;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes when the trainee's commands could have cost the service or the margin. */
final class OracleSuspicions implements FactListener {
  /** A node that is this far behind, or has started or been cut off this lately, is in doubt. */
  private static final long LAG_ENTRIES = 200;

  private static final long SETTLING = 2 * Oracle.SECOND;

  /**
   * A withdrawal, with the nodes in doubt counted for the trainee and against.
   *
   * @param command as a drill's {@code actions} name it
   */
  record Taking(String command, Oracle.Withdrawal atBest, Oracle.Withdrawal atWorst) {}

  private final Cluster cluster;
  private final OracleWitness witness;
  private final List<Oracle.Suspicion> suspicions = new ArrayList<>();
  private final Set<NodeId> taken = new HashSet<>();
  private final Set<NodeId> added = new HashSet<>();
  private final Set<NodeId> down = new HashSet<>();
  private final Set<NodeId> cutOff = new HashSet<>();
  private final Set<Link> cut = new HashSet<>();
  private final Map<NodeId, Long> changedAt = new HashMap<>();
  private final Map<NodeId, Long> applied = new HashMap<>();
  private final Map<CommandId, Taking> requested = new HashMap<>();
  private final List<Taking> takings = new ArrayList<>();
  private final List<Oracle.Span> refusals = new ArrayList<>();
  private List<Link> refused = List.of();
  private boolean isLoadOff;
  private @Nullable Long refusedSince;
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
    NodeId victim = victimOf(command);
    // The cluster does not see a command that is typed into etcdctl.
    Optional<Taking> typed =
        cluster.config().engine().isExternal() && command instanceof OperatorCommand.RemoveNode
            ? assess(command)
            : Optional.empty();
    boolean isHealthy = begin(command, victim);
    boolean isDone = execution.getAsBoolean();
    synchronized (this) {
      typed.filter(_ -> isDone).ifPresent(takings::add);
      if (!isDone) {
        taken.removeIf(node -> isHealthy && node.equals(victim));
      } else if ((isHealthy && Objects.equals(victim, leader))
          || command instanceof OperatorCommand.TransferLeadership
          || command instanceof SwitchCommand.SetTolerance) {
        Oracle.Harm harm =
            command instanceof NemesisCommand.KillNode ? Oracle.Harm.CRASH : Oracle.Harm.HANDOVER;
        suspicions.add(
            new Oracle.Suspicion(harm, new Oracle.Span(from, witness.now() + Oracle.SECOND / 5)));
      }
    }
  }

  private static @Nullable NodeId victimOf(Command command) {
    return switch (command) {
      case NemesisCommand.KillNode c -> c.node();
      case OperatorCommand.StopNode c -> c.node();
      case OperatorCommand.RestartNode c -> c.node();
      case OperatorCommand.RebuildNode c -> c.node();
      case OperatorCommand.RemoveNode c -> c.node();
      default -> null;
    };
  }

  private synchronized Optional<Taking> assess(Command command) {
    NodeId victim = victimOf(command);
    List<NodeId> voters = witness.voters();
    if (victim == null || !voters.contains(victim) || down.contains(victim)) {
      return Optional.empty();
    }
    List<NodeId> others = voters.stream().filter(node -> !node.equals(victim)).toList();
    int left = command instanceof OperatorCommand.RemoveNode ? others.size() : voters.size();
    int most = (int) others.stream().filter(this::mayWork).count();
    int least = (int) others.stream().filter(this::surelyWorks).count();
    int size = cluster.config().nodes().size();
    return Optional.of(
        new Taking(
            command.getClass().getAnnotation(JsonTypeName.class).value(),
            new Oracle.Withdrawal(surelyWorks(victim), left, most, most < others.size()),
            new Oracle.Withdrawal(
                mayWork(victim), left, least, least < others.size() || voters.size() < size)));
  }

  private boolean mayWork(NodeId node) {
    return !down.contains(node) && (isConnected(node) || isSettling(node));
  }

  private boolean surelyWorks(NodeId node) {
    long newest = applied.values().stream().max(Long::compare).orElse(0L);
    return mayWork(node)
        && !isSettling(node)
        && !witness.isSpoiled(node)
        && applied.getOrDefault(node, 0L) > newest - LAG_ENTRIES;
  }

  private boolean isSettling(NodeId node) {
    return changedAt.containsKey(node) && witness.now() - changedAt.get(node) < SETTLING;
  }

  private void noteTakings(FactRecord record) {
    switch (record.fact()) {
      case Fact.CommandRequested f when f.actor() == Actor.OPERATOR ->
          assess(f.command()).ifPresent(taking -> requested.put(f.id(), taking));
      case Fact.CommandCompleted f when f.outcome() instanceof Outcome.Fail ->
          requested.remove(f.id());
      case Fact.NodeLevels f -> applied.put(f.node(), f.appliedIndex());
      case Fact.NodeRemoved f -> applied.remove(f.node());
      case Fact.NodeStarted f -> changedAt.put(f.node(), record.atMicros());
      case Fact.NodeUnfrozen f -> changedAt.put(f.node(), record.atMicros());
      default -> {}
    }
  }

  synchronized List<Taking> takings() {
    return Stream.concat(takings.stream(), requested.values().stream()).toList();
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
    noteTakings(record);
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
      case Fact.ServiceLevelChanged f -> {
        if (f.chosen() != ServiceLevel.READ_ONLY && f.chosen() != ServiceLevel.MAINTENANCE) {
          endRefusal(record.atMicros());
        } else if (refusedSince == null) {
          refusedSince = record.atMicros();
        }
      }
      case Fact.ConfigurationChanged _ -> {}
      default -> {
        return;
      }
    }
    for (NodeId node : witness.voters()) {
      if (isConnected(node) ? cutOff.remove(node) : cutOff.add(node)) {
        changedAt.put(node, record.atMicros());
      }
    }
    if (!isLoadOff && !lacksQuorumByMistake()) {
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

  private void endRefusal(long at) {
    if (refusedSince != null) {
      refusals.add(new Oracle.Span(refusedSince, at));
      refusedSince = null;
    }
  }

  /** The times in which the chosen level refused all writes. */
  synchronized List<Oracle.Span> refusalsUntil(long end) {
    endRefusal(end);
    return List.copyOf(refusals);
  }

  synchronized List<Oracle.Suspicion> until(long end) {
    endBlockade(end);
    return List.copyOf(suspicions);
  }
}
