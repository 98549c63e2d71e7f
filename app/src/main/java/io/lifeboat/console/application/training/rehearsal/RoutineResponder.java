package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.StartedMalfunction;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Does what no cure needs to list: it acknowledges alarms, diagnoses, and confirms a repair. */
final class RoutineResponder {
  private static final long ROUND_MS = 2_000;

  private final Cluster cluster;
  private final DrillSession session;
  private final long reactionMs;
  private final Set<Integer> diagnosed = new HashSet<>();
  private CompletableFuture<Outcome> comparison =
      CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
  private long nextRoundMs;

  RoutineResponder(Cluster cluster, DrillSession session, long reactionMs) {
    this.reactionMs = reactionMs;
    this.cluster = cluster;
    this.session = session;
  }

  void act(DrillProgress progress, ConsoleState seen, boolean isRepairing) {
    if (progress.end() != null) {
      return;
    }
    for (int i = 0; i < progress.malfunctions().size(); i++) {
      StartedMalfunction each = progress.malfunctions().get(i);
      if (isDiagnosisDue(each, progress) && diagnosed.add(i)) {
        session.diagnose(each.kind(), each.nodes());
      }
    }
    if (PlayTime.nowMs(progress) < nextRoundMs) {
      return;
    }
    nextRoundMs = PlayTime.nowMs(progress) + ROUND_MS;
    if (seen.alarms().active().stream().anyMatch(line -> line.state().needsAcknowledgement())) {
      cluster.submit(new LogbookCommand.ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0), Actor.OPERATOR);
    }
    if (!isRepairing
        && comparison.isDone()
        && seen.service().leaderReady()
        && awaitsAgreement(progress)) {
      comparison =
          cluster
              .submit(new OperatorCommand.CompareReplicas(), Actor.OPERATOR)
              .outcome()
              .toCompletableFuture();
    }
  }

  /** Without a task, a diagnosis is only needed to have another team repair the malfunction. */
  private boolean isDiagnosisDue(StartedMalfunction started, DrillProgress progress) {
    List<TaskState> questions =
        progress.tasks().stream()
            .filter(task ->
                task.task().standard() instanceof Standard.Diagnose asked
                    && (asked.kind() == null || asked.kind() == started.kind()))
            .toList();
    return PlayTime.sinceMs(progress, started.atMicros()) >= ROUND_MS + reactionMs
        && (questions.isEmpty()
            ? progress.drill().selectMalfunctions(progress.seed()).stream()
                .anyMatch(each -> each.kind() == started.kind() && each.repairedAfterMs() > 0)
            : questions.stream().anyMatch(task -> task.stage() != TaskState.Stage.WAITING));
  }

  private static boolean awaitsAgreement(DrillProgress progress) {
    return progress.tasks().stream()
        .anyMatch(task ->
            task.stage() == TaskState.Stage.OPEN
                && task.task().standard() instanceof Standard.ReplicasAgree);
  }
}
