package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.CheckLimits;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityChecker;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;

/**
 * A history file with its verdict.
 *
 * @param name the name that the user gave
 */
public record CheckedHistory(String name, ClientHistory history, LinearizabilityResult result) {

  /** Checks the history in a file. If operations are missing, they may contain a violation. */
  public static CheckedHistory of(String name, ClientHistory history) {
    LinearizabilityResult result =
        LinearizabilityChecker.check(history.operations(), CheckLimits.STANDARD, history.start());
    boolean holds = result.verdict() == Verdict.HOLDS && !history.isMissing();
    Verdict verdict =
        holds || result.verdict() == Verdict.BROKEN ? result.verdict() : Verdict.NOT_KNOWN;
    long initial = history.operations().stream().filter(EventPairs::isInitial).count();
    return new CheckedHistory(
        name,
        history,
        new LinearizabilityResult(
            verdict,
            result.operations() - initial,
            result.keys(),
            result.conflict(),
            result.limit()));
  }

  /** Why the verdict is not known. */
  public Text inconclusiveReason() {
    return history.isMissing() && result.limit() == null
        ? Text.of(LinearizabilityMsg.MISSING)
        : ConflictFormatter.describeLimit(result.limit());
  }

  /** The texts for its operations. */
  public ConflictFormatter formatter() {
    return new ConflictFormatter(history.timed());
  }
}
