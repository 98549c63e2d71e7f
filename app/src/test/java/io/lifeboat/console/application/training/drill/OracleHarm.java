package io.lifeboat.console.application.training.drill;

import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.TreeMultiset;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a play cost, counted from the clients' outcomes and the writes to keys.
 *
 * @param notServed by the kind and the priority of the requests, and the workers' harms
 * @param due in the same way, for each second
 * @param lostWrites acknowledged writes that a restore or a forced quorum undid
 * @param wrongKeys prepared keys that were acknowledged with another value
 * @param spoiled the replicas that were left with wrong or damaged data
 * @param stops how often a node was stopped, killed or removed
 * @param givenUp restores and forced quorums as such, and members that no fault had struck
 */
record OracleHarm(
    Multiset<String> notServed,
    Map<String, Double> due,
    long lostWrites,
    int wrongKeys,
    long spoiled,
    int stops,
    Multiset<String> givenUp) {
  private static final String RESTORE = "restore";
  private static final String NOT_SENT = "not sent";
  private static final String STALE = "stale writes";
  private static final String NO_WORK = "seconds without work";

  /**
   * @param leastMs a play that ended sooner counts as if its last load had lasted until then
   */
  static OracleHarm of(OracleWitness witness, long leastMs) {
    long from = commandTimes(witness, LogbookCommand.BeginDrill.class).getFirst();
    long to = commandTimes(witness, LogbookCommand.EndDrill.class).getFirst();
    Multiset<String> notServed = TreeMultiset.create();
    Multiset<Long> slots = TreeMultiset.create();
    Map<String, Double> due = new TreeMap<>();
    for (Fact.GatewayFigures figures : witness.all(Fact.GatewayFigures.class)) {
      for (DueRequests each : figures.requests()) {
        if (each.slotMs() * 1_000 >= from && each.slotMs() * 1_000 < to) {
          String kind = (each.kind() == null ? "" : each.kind() + " ") + each.priority();
          slots.add(each.slotMs(), (int) each.counts().due());
          notServed.add(kind, (int) each.counts().notServed());
          due.merge(kind, (double) each.counts().due() * Oracle.SECOND / (to - from), Double::sum);
        }
      }
    }
    // Clients who may not send are not served either.
    int rate = witness.all(Fact.WorkloadChanged.class).getFirst().settings().operationsPerSecond();
    int usual = (int) (rate * DueRequests.SLOT_MS / 1_000);
    for (long slot = Math.ceilDiv(from / 1_000, DueRequests.SLOT_MS);
        (slot + 2) * DueRequests.SLOT_MS < to / 1_000;
        slot++) {
      int sent = slots.count(slot * DueRequests.SLOT_MS);
      notServed.add(NOT_SENT, 2 * sent < usual ? usual - sent : 0);
    }
    WorkloadSettings last = witness.all(Fact.WorkloadChanged.class).getLast().settings();
    int unsentAtEnd = Math.max(0, rate - (last.enabled() ? last.operationsPerSecond() : 0));
    notServed.add(NOT_SENT, (int) (unsentAtEnd * Math.max(0, leastMs - lengthMs(witness)) / 1_000));
    due.put(NOT_SENT, (double) rate);
    countWork(witness, from, to, notServed, due);
    int stops =
        witness
            .timesOf(fact ->
                fact instanceof Fact.NodeKilled
                    || fact instanceof Fact.NodeStopped
                    || fact instanceof Fact.NodeRemoved)
            .size();
    return new OracleHarm(
        notServed,
        due,
        lostWrites(witness),
        wrongKeys(witness),
        witness.voters().stream().filter(witness::isSpoiled).count(),
        stops,
        givenUp(witness));
  }

  /** Counts the seconds without new work in the ledger, and the writes with an older token. */
  private static void countWork(
      OracleWitness witness, long from, long to, Multiset<String> harm, Map<String, Double> due) {
    long highest = 0;
    for (Fact.LedgerWritten write : witness.all(Fact.LedgerWritten.class)) {
      harm.add(STALE, write.accepted() && write.token() < highest ? 1 : 0);
      highest = Math.max(highest, write.token());
    }
    if (highest > 0) {
      long worked =
          witness.timesOf(fact -> fact instanceof Fact.LedgerWritten f && f.accepted()).stream()
              .filter(at -> at >= from && at < to)
              .map(at -> (at - from) / Oracle.SECOND)
              .distinct()
              .count();
      harm.add(NO_WORK, (int) Math.max(0, (to - from) / Oracle.SECOND - worked));
      due.putAll(Map.of(STALE, 4.0, NO_WORK, 1.0));
    }
  }

  static long lengthMs(OracleWitness witness) {
    return (commandTimes(witness, LogbookCommand.EndDrill.class).getFirst()
            - commandTimes(witness, LogbookCommand.BeginDrill.class).getFirst())
        / 1_000;
  }

  private static List<Long> commandTimes(OracleWitness witness, Class<? extends Command> kind) {
    return witness.timesOf(
        fact -> fact instanceof Fact.CommandRequested f && kind.isInstance(f.command()));
  }

  private static long lostWrites(OracleWitness witness) {
    List<Oracle.Span> undone = new ArrayList<>();
    for (Fact.BackupRestored restore : witness.all(Fact.BackupRestored.class)) {
      long saved =
          witness
              .timesOf(fact ->
                  fact instanceof Fact.BackupWritten f && f.backup().equals(restore.backup()))
              .getFirst();
      undone.add(new Oracle.Span(saved, witness.timesOf(restore::equals).getFirst()));
    }
    return witness.all(Fact.QuorumRecovered.class).stream()
            .mapToLong(Fact.QuorumRecovered::lostWrites)
            .sum()
        + witness.operations().stream()
            .filter(each -> each.action() == ClientAction.WRITE)
            .filter(each ->
                undone.stream().anyMatch(span -> span.contains(Oracle.acknowledgedAt(each))))
            .count();
  }

  private static int wrongKeys(OracleWitness witness) {
    Map<String, String> first = new HashMap<>();
    Set<String> wrong = new HashSet<>();
    for (Fact.CommandRequested request : succeeded(witness)) {
      if (request.command() instanceof OperatorCommand.ClientWrite write
          && !first.computeIfAbsent(write.key(), _ -> write.value()).equals(write.value())) {
        wrong.add(write.key());
      }
    }
    return wrong.size();
  }

  private static Multiset<String> givenUp(OracleWitness witness) {
    Set<NodeId> healthy = new HashSet<>(witness.all(Fact.ClusterStarting.class).getFirst().nodes());
    Multiset<String> givenUp = TreeMultiset.create();
    for (Fact.CommandRequested request : succeeded(witness)) {
      switch (request.command()) {
        case LogbookCommand.BeginMalfunction c -> c.nodes().forEach(healthy::remove);
        case OperatorCommand.RestoreBackup _ -> givenUp.setCount(RESTORE, 1);
        case OperatorCommand.RecoverQuorum _ -> givenUp.add("forced quorum");
        case OperatorCommand.RebuildNode c when healthy.contains(c.node()) -> givenUp.add("wipe");
        case OperatorCommand.RemoveNode c when healthy.contains(c.node()) -> givenUp.add("removal");
        case OperatorCommand.ReplaceNode c when healthy.contains(c.node()) ->
            givenUp.add("removal");
        default -> {}
      }
    }
    return givenUp;
  }

  /** The commands that succeeded and were given before the drill ended. */
  static List<Fact.CommandRequested> succeeded(OracleWitness witness) {
    Set<CommandId> ok =
        witness.all(Fact.CommandCompleted.class).stream()
            .filter(each -> each.outcome() instanceof Outcome.Ok)
            .map(Fact.CommandCompleted::id)
            .collect(Collectors.toSet());
    return witness.all(Fact.CommandRequested.class).stream()
        .takeWhile(each -> !(each.command() instanceof LogbookCommand.EndDrill))
        .filter(each -> ok.contains(each.id()))
        .toList();
  }

  /**
   * Twice what both other plays had together, and the requests of five more seconds. A write that
   * the good play accepted and undid may as well be refused.
   */
  boolean hasClearlyMoreThan(OracleHarm nothing, OracleHarm good) {
    return wrongKeys > Math.max(nothing.wrongKeys, good.wrongKeys)
        || due.keySet().stream()
            .anyMatch(kind ->
                notServed.count(kind)
                    > 2 * (nothing.notServed.count(kind) + good.notServed.count(kind))
                        + 5 * due.get(kind)
                        + Math.max(0, good.lostWrites - lostWrites));
  }

  /**
   * @param writesPerSecond of the drill's load
   */
  boolean hasNeedlessLoss(OracleHarm good, double writesPerSecond) {
    return !Multisets.containsOccurrences(good.givenUp, givenUp)
        || lostWrites > 2 * good.lostWrites + 5 * writesPerSecond;
  }

  boolean isAsGoodAs(OracleHarm good) {
    return Multisets.containsOccurrences(good.notServed, notServed)
        && Multisets.containsOccurrences(good.givenUp, givenUp)
        && lostWrites <= good.lostWrites
        && wrongKeys <= good.wrongKeys
        && spoiled <= good.spoiled
        && stops <= good.stops;
  }
}
