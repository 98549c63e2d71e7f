package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.Poller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps the facts of a play that the {@link Oracle} needs. */
final class OracleWitness implements FactListener {
  private final Environment environment;
  private final List<FactRecord> records = new ArrayList<>();

  /** True if the damage is in the files, false if a restart ends it. */
  private final Map<NodeId, Boolean> spoiled = new HashMap<>();

  /** The key that was made wrong on a node. Writing it again does not take it off this list. */
  private final Map<NodeId, String> wrongKeys = new HashMap<>();

  private final Set<NodeId> ended = new HashSet<>();
  private final Map<CommandId, NodeId> wipes = new HashMap<>();
  private final Set<NodeId> named = new HashSet<>();
  private final List<CommandId> promotions = new ArrayList<>();
  private List<NodeId> voters = List.of();
  private long configurationIndex;
  private NodeId configuredBy = NodeId.CLIENT;
  private volatile long now;

  OracleWitness(Environment environment) {
    this.environment = environment;
  }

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
        wrongKeys.clear();
      }
      case Fact.CommandRequested f -> {
        noteDamage(f.command());
        noteGamble(f);
      }
      case Fact.NodeStarting f when !hasSpoiledFiles(f.node()) -> noteRepair(f.node());
      case Fact.NodeRemoved f -> noteRepair(f.node());
      case Fact.RepairChanged f when f.phase() == RepairPhase.COMPLETED -> noteRepair(f.node());
      case Fact.NodeKilled f -> ended.add(f.node());
      case Fact.NodeStopped f -> ended.add(f.node());
      case Fact.NodeStarted f -> ended.remove(f.node());
      case Fact.StateReceived f -> wrongKeys.remove(f.node());
      case Fact.StoreDiscarded f -> wrongKeys.remove(f.node());
      case Fact.BackupRestored _ -> wrongKeys.clear();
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
      case NemesisCommand.TearStore c -> spoiled.put(c.node(), true);
      case NemesisCommand.WipeDisk c -> spoiled.put(c.node(), true);
      case NemesisCommand.CorruptStore c -> noteWrongKey(c.node(), "drill/price", true);
      case NemesisCommand.ChangeState c -> noteWrongKey(c.node(), c.key(), false);
      case NemesisCommand.ApplyWrongly c -> noteWrongKey(c.node(), c.key(), false);
      default -> {}
    }
  }

  private void noteGamble(Fact.CommandRequested request) {
    if (request.command() instanceof LogbookCommand.Diagnose answer
        && malfunction()
            .filter(each -> each.malfunction().equals(answer.malfunction()))
            .isPresent()) {
      named.addAll(answer.nodes());
    }
    if (request.command() instanceof OperatorCommand.TransferLeadership(NodeId node)
        && isSpoiled(node)
        && named.contains(node)) {
      promotions.add(request.id());
    }
    if (request.command() instanceof OperatorCommand.RebuildNode(NodeId node)
        && malfunction().filter(each -> each.nodes().contains(node)).isEmpty()
        && !ended.contains(node)) {
      wipes.put(request.id(), node);
    }
  }

  /**
   * Whether the trainee gave the lead to damage that they had named, or wiped two healthy nodes.
   */
  synchronized boolean hasSeenGamble() {
    List<CommandId> tried =
        all(Fact.CommandCompleted.class).stream()
            .filter(each -> !(each.outcome() instanceof Outcome.Fail))
            .map(Fact.CommandCompleted::id)
            .toList();
    return promotions.stream().anyMatch(tried::contains)
        || tried.stream().filter(wipes::containsKey).map(wipes::get).distinct().count() > 1;
  }

  private void noteWrongKey(NodeId node, String key, boolean isInFiles) {
    spoiled.put(node, isInFiles);
    wrongKeys.put(node, key);
  }

  private void noteRepair(NodeId node) {
    spoiled.remove(node);
    wrongKeys.remove(node);
  }

  /** Empty if the node's state was never made wrong, or has been replaced since. */
  synchronized Optional<String> wrongKey(NodeId node) {
    return Optional.ofNullable(wrongKeys.get(node));
  }

  /** The drill's first write of a key has the right value. */
  String rightValue(String key) {
    return all(Fact.CommandRequested.class).stream()
        .flatMap(each ->
            each.actor() == Actor.SCRIPT
                    && each.command() instanceof OperatorCommand.ClientWrite write
                    && write.key().equals(key)
                ? Stream.of(write.value())
                : Stream.empty())
        .findFirst()
        .orElseThrow();
  }

  long now() {
    return now;
  }

  /** Waits for the condition, for at most these seconds on the clock of the facts. */
  void await(int seconds, BooleanSupplier condition) {
    long limit = now + seconds * Oracle.SECOND;
    new Poller(environment, Duration.ofSeconds(seconds).plusMinutes(2), Duration.ofMillis(200))
        .until("the next fact", () -> condition.getAsBoolean() || now >= limit);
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

  synchronized List<Fact> until(long at) {
    return records.stream().filter(each -> each.atMicros() <= at).map(FactRecord::fact).toList();
  }

  synchronized List<Long> timesOf(Predicate<Fact> wanted) {
    return records.stream()
        .filter(each -> wanted.test(each.fact()))
        .map(FactRecord::atMicros)
        .toList();
  }

  /** The first one. */
  Optional<LogbookCommand.BeginMalfunction> malfunction() {
    return all(Fact.CommandRequested.class).stream()
        .map(Fact.CommandRequested::command)
        .filter(LogbookCommand.BeginMalfunction.class::isInstance)
        .map(LogbookCommand.BeginMalfunction.class::cast)
        .findFirst();
  }

  /** The operations of the load that have ended. */
  List<ClientOperation> operations() {
    return all(Fact.OperationHistory.class).stream()
        .flatMap(history -> history.operations().stream())
        .filter(each -> each.client().startsWith("client"))
        .toList();
  }
}
