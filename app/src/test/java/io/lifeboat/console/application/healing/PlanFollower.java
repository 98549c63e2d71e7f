package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.WipeDisk;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.CompactLog;
import io.lifeboat.cluster.command.OperatorCommand.LocalRead;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RestartNode;
import io.lifeboat.cluster.command.OperatorCommand.StartWithFlags;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Always takes the first step of a plan, on a real cluster. It judges by the outcomes of commands,
 * by reading keys and by counting replicas, and never asks the plan whether it was right.
 */
final class PlanFollower implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final int MAX_STEPS = 25;

  private final EmbeddedCluster cluster;
  private final ConsoleStore store;
  private final Function<ConsoleState, List<PlanStep>> adviser;
  private final List<String> acknowledged = new ArrayList<>();
  private final List<String> story = new ArrayList<>();
  private final Set<NodeId> spoiled = new HashSet<>();
  private int keyCount;
  private boolean hasAnnouncedLoss;

  PlanFollower(ClusterConfig config, Function<ConsoleState, List<PlanStep>> adviser) {
    this.adviser = adviser;
    cluster = new EmbeddedCluster(config);
    store = ConsoleStore.of(cluster);
  }

  void start() {
    cluster.start().toCompletableFuture().join();
    require("the start", () -> run(new ClientWrite("price", "100")) instanceof Outcome.Ok);
    requireReplicas("the start", cluster.config().nodes(), cluster.config().nodes().size());
  }

  /** Gives the cluster a past: snapshots, compacted logs, and a second term. */
  void age() {
    for (int i = 0; i < 100; i++) {
      run(new ClientWrite("large", "x".repeat(30_000)));
    }
    cluster.config().nodes().forEach(node -> run(new CompactLog(node)));
    run(new RestartNode(Objects.requireNonNull(state().service().leader()), 0));
    requireReplicas("the restart", cluster.config().nodes(), cluster.config().nodes().size());
  }

  ConsoleState state() {
    return store.latest();
  }

  /** Returns whether the fault was injected. */
  boolean inject(Command fault) {
    boolean isInjected =
        CommandService.checkWithAllRights(fault, state()).isAllowed()
            && !(run(fault) instanceof Outcome.Fail);
    if (isInjected) {
      if (fault instanceof WipeDisk || fault instanceof DamageFiles) {
        spoiled.add(Arguments.of(fault).node());
      }
      story.add("fault: " + ENGLISH.format(CommandText.of(fault).request()));
    }
    return isInjected;
  }

  /** Lets elections, alarms and automatic repairs follow a fault. */
  void letTimePass(long ms) {
    long until = state().nowMicros() + 1_000 * ms;
    require("time passes", () -> state().nowMicros() > until);
  }

  void followToEnd() {
    for (int taken = 0; taken < MAX_STEPS; taken++) {
      PlanStep step = awaitAction();
      if (step == null) {
        requireHealth();
        return;
      }
      if (step.name().key() == PlanMsg.NEW_CLUSTER) {
        story.add("step: " + describe(step));
        require("no copy is left", () -> spoiled.containsAll(cluster.config().nodes()));
        return;
      }
      take(step);
    }
    throw failure("the plan does not end");
  }

  /** Null once the plan is empty. */
  private @Nullable PlanStep awaitAction() {
    AtomicReference<List<PlanStep>> seen = new AtomicReference<>(List.of());
    require(
        "waiting helps",
        () -> {
          List<PlanStep> steps = seen.updateAndGet(_ -> adviser.apply(state()));
          steps.forEach(PlanFollower::describe);
          return steps.isEmpty()
              || isAction(steps.getFirst())
              || isAfterAnnouncedLoss(steps.getFirst());
        });
    return Objects.requireNonNull(seen.get()).stream()
        .findFirst()
        .filter(PlanFollower::isAction)
        .orElse(null);
  }

  private static boolean isAction(PlanStep step) {
    return step.command() != null || step.losesData();
  }

  /** Only a loss that a step has announced may leave a finding. */
  private boolean isAfterAnnouncedLoss(PlanStep step) {
    return hasAnnouncedLoss && step.name().key() == PlanMsg.NOTHING_LEFT;
  }

  private void take(PlanStep step) {
    Command command = step.command();
    story.add("step: " + describe(step));
    long sinceMicros = state().nowMicros();
    if (command == null) {
      step.terminalLines().forEach(this::type);
    } else if (run(command) instanceof Outcome.Fail refusal) {
      story.add("refused: " + refusal.detail());
      if (command instanceof RebuildNode && state().switchesOn().contains(SwitchName.AUTO_REPAIR)) {
        require("an automatic repair came first", () -> isOvertaken(sinceMicros));
      } else if (find(PlanMsg.MAY_RETURN, step.benefit()).isEmpty()) {
        throw failure("the step is possible");
      }
      return;
    }
    Text benefit = step.benefit();
    if (Stream.of(CommandMsg.PREVIEW_RECOVER_LOSES, CommandMsg.PREVIEW_RECOVER_MAY_LOSE)
        .anyMatch(loss -> find(loss, benefit).isPresent())) {
      acknowledged.clear();
      hasAnnouncedLoss = true;
    }
    if (step.losesData()
        || Stream.of(PlanMsg.SERVES, PlanMsg.MAJORITY_SERVES)
            .anyMatch(promise -> find(promise, benefit).isPresent())) {
      writeKey("clients are served");
    }
    for (PlanMsg promise : List.of(PlanMsg.CATCH_UP, PlanMsg.GETS_COPY, PlanMsg.JOINS)) {
      find(promise, benefit)
          .map(text -> nodesIn(text.arguments().getFirst()))
          .ifPresent(nodes -> requireReplicas(nodes + " catch up", nodes, nodes.size()));
    }
    find(PlanMsg.MAY_FAIL, benefit)
        .map(text -> (Integer) text.arguments().getFirst())
        .ifPresent(
            spare -> {
              List<NodeId> nodes = cluster.config().nodes();
              requireReplicas(spare + " may fail", nodes, nodes.size() / 2 + 1 + spare);
            });
  }

  /** Does what a line with "mv" or "lifeboat member" does. */
  private void type(String line) {
    List<String> words = List.of(line.split(" ", -1));
    if (words.getFirst().equals("mv")) {
      Path data = Objects.requireNonNull(cluster.config().dataDirectory());
      File from = data.resolve(words.get(1).replace("$LIFEBOAT_DATA/", "")).toFile();
      require(line, () -> from.renameTo(new File(from + ".old")));
      return;
    }
    NodeId node = new NodeId(words.get(3));
    Command command =
        words.get(2).equals("stop")
            ? new StopNode(node)
            : new StartWithFlags(node, words.subList(4, words.size()));
    if (run(command) instanceof Outcome.Fail refusal) {
      throw failure(line + " is possible: " + refusal.detail());
    }
  }

  /** Whether an automatic repair began between the advice and its command. */
  private boolean isOvertaken(long sinceMicros) {
    return state().detection().repairs().values().stream()
        .anyMatch(
            repair ->
                repair.startedMicros() >= sinceMicros - 100_000
                    && String.valueOf(repair.cause()).contains("repair-"));
  }

  private static List<NodeId> nodesIn(Object argument) {
    return argument instanceof List<?> many
        ? many.stream().map(NodeId.class::cast).toList()
        : List.of((NodeId) argument);
  }

  private static Optional<Text> find(MessageKey key, Text text) {
    return text.key().equals(key)
        ? Optional.of(text)
        : text.arguments().stream()
            .flatMap(
                each -> each instanceof Text inner ? find(key, inner).stream() : Stream.empty())
            .findFirst();
  }

  private void requireHealth() {
    List<NodeId> nodes = cluster.config().nodes();
    requireReplicas("all members are back", nodes, nodes.size());
    for (NodeId node : nodes) {
      for (String key : acknowledged) {
        require(node + " has " + key, () -> holds(node, key, valueOf(key)));
      }
    }
    require(
        "the replicas agree on the price",
        () -> nodes.stream().map(node -> read(node, "price")).distinct().count() == 1);
  }

  /** A new write reaches this many of these nodes. */
  private void requireReplicas(String claim, List<NodeId> nodes, int count) {
    String key = writeKey(claim);
    require(
        claim,
        () -> nodes.stream().filter(node -> holds(node, key, valueOf(key))).count() >= count);
  }

  private String writeKey(String claim) {
    String key = "key-" + ++keyCount;
    require(claim, () -> run(new ClientWrite(key, valueOf(key))) instanceof Outcome.Ok);
    acknowledged.add(key);
    return key;
  }

  private static String valueOf(String key) {
    return "value of " + key + ".";
  }

  private boolean holds(NodeId node, String key, String value) {
    return value.equals(read(node, key));
  }

  private String read(NodeId node, String key) {
    Outcome outcome = run(new LocalRead(node, key));
    return outcome instanceof Outcome.Ok
        ? outcome.detail().replaceFirst(" \\(index .*", "")
        : "no answer of " + node;
  }

  private Outcome run(Command command) {
    Submission submission = cluster.submit(command);
    Outcome outcome = submission.outcome().toCompletableFuture().join();
    require(
        "the outcome is reported",
        () ->
            state().commands().stream()
                .anyMatch(each -> each.id().equals(submission.id()) && each.outcome() != null));
    return outcome;
  }

  /** Awaitility would let only one of the clusters wait at a time, and cannot be nested. */
  private void require(String claim, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    for (long pauseMs = 1; !condition.getAsBoolean(); pauseMs = Math.min(200, 2 * pauseMs)) {
      if (System.nanoTime() > deadline) {
        throw failure(claim);
      }
      LockSupport.parkNanos(Duration.ofMillis(pauseMs).toNanos());
    }
  }

  private AssertionError failure(String claim) {
    adviser.apply(state()).forEach(step -> story.add("left: " + describe(step)));
    story.add("status: " + ENGLISH.format(Headline.of(state()).sentence()));
    return new AssertionError("Not true: " + claim + "\n  " + story());
  }

  private static String describe(PlanStep step) {
    return Stream.of(step.name(), step.evidence(), step.benefit())
        .map(ENGLISH::format)
        .collect(Collectors.joining(" | "));
  }

  String story() {
    return String.join("\n  ", story);
  }

  @Override
  public void close() {
    store.close();
    cluster.close();
  }
}
