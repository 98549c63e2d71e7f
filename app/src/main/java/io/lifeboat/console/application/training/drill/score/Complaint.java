package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a customer writes in a mixed case. It follows from what the clients got. */
public enum Complaint {
  NONE,
  NO_ANSWERS,
  ERRORS,
  SLOW,
  /** It was over when the customer wrote. */
  HICCUP,
  DIFFERENT_VALUES;

  private static final KeysByName<Complaint> WORDS =
      KeysByName.of(Complaint.class, OnCallMsg.class, "complaint-*");
  private static final int WORDINGS = 3;

  /** From the question for the cause, which waits for the faults, and longer than an election. */
  private static final long PATIENCE_MICROS = 8_000_000;

  /** The share of the requests that must go wrong before anyone writes. */
  private static final int NOTICED_PERCENT = 5;

  /** Null until the customers have had their time. It does not change afterwards. */
  static @Nullable Complaint next(DrillProgress was, Transition transition) {
    if (was.complaint() != null || !was.drill().isMixed() || was.malfunctions().isEmpty()) {
      return was.complaint();
    }
    if (was.drill().needsTerminal()
        && transition.record().fact() instanceof Fact.ValuesSampled sample
        && sample.keys().stream().anyMatch(Complaint::differs)) {
      return DIFFERENT_VALUES;
    }
    boolean isDue =
        was.tasks().stream()
            .filter(task -> task.task().standard().asksForCause())
            .map(TaskState::givenMicros)
            .anyMatch(given -> given != null && transition.at() - given >= PATIENCE_MICROS);
    if (!isDue) {
      return null;
    }
    ServiceAccount account = transition.after().client().account();
    return of(
        RecentService.of(transition.after()),
        account.between(TaskEvaluator.firstMalfunctionMicros(was), transition.at()));
  }

  /** A member that is only behind has another version. */
  private static boolean differs(KeySample key) {
    return key.values().stream().map(KeySample.Held::version).distinct().count()
        < key.values().size();
  }

  private static Complaint of(RecentService recent, Requests sinceFault) {
    RequestCounts ended = recent.ended().counts();
    if (ended.answered() == 0 && recent.judged() > 0) {
      return NO_ANSWERS;
    }
    // Searches are rare, but their loss is noticed.
    if (Stream.concat(
            Stream.of(ended), recent.ended().shop().values().stream().map(Requests.Figures::counts))
        .anyMatch(each -> isNoticed(each.notServed(), each.ended()))) {
      return ERRORS;
    }
    if (isNoticed(recent.ended().late() + recent.overdue(), ended.ended())) {
      return SLOW;
    }
    RequestCounts all = sinceFault.counts();
    return isNoticed(all.notServed() + sinceFault.late(), all.ended()) ? HICCUP : NONE;
  }

  private static boolean isNoticed(long bad, long all) {
    return bad > 0 && 100 * bad >= NOTICED_PERCENT * all;
  }

  /**
   * What a customer wrote, or for {@link #NONE} that no customer wrote. The seed chooses the words.
   */
  public Text describe(long seed) {
    Text words = WORDS.text(this, new SplittableRandom(seed).nextInt(WORDINGS));
    return this == NONE ? words : Text.of(OnCallMsg.CUSTOMER, words);
  }
}
