package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What must hold at the end of a drill, besides the pass mark (decision 15). */
public record Checklist(List<Item> items) {
  /** The list before the drill starts. */
  public static final Checklist EMPTY = new Checklist(List.of());

  private static final KeysByName<State> STATES =
      KeysByName.of(State.class, ChecklistMsg.class, "state-*");

  public Checklist {
    items = List.copyOf(items);
  }

  /** The subjects of the items. */
  public enum Kind {
    SERVICE,
    DATA,
    MARGIN,
    PROTECTIONS,
    CAUSE,
    CHANGE
  }

  /** The states of an item. */
  public enum State {
    MET,
    /** It does not hold, but the trainee can still change that. */
    OPEN,
    /** It can no longer hold. */
    FAILED,
    /** What the trainee has seen does not decide it. */
    NOT_CHECKED,
    /** A malfunction broke it, and the drill asks for no repair. */
    NOT_ASKED;

    public Text label() {
      return STATES.text(this);
    }

    public boolean allowsPass() {
      return this == MET || this == NOT_ASKED;
    }
  }

  /**
   * One line of the list.
   *
   * @param detail the evidence, or what is missing, as a part of a sentence
   * @param culprits the trainee's commands that keep it from holding, as far as that is known
   */
  public record Item(Kind kind, Text title, State state, Text detail, List<CommandId> culprits) {
    public Text describe() {
      return Text.of(ChecklistMsg.LINE, title, state.label(), detail);
    }
  }

  /** The result of one check. */
  record Finding(State state, Text detail, List<CommandId> culprits) {
    Finding(State state, Text detail) {
      this(state, detail, List.of());
    }

    Finding causedBy(List<TraineeAction> actions) {
      return new Finding(state, detail, actions.stream().map(TraineeAction::id).toList());
    }

    static Finding met(MessageKey detail, Object... arguments) {
      return new Finding(State.MET, Text.of(detail, arguments));
    }

    static Finding open(MessageKey detail, Object... arguments) {
      return new Finding(State.OPEN, Text.of(detail, arguments));
    }

    static Finding failed(MessageKey detail, Object... arguments) {
      return new Finding(State.FAILED, Text.of(detail, arguments));
    }

    static Finding notChecked(MessageKey detail, Object... arguments) {
      return new Finding(State.NOT_CHECKED, Text.of(detail, arguments));
    }

    /** A finding that the drill does not require is still shown, but does not prevent a pass. */
    Finding requiredIf(boolean isRequired) {
      return isRequired
          ? this
          : new Finding(State.NOT_ASKED, Text.of(ChecklistMsg.NOT_ASKED, detail));
    }

    Item as(Kind kind, Text title) {
      return new Item(kind, title, state, detail, culprits);
    }
  }

  /** The list by all facts, which decides the result. */
  public static Checklist of(DrillProgress progress) {
    ConsoleState actual = progress.left().state();
    return of(
        progress,
        ServiceCheck.of(progress, actual),
        DataCheck.of(progress),
        MarginCheck.of(progress, actual),
        CauseCheck.of(progress));
  }

  private static Checklist of(
      DrillProgress progress, Finding service, Finding data, Finding margin, Finding cause) {
    return new Checklist(
        Stream.of(
                service.as(Kind.SERVICE, ServiceCheck.titleOf(service)),
                data.as(Kind.DATA, Text.of(ChecklistMsg.DATA)),
                margin.as(
                    Kind.MARGIN, Text.of(ChecklistMsg.MARGIN, progress.left().wantedMargin())),
                ProtectionsCheck.of(progress)
                    .as(Kind.PROTECTIONS, Text.of(ChecklistMsg.PROTECTIONS)),
                cause.as(Kind.CAUSE, Text.of(ChecklistMsg.CAUSE)),
                ChangeCheck.of(progress).as(Kind.CHANGE, Text.of(ChecklistMsg.CHANGE)))
            .filter(item -> item.kind != Kind.CHANGE || progress.drill().isPlannedChange())
            .filter(item -> item.kind != Kind.CAUSE || progress.drill().asksForCause())
            .toList());
  }

  /** The list by what the trainee has seen. */
  public static Checklist seenBy(ConsoleState trainee, DrillProgress progress) {
    return of(
        progress,
        ServiceCheck.of(progress, trainee),
        unlessTraineeChecks(DataCheck.seenBy(trainee, progress), progress),
        unlessTraineeChecks(MarginCheck.of(progress, trainee), progress),
        CauseCheck.seenByTrainee(progress));
  }

  /** Before and during a planned change, the list must not do the checks that it asks for. */
  private static Finding unlessTraineeChecks(Finding finding, DrillProgress progress) {
    return finding.state == State.FAILED || ChangeCheck.isMade(progress)
        ? finding
        : Finding.notChecked(ChecklistMsg.CHECK_YOURSELF);
  }

  /** The list while the window hides the cluster. */
  public static Checklist unseen(DrillProgress progress) {
    Finding hidden = Finding.notChecked(ChecklistMsg.HIDDEN);
    return of(progress, hidden, hidden, hidden, CauseCheck.seenByTrainee(progress));
  }

  public Optional<Item> item(Kind kind) {
    return items.stream().filter(item -> item.kind == kind).findFirst();
  }

  public boolean holds() {
    return items.stream().allMatch(item -> item.state.allowsPass());
  }

  /** The heading while the drill runs. */
  public Text summary() {
    if (hasFailed()) {
      return Text.of(ChecklistMsg.HEADING_FAILED);
    }
    return holds()
        ? Text.of(ChecklistMsg.HEADING_HOLDS)
        : Text.of(ChecklistMsg.HEADING_RUNNING, items.size() - unmet().count(), items.size());
  }

  /** Whether the cluster is as it should be now, even after a needless outage. */
  static boolean isRecovered(DrillProgress progress) {
    ConsoleState actual = progress.left().state();
    return Stream.of(
            ServiceCheck.ofCurrentState(progress, actual),
            DataCheck.of(progress),
            MarginCheck.ofCurrentState(progress, actual))
        .allMatch(finding -> finding.state.allowsPass());
  }

  boolean hasFailed() {
    return items.stream().anyMatch(item -> item.state == State.FAILED);
  }

  /** The items that prevent a pass. What cannot be undone comes first. */
  public Stream<Item> unmet() {
    return items.stream()
        .filter(item -> !item.state.allowsPass())
        .sorted(Comparator.comparing(item -> item.state != State.FAILED));
  }

  /** The item that this command keeps from holding. */
  public Optional<Item> spoiledBy(CommandId action) {
    return unmet().filter(item -> item.culprits.contains(action)).findFirst();
  }

  /** Why the list does not hold. */
  public Optional<Text> objection() {
    return unmet().findFirst().map(Item::detail);
  }
}
