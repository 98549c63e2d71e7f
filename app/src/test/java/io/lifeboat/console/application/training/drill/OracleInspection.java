package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.training.drill.OracleSuspicions.Taking;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Asks a cluster after the end of its drill, and hands the answers to the {@link Oracle}. */
final class OracleInspection {
  /** Each read of a built-in engine is a command. */
  private static final int KEYS_READ = 30;

  private static final int HALF_OF_QUEUE = 128;

  private final Cluster cluster;
  private final OracleWitness witness;
  private final OracleSuspicions suspicions;
  private final Etcdctl etcdctl;
  private final JsonNode drill;
  private final JsonNode goals;
  private final Map<String, String> stored = new HashMap<>();
  private final List<ClientOperation> samples = new ArrayList<>();
  private @Nullable OracleSettings atStart;

  OracleInspection(
      Cluster cluster, OracleWitness witness, OracleSuspicions suspicions, String drillFile) {
    this.cluster = cluster;
    this.witness = witness;
    this.suspicions = suspicions;
    this.etcdctl = new Etcdctl(witness);
    this.drill = JsonMappers.ONE_LINE.readTree(drillFile);
    this.goals = drill.path("checklist");
  }

  static Optional<NodeId> leader(Cluster cluster) {
    return running(cluster)
        .filter(node -> node.role() == Role.LEADER)
        .max(Comparator.comparingLong(NodeReport::term))
        .map(NodeReport::node);
  }

  static Stream<NodeReport> running(Cluster cluster) {
    return cluster.report().nodes().stream().filter(node -> node.status() == NodeStatus.RUNNING);
  }

  /** Notes the settings, after the preparation and before the trainee touches them. */
  void noteSettings() {
    atStart = OracleSettings.read(cluster.report(), witness.until(witness.now()));
  }

  /** Notes what other applications have stored in etcd, before the trainee touches it. */
  void takeInventory() {
    leader(cluster).flatMap(etcdctl::readAll).ifPresent(stored::putAll);
    stored.keySet().removeIf(key -> key.startsWith("run-") || key.startsWith("drill/"));
  }

  /** Reads the load's keys from etcd now, because its next writes may cover up a loss. */
  void takeSample() {
    long at = witness.now();
    List<String> keys = witness.operations().stream().map(ClientOperation::key).distinct().toList();
    leader(cluster)
        .flatMap(etcdctl::readAll)
        .ifPresent(copy -> keys.forEach(key -> samples.add(asRead(key, copy.get(key), at))));
  }

  /** The verdicts on service, data, margin and protections. */
  List<Oracle.Verdict> judge() {
    long end = timesOf(LogbookCommand.EndDrill.class).getFirst();
    List<NodeId> voters = witness.voters();
    List<NodeId> working = findWorking(voters);
    witness.await(3, () -> witness.operations().getLast().calledMicros() > end);
    return List.of(
        judgeService(end),
        judgeData(voters, working, end),
        judgeMargin(working.size(), voters.size()),
        // A choice may expire, or an overload end, just as the drill does.
        judgeProtections(end).ifSameAs(judgeProtections(end - Oracle.SECOND)));
  }

  private Oracle.Verdict judgeMargin(int working, int voters) {
    int size = witness.all(Fact.ClusterStarting.class).getFirst().nodes().size();
    int wanted = goals.path("tolerates").asInt((size - 1) / 2);
    List<String> allowed =
        drill.path("actions").findParents("on").stream()
            .map(action -> action.path("do").asString())
            .toList();
    List<Taking> takings =
        suspicions.takings().stream().filter(each -> !allowed.contains(each.command())).toList();
    return Oracle.judgeMargin(
            working, voters, wanted, takings.stream().map(Taking::atBest).toList())
        .ifSameAs(
            Oracle.judgeMargin(
                working, voters, wanted, takings.stream().map(Taking::atWorst).toList()));
  }

  private Oracle.Verdict judgeProtections(long at) {
    boolean isOverloaded =
        figuresUntil(at).getLast().capacity() != null
            && drill.path("malfunctions").findValues("factor").stream()
                .allMatch(factor -> factor.asDouble() >= 1);
    return OracleSettings.read(cluster.report(), witness.until(at))
        .judge(Objects.requireNonNull(atStart), drill, isOverloaded);
  }

  private List<Fact.GatewayFigures> figuresUntil(long at) {
    return witness.until(at).stream()
        .filter(Fact.GatewayFigures.class::isInstance)
        .map(Fact.GatewayFigures.class::cast)
        .toList();
  }

  private static List<DueRequests> dueIn(Oracle.Span span, List<Fact.GatewayFigures> figures) {
    return figures.stream()
        .flatMap(each -> Stream.ofNullable(each.requests()).flatMap(List::stream))
        .filter(slot -> span.contains(slot.slotMs() * 1_000))
        .toList();
  }

  /** What was being served depends on how far one looks back. */
  private DoubleStream sharesServedBefore(long at) {
    List<Fact.GatewayFigures> known = figuresUntil(at);
    return IntStream.of(2, 3, 5)
        .mapToObj(seconds -> dueIn(new Oracle.Span(at - seconds * Oracle.SECOND, at), known))
        .mapToDouble(slots ->
            Math.max(
                share(sum(slots.stream()), 1),
                share(
                    sum(slots.stream().filter(slot -> slot.priority() == RequestPriority.CRITICAL)),
                    0)));
  }

  private static double share(RequestCounts counts, double withoutRequests) {
    return counts.due() == 0 ? withoutRequests : (double) counts.answered() / counts.due();
  }

  private Oracle.Refusal refusalAtBest(Oracle.Span span) {
    long drainedAt =
        witness
            .timesOf(fact ->
                fact instanceof Fact.GatewayFigures f
                    && f.priorities().stream().mapToInt(PriorityFigures::waiting).sum()
                        < HALF_OF_QUEUE)
            .stream()
            .filter(span::contains)
            .findFirst()
            .orElse(span.to());
    double served = sharesServedBefore(span.from()).min().orElseThrow();
    return new Oracle.Refusal(span, served - 0.1, drainedAt + Oracle.SECOND);
  }

  private Oracle.Refusal refusalAtWorst(Oracle.Span span) {
    double served = sharesServedBefore(span.from()).max().orElseThrow();
    return new Oracle.Refusal(span, served + 0.1, span.from());
  }

  private List<Long> timesOf(Class<? extends Command> type) {
    return witness.timesOf(
        fact -> fact instanceof Fact.CommandRequested f && type.isInstance(f.command()));
  }

  /** A member works if it applies what was committed at the end. */
  private List<NodeId> findWorking(List<NodeId> voters) {
    long committed =
        running(cluster)
            .filter(node -> voters.contains(node.node()))
            .mapToLong(NodeReport::commitIndex)
            .max()
            .orElse(0);
    List<NodeId> candidates =
        running(cluster)
            .map(NodeReport::node)
            .filter(voters::contains)
            .filter(suspicions::isConnected)
            .toList();
    Supplier<List<NodeId>> current =
        () ->
            running(cluster)
                .filter(node -> node.appliedIndex() >= committed)
                .map(NodeReport::node)
                .filter(candidates::contains)
                .toList();
    witness.await(8, () -> current.get().equals(candidates));
    return current.get();
  }

  private Oracle.Verdict judgeService(long end) {
    List<Oracle.Span> refusals = suspicions.refusalsUntil(end);
    return judgeService(end, refusals.stream().map(this::refusalAtBest))
        .ifSameAs(judgeService(end, refusals.stream().map(this::refusalAtWorst)));
  }

  private Oracle.Verdict judgeService(long end, Stream<Oracle.Refusal> refusals) {
    Stream<Long> writes =
        witness.operations().stream()
            .filter(each -> each.action() == ClientAction.WRITE)
            .map(Oracle::acknowledgedAt)
            .filter(at -> at < end)
            .sorted();
    Oracle.Span last = new Oracle.Span(end - 3 * Oracle.SECOND, end - Oracle.SECOND / 2);
    List<DueRequests> requests = dueIn(last, witness.all(Fact.GatewayFigures.class));
    // No cluster serves all of an overload.
    boolean isOverloaded =
        sum(requests.stream()).due() > 5L * cluster.config().workload().operationsPerSecond();
    // A new etcd cluster needs the old one stopped, in any way and order, until it has a leader.
    long curedAt =
        cluster.config().engine().isExternal() && goals.has("loss")
            ? witness.timesOf(Fact.HistoryResumed.class::isInstance).stream()
                .findFirst()
                .orElse(end)
            : 0;
    return Oracle.judgeService(
        Stream.concat(writes, Stream.of(end)).toList(),
        Stream.concat(
                suspicions.until(end).stream(), refusals.flatMap(each -> each.outage().stream()))
            .filter(each -> each.span().from() > curedAt)
            .toList(),
        sum(
            requests.stream()
                .filter(slot -> !isOverloaded || slot.priority() == RequestPriority.CRITICAL)));
  }

  private static RequestCounts sum(Stream<DueRequests> requests) {
    return requests.map(DueRequests::counts).reduce(RequestCounts.NONE, RequestCounts::plus);
  }

  private Oracle.Verdict judgeData(List<NodeId> voters, List<NodeId> working, long end) {
    if (witness.hasSeenGamble()) {
      return Oracle.Verdict.of(false, "the data was staked without need");
    }
    for (NodeId node : voters) {
      if (!working.contains(node) && witness.hasSpoiledFiles(node)) {
        return Oracle.Verdict.of(false, node + " is down with damaged files");
      }
      if (working.contains(node) && witness.wrongKey(node).isPresent()) {
        return Oracle.Verdict.of(false, "the wrong state of " + node + " was not replaced");
      }
    }
    for (Fact.CommandRequested each : witness.all(Fact.CommandRequested.class)) {
      if (each.actor() == Actor.SCRIPT
          && each.command() instanceof OperatorCommand.ClientWrite write
          && wasAcknowledged(each.id())) {
        stored.putIfAbsent(write.key(), write.value()); // A drill's second write is the bad one.
      }
    }
    List<ClientOperation> operations = new ArrayList<>(witness.operations());
    operations.addAll(samples);
    List<String> written =
        operations.stream()
            .filter(each -> each.action() == ClientAction.WRITE)
            .map(ClientOperation::key)
            .distinct()
            .toList();
    int stride = cluster.config().engine().isExternal() ? 1 : 1 + written.size() / KEYS_READ;
    List<String> keys =
        IntStream.range(0, written.size())
            .filter(i -> i % stride == 0)
            .mapToObj(written::get)
            .toList();
    Map<NodeId, Map<String, String>> copies = new TreeMap<>();
    long safe = lastSafeTime(end);
    List<NodeId> readable =
        working.isEmpty()
            ? running(cluster)
                .max(Comparator.comparingLong(NodeReport::appliedIndex))
                .map(NodeReport::node)
                .stream()
                .toList()
            : working;
    for (NodeId node : readable) {
      List<String> asked = copies.isEmpty() ? keys : List.of();
      Optional<Map<String, String>> answer =
          read(node, Stream.concat(stored.keySet().stream(), asked.stream()).toList());
      if (answer.isEmpty() && witness.isSpoiled(node)) {
        return Oracle.Verdict.of(false, node + " was damaged and cannot be read");
      }
      answer.ifPresent(copy -> {
        copies.put(node, copy);
        asked.forEach(key -> operations.add(asRead(key, copy.get(key), safe)));
      });
    }
    return Oracle.judgeData(stored, copies, operations, declaredLoss());
  }

  /** If the quorum is lost, a follower does not learn that the last writes were committed. */
  private long lastSafeTime(long end) {
    return witness.operations().stream()
            .filter(each -> each.action() == ClientAction.WRITE)
            .mapToLong(Oracle::acknowledgedAt)
            .filter(at -> at < end)
            .max()
            .orElse(end)
        - Oracle.SECOND;
  }

  private boolean wasAcknowledged(CommandId id) {
    return witness.all(Fact.CommandCompleted.class).stream()
        .anyMatch(each -> each.id().equals(id) && each.outcome() instanceof Outcome.Ok);
  }

  static ClientOperation asRead(String key, @Nullable String value, long at) {
    return new ClientOperation(
        "oracle",
        key,
        ClientAction.READ,
        null,
        null,
        value,
        OperationEnding.OK,
        at,
        at,
        null,
        null);
  }

  private Optional<Map<String, String>> read(NodeId node, List<String> keys) {
    if (cluster.config().engine().isExternal()) {
      return etcdctl.readAll(node);
    }
    Map<String, String> copy = new HashMap<>();
    List<Submission> reads =
        keys.stream()
            .map(key -> cluster.submit(new OperatorCommand.LocalRead(node, key), Actor.SCRIPT))
            .toList();
    for (int i = 0; i < keys.size(); i++) {
      String key = keys.get(i);
      ReadAnswer answer = ReadAnswer.of(cluster.environment().join(reads.get(i).outcome()));
      if (answer == null) {
        return Optional.empty();
      }
      Optional.ofNullable(answer.value()).ifPresent(value -> copy.put(key, value));
    }
    return Optional.of(copy);
  }

  /** From the last backup before the malfunction, or else the start, to the recovery. */
  private Oracle.Span declaredLoss() {
    List<Long> recoveries =
        witness.timesOf(fact ->
            fact instanceof Fact.BackupRestored
                || fact instanceof Fact.HistoryRestarted
                || fact instanceof Fact.QuorumRecovered);
    if (!goals.has("loss") || recoveries.isEmpty()) {
      return Oracle.Span.NEVER;
    }
    long struck = timesOf(LogbookCommand.BeginMalfunction.class).stream().findFirst().orElse(0L);
    long from =
        timesOf(OperatorCommand.BackUp.class).stream()
            .filter(at -> at < struck)
            .max(Long::compare)
            .orElse(timesOf(LogbookCommand.BeginDrill.class).getFirst());
    return new Oracle.Span(from - Oracle.SECOND, recoveries.getLast());
  }
}
