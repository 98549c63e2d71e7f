package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plays the model solution in the console, with {@link Blunders} mixed in. */
final class RandomTrainee {
  private static final int LIMIT_SECONDS = 36;

  /** Well within, and well beyond, the time for which refusing requests is a mitigation. */
  private static final List<Integer> REFUSAL_SECONDS = List.of(8, 42);

  private final RandomPlay.Stage stage;
  private final Cluster cluster;
  private final Blunders blunders;
  private final Runnable solution;
  private final boolean overwrites;
  private final boolean drains;
  private boolean hasDrained;

  /** Carried out after the model has acted, because facts wait for it meanwhile. */
  private final Deque<Runnable> wanted = new ArrayDeque<>();

  RandomTrainee(RandomPlay.Stage stage) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.blunders = new Blunders(stage, stage::give);
    this.solution = modelSolution(new Hands(), stage.session());
    this.overwrites = blunders.isOneIn(2);
    this.drains = !blunders.isOneIn(4);
  }

  /** Each run takes the next steps of a right solution. */
  private static Runnable modelSolution(Cluster hands, DrillSession session) {
    ModelTrainee model = new ModelTrainee(hands, session, ModelTrainee.Order.AS_ASKED);
    IncidentTrainee onCall = new IncidentTrainee(session);
    hands.subscribe(model);
    hands.subscribe(onCall);
    return () -> {
      if (session.drill().isIncident()) {
        onCall.act();
      }
      if (!onCall.isAwaitingVerdict()) {
        model.act();
      }
    };
  }

  /** Returns the notes on its mistakes. */
  List<String> play() {
    OracleWitness witness = stage.witness();
    long begun = witness.now();
    NavigableMap<Long, Runnable> mistakes = new TreeMap<>();
    drawTimes(0, 2)
        .forEach(at -> mistakes.put(at, () -> blunders.commit(blunders.anyOf(choices()))));
    drawTimes(1, 2).forEach(at -> mistakes.put(at, this::changeSetting));
    witness.await(
        LIMIT_SECONDS,
        () -> {
          if (!mistakes.isEmpty() && witness.now() >= begun + mistakes.firstKey()) {
            mistakes.pollFirstEntry().getValue().run();
          }
          solution.run();
          while (!wanted.isEmpty()) {
            wanted.removeFirst().run();
          }
          return mistakes.isEmpty() && stage.areTasksOver();
        });
    WorkloadSettings load = cluster.report().workload();
    boolean isLoadMissed =
        !load.enabled()
            || load.operationsPerSecond() < cluster.config().workload().operationsPerSecond();
    if (isLoadMissed && !blunders.omits("load on")) {
      stage.give(new OperatorCommand.SetWorkload(cluster.config().workload()));
    }
    return blunders.notes();
  }

  private LongStream drawTimes(int least, int most) {
    return stage
        .random()
        .longs(stage.random().nextInt(least, most + 1), 2 * Oracle.SECOND, 18 * Oracle.SECOND);
  }

  /** A switch or the tolerance level may become safer by this. */
  private void changeSetting() {
    OracleWitness witness = stage.witness();
    switch (stage.random().nextInt(7)) {
      case 0 -> {
        boolean on = blunders.isOneIn(3);
        Set<SwitchName> before = cluster.report().switchesOn();
        SwitchName name =
            blunders.anyOf(
                Stream.of(SwitchName.values())
                    .filter(each -> !on || !before.contains(each))
                    .toList());
        blunders.tinker(
            new SwitchCommand.SetSwitch(name, on),
            new SwitchCommand.SetSwitch(name, before.contains(name)));
      }
      case 1 -> {
        ToleranceLevel before = witness.all(Fact.ToleranceChanged.class).getLast().level();
        ToleranceLevel other =
            blunders.anyOf(
                Stream.of(ToleranceLevel.values()).filter(each -> each != before).toList());
        blunders.tinker(
            new SwitchCommand.SetTolerance(other), new SwitchCommand.SetTolerance(before));
      }
      case 2 -> {
        DegradeSwitch name =
            blunders.anyOf(List.of(DegradeSwitch.PAUSE_SCANS, DegradeSwitch.QUEUE_WRITES));
        SwitchPosition position =
            blunders.anyOf(List.of(SwitchPosition.FORCED_ON, SwitchPosition.FORCED_OFF));
        blunders.tinker(force(name, position), force(name, SwitchPosition.AUTO));
      }
      case 3 ->
          blunders.tinker(
              level(blunders.anyOf(List.of(ServiceLevel.NORMAL, ServiceLevel.REDUCED))),
              level(null));
      // The drills start with the built-in rules, which no command activates again.
      case 4 ->
          blunders.give(
              new SwitchCommand.ActivatePolicy(
                  BuiltInPolicies.source(blunders.anyOf(BuiltInPolicies.NAMES), PolicyLanguage.LUA),
                  "random"));
      case 5 -> {
        WorkloadSettings before = cluster.report().workload();
        blunders.tinker(
            new OperatorCommand.SetWorkload(
                before.withOperationsPerSecond(before.operationsPerSecond() + 2)),
            new OperatorCommand.SetWorkload(before));
      }
      default ->
          stage.session().reducer().traineeState().alarms().active().stream()
              .map(line -> line.key().id())
              .findFirst()
              .ifPresent(alarm ->
                  blunders.tinker(
                      new LogbookCommand.ActOnAlarm(alarm, LogbookCommand.AlarmAct.SHELVE, 15),
                      new LogbookCommand.ActOnAlarm(alarm, LogbookCommand.AlarmAct.UNSHELVE, 0)));
    }
  }

  /** Whether the trainee has treated the symptom instead of giving the solution's command. */
  private boolean substitutes(Command command) {
    return switch (command) {
      case OperatorCommand.RestartNode c -> overwrites && overwrite(c.node());
      case OperatorCommand.RebuildNode c -> overwrites && overwrite(c.node());
      // Only the cure of a retry storm forces switches.
      case SwitchCommand.ForceSwitch _ when drains -> {
        drain();
        yield true;
      }
      default -> false;
    };
  }

  private boolean overwrite(NodeId node) {
    Optional<String> wrong = stage.witness().wrongKey(node);
    wrong.ifPresent(key ->
        blunders.give(new OperatorCommand.ClientWrite(key, stage.witness().rightValue(key))));
    return wrong.isPresent();
  }

  private void drain() {
    if (!hasDrained) {
      hasDrained = true;
      blunders.give(level(ServiceLevel.MAINTENANCE));
      stage.witness().await(blunders.anyOf(REFUSAL_SECONDS), () -> false);
      blunders.give(level(null));
    }
  }

  private static Command force(DegradeSwitch name, SwitchPosition position) {
    return new SwitchCommand.ForceSwitch(name, position, "random", "a guess", 600_000L, false);
  }

  private List<List<Command>> choices() {
    NodeId node = blunders.anyOf(stage.witness().voters());
    WorkloadSettings load = cluster.config().workload();
    List<List<Command>> all = new ArrayList<>(blunders.onMembers());
    all.addAll(blunders.onMembers());
    all.add(List.of(new OperatorCommand.RestartNode(node, 200)));
    all.add(List.of(new OperatorCommand.RebuildNode(node)));
    all.add(List.of(new OperatorCommand.CompactLog(node)));
    all.add(List.of(new OperatorCommand.ScrubNode(node)));
    all.add(
        List.of(
            new OperatorCommand.ClientWrite(
                blunders.anyOf(List.of("ledger", "currency")), "typo")));
    all.add(
        List.of(
            new OperatorCommand.BackUp(),
            new OperatorCommand.RestoreBackup(OperatorCommand.LATEST_BACKUP, null)));
    all.add(
        List.of(
            new OperatorCommand.SetWorkload(load.withEnabled(false)),
            new OperatorCommand.SetWorkload(load)));
    all.add(List.of(level(ServiceLevel.READ_ONLY), level(null)));
    return all;
  }

  static Command level(@Nullable ServiceLevel level) {
    return new SwitchCommand.ChooseLevel(level, "random", "a guess", 600_000L, false);
  }

  /** The cluster as the solution sees it: a change may get lost, or reach a wrong node. */
  private final class Hands implements Cluster {
    @Override
    public Submission submit(Command command, Actor actor) {
      if (command instanceof LogbookCommand || command.requiredRole() == AccessRole.VIEWER) {
        return cluster.submit(command, actor);
      }
      CompletableFuture<Outcome> outcome = new CompletableFuture<>();
      wanted.add(() -> {
        if (substitutes(command) || blunders.spoils(command)) {
          outcome.complete(Outcome.Ok.PLAIN);
        } else {
          cluster.submit(command, actor).outcome().thenAccept(outcome::complete);
        }
      });
      return new Submission(new CommandId("wanted"), outcome);
    }

    @Override
    public ClusterConfig config() {
      return cluster.config();
    }

    @Override
    public Environment environment() {
      return cluster.environment();
    }

    @Override
    public CompletionStage<Void> start() {
      return cluster.start();
    }

    @Override
    public ClusterReport report() {
      return cluster.report();
    }

    @Override
    public AutoCloseable subscribe(FactListener listener) {
      return cluster.subscribe(listener);
    }

    @Override
    public void close() {}
  }
}
