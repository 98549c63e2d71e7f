package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Keeps the facts of a play that the {@link Oracle} needs. */
final class OracleWitness implements FactListener {
  private final List<FactRecord> records = new ArrayList<>();

  /** True if the damage is in the files, false if a restart ends it. */
  private final Map<NodeId, Boolean> spoiled = new HashMap<>();

  private List<NodeId> voters = List.of();
  private long configurationIndex;
  private NodeId configuredBy = NodeId.CLIENT;
  private volatile long now;

  @Override
  public synchronized void onFact(FactRecord record) {
    now = Math.max(now, record.atMicros());
    switch (record.fact()) {
      case Fact.ClusterStarting f -> voters = f.nodes();
      // A deposed leader takes back a change that was not committed.
      case Fact.ConfigurationChanged f
          when f.index() >= configurationIndex || f.node().equals(configuredBy) -> {
        configuredBy = f.node();
        configurationIndex = f.index();
        voters =
            f.members().stream()
                .filter(each -> each.type() == MemberType.VOTER)
                .map(Member::node)
                .toList();
      }
      case Fact.QuorumRecovered _, Fact.HistoryRestarted _ -> {
        configurationIndex = 0;
        spoiled.clear();
      }
      case Fact.CommandRequested f -> noteDamage(f.command());
      case Fact.NodeStarting f -> spoiled.remove(f.node(), false);
      case Fact.NodeRemoved f -> spoiled.remove(f.node());
      case Fact.RepairChanged f when f.phase() == RepairPhase.COMPLETED -> spoiled.remove(f.node());
      default -> {}
    }
    if (!(record.fact() instanceof Fact.Level)
        || record.fact() instanceof Fact.GatewayFigures
        || record.fact() instanceof Fact.MembersSetUp) {
      records.add(record);
    }
  }

  private void noteDamage(Command command) {
    switch (command) {
      case NemesisCommand.DamageFiles c -> spoiled.put(c.node(), true);
      case NemesisCommand.WipeDisk c -> spoiled.put(c.node(), true);
      case NemesisCommand.CauseHazard c when c.hazard() == Hazard.CORRUPT_STORE ->
          spoiled.put(c.node(), true);
      case NemesisCommand.ChangeState c -> spoiled.put(c.node(), false);
      case NemesisCommand.ApplyWrongly c -> spoiled.put(c.node(), false);
      default -> {}
    }
  }

  long now() {
    return now;
  }

  /** Waits for the condition, for at most these seconds on the clock of the facts. */
  void await(int seconds, BooleanSupplier condition) {
    long limit = now + seconds * Oracle.SECOND;
    Awaitility.await()
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(200))
        .atMost(Duration.ofSeconds(seconds).plusMinutes(2))
        .until(() -> condition.getAsBoolean() || now >= limit);
  }

  synchronized List<NodeId> voters() {
    return voters;
  }

  synchronized boolean isSpoiled(NodeId node) {
    return spoiled.containsKey(node);
  }

  synchronized boolean hasSpoiledFiles(NodeId node) {
    return spoiled.getOrDefault(node, false);
  }

  synchronized <T extends Fact> List<T> all(Class<T> type) {
    return records.stream().map(FactRecord::fact).filter(type::isInstance).map(type::cast).toList();
  }

  synchronized List<Long> timesOf(Predicate<Fact> wanted) {
    return records.stream()
        .filter(each -> wanted.test(each.fact()))
        .map(FactRecord::atMicros)
        .toList();
  }

  /** The operations of the load that have ended. */
  List<ClientOperation> operations() {
    return all(Fact.OperationHistory.class).stream()
        .flatMap(history -> history.operations().stream())
        .filter(each -> each.client().startsWith("client"))
        .toList();
  }
}
