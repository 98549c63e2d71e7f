package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteCount;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Heals a cluster that a talk is about to leave. Only a ready leader can show whether an
 * acknowledged write was lost.
 */
final class LossCheck {
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** A loss shows in the answers to later writes, so the leader gets some. */
  private static final long WRITING_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final HealingProcedure healing;
  private final long startNanos;
  private long ledSinceNanos;
  private boolean isOver;

  private LossCheck(ConsoleState state, long nowNanos) {
    healing =
        new HealingProcedure(
            state,
            "demonstration",
            false,
            (command, now) -> CommandService.checkWithAllRights(command, now).isAllowed(),
            nowNanos);
    startNanos = nowNanos;
    ledSinceNanos = nowNanos;
  }

  /** Null if the answer is known, or healing cannot give one. */
  static @Nullable LossCheck startIfNeeded(ConsoleState state, long nowNanos) {
    return isNeeded(state) ? new LossCheck(state, nowNanos) : null;
  }

  private static boolean isNeeded(ConsoleState state) {
    return !state.service().leaderReady()
        && WriteCount.of(state).filter(count -> count.lost() == null).isPresent();
  }

  /** The commands to submit now. */
  List<Command> advance(ConsoleState state, long nowNanos) {
    if (isNeeded(state)) {
      ledSinceNanos = nowNanos;
    }
    isOver =
        nowNanos - ledSinceNanos >= WRITING_NANOS
            || healing.isFinished()
            || nowNanos - startNanos > LIMIT_NANOS;
    return isOver ? List.of() : healing.nextCommands(state, nowNanos);
  }

  boolean isOver() {
    return isOver;
  }
}
