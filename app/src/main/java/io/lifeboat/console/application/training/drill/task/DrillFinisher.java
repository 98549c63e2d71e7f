package io.lifeboat.console.application.training.drill.task;

import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.OtherTeam;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a drill from a terminal. There, the end may follow the last repair at once, while a goal
 * must hold for some seconds.
 */
public record DrillFinisher(DrillSession session) {
  /** Enough for an election, and for failed requests to leave the recent figures. */
  private static final Duration RECOVERY = Duration.ofSeconds(12);

  /** A terminal does not wait much longer for its reply. */
  private static final long MAX_HELD_MS = 60_000;

  private static final Duration END_LIMIT = Duration.ofSeconds(30);

  /** How long the team that a diagnosis has called still needs. */
  long teamSeconds() {
    DrillProgress progress = running();
    return progress == null
        ? 0
        : Math.ceilDiv(OtherTeam.remainingMicros(progress).orElse(0), 1_000_000);
  }

  /**
   * Waits for another team and for the cluster, and then ends the drill. An interrupt leaves it
   * running.
   *
   * @param news receives the reason for each wait
   * @param skip ends the waits early
   */
  public void finish(Consumer<Text> news, BooleanSupplier skip) {
    long team = teamSeconds();
    if (team > 0 && !skip.getAsBoolean()) {
      news.accept(Text.of(ShellMsg.AWAITING_TEAM, team));
      session.await(() -> teamSeconds() == 0 || skip.getAsBoolean(), RECOVERY.plusSeconds(team));
    }
    if (!isSettled() && !skip.getAsBoolean()) {
      Duration limit =
          RECOVERY.plusMillis(
              Math.min(MAX_HELD_MS, pendingGoals().mapToLong(Standard.Timed::heldMs).sum()));
      news.accept(Text.of(ShellMsg.SETTLING, limit.toSeconds()));
      session.await(() -> isSettled() || skip.getAsBoolean(), limit);
    }
    if (!Thread.currentThread().isInterrupted()) {
      session.giveUp();
      session.await(() -> session.status().phase() != DrillStatus.Phase.RUNNING, END_LIMIT);
    }
  }

  private boolean isSettled() {
    DrillProgress progress = running();
    return progress == null
        || (pendingGoals().findAny().isEmpty()
            && Checklist.of(progress)
                .unmet()
                .allMatch(item ->
                    item.kind() == Checklist.Kind.CAUSE || item.state() == Checklist.State.FAILED));
  }

  /** The goals that the cluster may reach without the trainee. */
  private Stream<Standard.Timed> pendingGoals() {
    return Stream.ofNullable(running())
        .flatMap(progress -> progress.tasks().stream())
        .filter(task -> !task.stage().isOver())
        .map(task -> task.task().standard())
        .filter(Standard.Timed.class::isInstance)
        .map(Standard.Timed.class::cast)
        .filter(
            goal -> !(goal instanceof Standard.Acknowledge || goal instanceof Standard.Diagnose));
  }

  private @Nullable DrillProgress running() {
    return session.status().phase() == DrillStatus.Phase.RUNNING
        ? session.reducer().progress()
        : null;
  }
}
