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
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Plays the model solution in the console, with {@link Blunders} mixed in. */
final class RandomTrainee {
  private static final int LIMIT_SECONDS = 36;

  private final RandomPlay.Stage stage;
  private final Cluster cluster;
  private final Blunders blunders;
  private final Runnable solution;

  /** Carried out after the model has acted, because facts wait for it meanwhile. */
  private final Deque<Runnable> wanted = new ArrayDeque<>();

  RandomTrainee(RandomPlay.Stage stage) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.blunders = new Blunders(stage, stage::give);
    this.solution = modelSolution(new Hands(), stage.session());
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
    Deque<Long> times = new ArrayDeque<>();
    stage
        .random()
        .longs(stage.random().nextInt(1, 3), 2 * Oracle.SECOND, 18 * Oracle.SECOND)
        .sorted()
        .forEach(times::add);
    witness.await(
        LIMIT_SECONDS,
        () -> {
          if (!times.isEmpty() && witness.now() >= begun + times.getFirst()) {
            times.removeFirst();
            blunders.commit(blunders.anyOf(choices()));
          }
          solution.run();
          while (!wanted.isEmpty()) {
            wanted.removeFirst().run();
          }
          return times.isEmpty() && stage.areTasksOver();
        });
    if (!cluster.report().workload().equals(cluster.config().workload())
        && !blunders.omits("load on")) {
      stage.give(new OperatorCommand.SetWorkload(cluster.config().workload()));
    }
    return blunders.notes();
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
            new OperatorCommand.RestoreBackup(OperatorCommand.LATEST_BACKUP)));
    all.add(
        List.of(
            new OperatorCommand.SetWorkload(load.withEnabled(false)),
            new OperatorCommand.SetWorkload(load)));
    all.add(List.of(level(ServiceLevel.READ_ONLY), level(null)));
    return all;
  }

  private static Command level(@Nullable ServiceLevel level) {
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
      wanted.add(
          () -> {
            if (blunders.spoils(command)) {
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
