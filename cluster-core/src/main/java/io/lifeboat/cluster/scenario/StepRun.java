package io.lifeboat.cluster.scenario;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A step in progress: its commands, and their outcomes so far. */
final class StepRun {
  private static final String FAILED = "fail";
  private static final String SUCCEEDED = "ok";

  private final int number;
  private final Step step;
  private final Function<Phrase, String> wording;
  private List<NodeId> nodes = List.of();
  private int asked;
  private boolean leftOut;
  private final List<Outcome> outcomes = new ArrayList<>();
  private final List<CommandId> commands = new ArrayList<>();

  StepRun(int number, Step step, Function<Phrase, String> wording) {
    this.number = number;
    this.step = step;
    this.wording = wording;
  }

  synchronized void recordTargets(List<NodeId> whom, int commands) {
    nodes = whom;
    asked = commands;
  }

  int number() {
    return number;
  }

  synchronized void addCommand(CommandId command) {
    commands.add(command);
  }

  synchronized Set<CommandId> commands() {
    return ImmutableSet.copyOf(commands);
  }

  synchronized void addOutcome(Outcome outcome) {
    outcomes.add(outcome);
  }

  /** A fault can fail to end long after its command succeeded. The step then has this outcome. */
  synchronized void addFailedReverts(List<Outcome> reverts) {
    if (isDone()
        && outcomes.stream().allMatch(Outcome.Ok.class::isInstance)
        && !reverts.isEmpty()) {
      outcomes.clear();
      outcomes.addAll(reverts);
      asked = reverts.size();
    }
  }

  /** The step had nothing to do, such as starting the killed nodes when there are none. */
  synchronized void markNoOp(String reason) {
    asked = 1;
    outcomes.add(new Outcome.Fail(FailReason.NOTHING_TO_DO, Phrase.verbatim(reason)));
  }

  /** The step found no node. That is a failure if it should succeed, and no result otherwise. */
  synchronized void markNoTarget(String reason) {
    if (step.expect() == Step.Expectation.OK) {
      markNoOp(reason);
    } else {
      markSkipped(reason);
    }
  }

  /** The step did not run, so the run says nothing about it, whatever was expected. */
  synchronized void markSkipped(String reason) {
    asked = 1;
    leftOut = true;
    outcomes.add(new Outcome.Info(Phrase.verbatim(reason)));
  }

  /** Whether a command of the step has no outcome yet. */
  synchronized boolean hasPendingCommands() {
    return outcomes.size() < asked;
  }

  /** Whether the step's turn has come, and all its commands have an outcome. */
  synchronized boolean isDone() {
    return asked > 0 && !hasPendingCommands();
  }

  Step step() {
    return step;
  }

  synchronized StepReport report() {
    return report(true);
  }

  /** What happened, as a sentence for a step that did not go as expected. */
  synchronized String describeSurprise() {
    StepReport report = report(false);
    String what =
        switch (report.outcome()) {
          case FAILED -> "failed";
          case SUCCEEDED ->
              step.expect() == Step.Expectation.FAIL
                  ? "succeeded, but was expected to fail"
                  : "had an unexpected result";
          default -> leftOut || asked == 0 ? "did not run" : "is not known to have finished";
        };
    return "Step %s (%s) %s%s."
        .formatted(
            number, step.word(), what, report.detail().isEmpty() ? "" : ": " + report.detail());
  }

  /**
   * @param withReasons whether a failure starts with its {@link FailReason}, which scripts read
   */
  private StepReport report(boolean withReasons) {
    List<Outcome> all = new ArrayList<>(outcomes);
    if (asked == 0) {
      all.add(new Outcome.Info(Explanation.RUN_ENDED_BEFORE.of()));
    } else if (all.size() < asked) {
      all.add(new Outcome.Info(Explanation.NO_ANSWER_BY_END.of()));
    }
    boolean anyFail = all.stream().anyMatch(Outcome.Fail.class::isInstance);
    boolean anyInfo = all.stream().anyMatch(Outcome.Info.class::isInstance);
    boolean anyOk = all.stream().anyMatch(Outcome.Ok.class::isInstance);
    String outcome = anyFail ? FAILED : anyInfo ? "not known" : SUCCEEDED;
    Step.ExpectedValue expected = step.expectValue();
    boolean other =
        expected != null && all.stream().anyMatch(one -> hasUnexpectedValue(one, expected));
    Verdict asExpected =
        other
            ? Verdict.BROKEN
            : switch (step.expect()) {
              case ANY -> verdict(false, leftOut || !isDone());
              // A command that is only partly done has certainly not succeeded.
              case OK -> verdict(anyFail || all.stream().anyMatch(Outcome::isPartlyDone), anyInfo);
              case FAIL -> verdict(anyOk, all.stream().anyMatch(StepRun::isIndeterminate));
            };
    String detail =
        all.stream()
            .map(each -> describe(each, withReasons))
            .filter(text -> !text.isEmpty())
            .distinct()
            .collect(Collectors.joining("; "));
    String said = other && expected != null ? detail + ", but " + describe(expected) : detail;
    if (anyFail && anyOk) {
      long failed = all.stream().filter(Outcome.Fail.class::isInstance).count();
      said = failed + " of " + all.size() + " commands failed: " + said;
    }
    return new StepReport(number, step.atMs(), step.word(), nodes, outcome, asExpected, said);
  }

  private static boolean hasUnexpectedValue(Outcome outcome, Step.ExpectedValue expected) {
    ReadAnswer answer = ReadAnswer.of(outcome);
    return answer != null && !Objects.equals(answer.value(), expected.value());
  }

  private static String describe(Step.ExpectedValue expected) {
    return expected.value() == null
        ? "no value was expected"
        : "\"" + RecordedValue.of(expected.value()) + "\" was expected";
  }

  private boolean isRestore() {
    return step.action() instanceof StepAction.Fixed(OperatorCommand.RestoreBackup _);
  }

  private boolean isRead() {
    return step.action() instanceof StepAction.Fixed(Command command)
        && (command instanceof OperatorCommand.ClientRead
            || command instanceof OperatorCommand.LocalRead);
  }

  private static boolean isIndeterminate(Outcome outcome) {
    return outcome instanceof Outcome.Info && !Outcome.isPartlyDone(outcome);
  }

  private static Verdict verdict(boolean unexpected, boolean open) {
    if (unexpected) {
      return Verdict.BROKEN;
    }
    return open ? Verdict.NOT_KNOWN : Verdict.HOLDS;
  }

  private String describe(Outcome outcome, boolean withReason) {
    String text = wording.apply(RecordedValue.of(outcome).explanation());
    return switch (outcome) {
      case Outcome.Ok _ when isRead() -> "returned " + text;
      case Outcome.Ok _ -> isRestore() ? text : "";
      case Outcome.Fail fail when text.isEmpty() -> fail.reason().name();
      case Outcome.Fail fail -> withReason ? fail.reason() + ": " + text : text;
      case Outcome.Info _ -> text;
    };
  }
}
