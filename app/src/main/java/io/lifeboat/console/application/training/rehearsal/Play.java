package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of playing a drill once. */
public sealed interface Play {
  /** Whether it went as it should. */
  Verdict verdict(boolean shouldPass);

  /**
   * The drill did not start, or a malfunction could not be caused.
   *
   * @param reasons the obstacle, and what is known about it
   */
  record Unscored(List<Text> reasons) implements Play {
    public Unscored {
      reasons = List.copyOf(reasons);
    }

    @Override
    public Verdict verdict(boolean shouldPass) {
      return Verdict.NOT_KNOWN;
    }
  }

  /**
   * The drill was played until its result was certain.
   *
   * @param cutShort why the rehearsal stopped it; null if it ran to its end
   * @param lagMs how far the drill fell behind its cluster at most
   */
  record Scored(
      DrillReducer reducer,
      DrillProgress progress,
      List<StepResult> steps,
      @Nullable Text cutShort,
      long lagMs)
      implements Play {
    /** From here on, steps come too late for a bad result to be the file's fault. */
    private static final long DELAYED_MS = 3_000;

    public Scored {
      steps = List.copyOf(steps);
    }

    boolean wasDelayed() {
      return lagMs >= DELAYED_MS;
    }

    public DrillScore score() {
      return ScoreCalculator.of(progress);
    }

    @Override
    public Verdict verdict(boolean shouldPass) {
      if (progress.missing() > 0) {
        return Verdict.NOT_KNOWN;
      }
      boolean passed = cutShort == null && score().passed();
      if (passed == shouldPass) {
        return Verdict.HOLDS;
      }
      return wasDelayed() ? Verdict.NOT_KNOWN : Verdict.BROKEN;
    }
  }
}
