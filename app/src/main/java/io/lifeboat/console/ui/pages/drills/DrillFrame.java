package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.Outstanding;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The drill's title, clock, current task and points, above every page of a trainee's window. */
public final class DrillFrame extends HBox {
  private static final PseudoClass ASKING = PseudoClass.getPseudoClass("asking");

  private final DrillController drills;
  private final I18n i18n;
  private final PauseButton pause;

  private final Label title = Labels.withId(new Label(), "frame-title");
  private final Label clock = Labels.withId(new Label(), "frame-clock");
  private final Label task = Labels.withId(new Label(), "frame-task");
  private final Label note = Labels.withId(Labels.wrapping(), "frame-note");
  private final VBox words = Boxes.stretched(new VBox(task, note));
  private final ProgressBar comparing = new ProgressBar();
  private final Label points = Labels.withId(new Label(), "frame-points");
  private final ActionButton tasks;
  private final ActionButton leave;
  private final Confirmation confirmation;

  /**
   * Creates the frame.
   *
   * @param openTasks shows the cluster with the tasks next to it
   * @param mayLeave whether the trainee can return to their own cluster
   */
  public DrillFrame(DrillController drills, I18n i18n, Runnable openTasks, boolean mayLeave) {

    this.drills = drills;
    this.i18n = i18n;
    setId("drill-frame");
    setMinWidth(0);
    pause = new PauseButton(drills, i18n);
    title.setWrapText(true);
    title.setMinWidth(USE_PREF_SIZE);
    task.setWrapText(true);
    task.setMinHeight(USE_PREF_SIZE);
    note.setMinHeight(USE_PREF_SIZE);
    words.setAlignment(Pos.CENTER_LEFT);
    words.setPrefWidth(0);
    setPrefHeight(0);
    comparing.setId("frame-comparing");
    comparing.accessibleTextProperty().bind(task.textProperty());
    tasks = new ActionButton("frame-tasks", openTasks);
    leave = new ActionButton("drill-leave", this::askToLeave);
    confirmation = new Confirmation("drill-leave", i18n);
    confirmation.addAnswer(
        Buttons.of("drill-leave-end", i18n.bind(DrillMsg.FINISH), drills::giveUp));
    Stream.of(clock, points, tasks, leave).forEach(part -> part.setMinWidth(USE_PREF_SIZE));
    Labels.setShown(leave, mayLeave);
    confirmation.visibleProperty().subscribe(isAsking -> pseudoClassStateChanged(ASKING, isAsking));
    getChildren().addAll(title, clock, pause, words, comparing, points, tasks, leave, confirmation);
  }

  /** Leaves the drill, after a question if that loses a score. */
  public void askToLeave() {
    if (drills.isRunning()) {
      confirmation.ask(Text.of(DrillMsg.LEAVE_ASK), DrillMsg.LEAVE, drills::leave);
    } else {
      drills.leave();
    }
  }

  public void show() {
    pause.show();
    if (!drills.isRunning()) {
      confirmation.close();
    }
    DrillStatus status = drills.status();
    Long left =
        status == null || status.phase() != DrillStatus.Phase.RUNNING
            ? null
            : status.remainingMicros();
    title.setText(
        status == null ? i18n.text(DrillMsg.NO_DRILL) : status.title().in(i18n.language()));
    clock.setText(left == null ? "" : ProgressFormatter.formatTime(left));
    task.setText(status == null ? "" : currentTask(status));
    Labels.showOrHide(note, i18n, status == null ? null : noteOn(status));
    // The words get the width that is left, and the frame grows if they then need more lines.
    setPrefHeight(words.getWidth() > 0 ? words.prefHeight(words.getWidth()) : 0);
    boolean isComparing = status != null && status.phase() == DrillStatus.Phase.COMPARING;
    Labels.setShown(comparing, isComparing);
    comparing.setProgress(status == null ? 0 : status.comparedPercent() / 100.0);
    Labels.setShown(points, !isComparing);
    points.setText(status == null ? "" : describePoints(status));
    tasks.show(i18n, DrillMsg.FRAME_TASKS, DrillMsg.FRAME_TASKS_MEANS, true);
    leave.show(i18n, DrillMsg.LEAVE, DrillMsg.LEAVE_MEANS, true);
  }

  private String describePoints(DrillStatus status) {
    DrillScore score = status.score();
    return score == null || status.phase() == DrillStatus.Phase.RUNNING
        ? i18n.text(DrillMsg.FRAME_POINTS, status.points())
        : i18n.text(DrillMsg.FRAME_SCORE, score.points(), score.of());
  }

  /** The most urgent task, or the drill's phase. */
  private String currentTask(DrillStatus status) {
    if (status.phase() == DrillStatus.Phase.RUNNING && status.outstanding().awaitsChecklist()) {
      return i18n.text(DrillMsg.FRAME_CHECKLIST);
    }
    if (status.phase() != DrillStatus.Phase.RUNNING) {
      DrillScore score = status.score();
      return i18n.text(
          score == null ? ProgressFormatter.describeState(status) : DrillFormatter.verdict(score));
    }
    return status.currentTasks().stream()
        .findFirst()
        .map(each -> describe(each, status.nowMicros()))
        .orElseGet(() -> i18n.text(DrillMsg.FRAME_NO_TASK));
  }

  private String describe(TaskState urgent, long nowMicros) {
    Long due = urgent.dueMicros();
    BilingualText cue = urgent.task().cue().words();
    return due == null
        ? cue.in(i18n.language())
        : i18n.text(
            DrillMsg.FRAME_TASK, cue, ProgressFormatter.formatTime(Math.max(0, due - nowMicros)));
  }

  /** What keeps the urgent task from counting, and what the other team does. */
  private static @Nullable Text noteOn(DrillStatus status) {
    if (status.phase() != DrillStatus.Phase.RUNNING) {
      return null;
    }
    Outstanding outstanding = status.outstanding();
    Stream<Text> lack =
        outstanding.awaitsChecklist()
            ? status.checklist().objection().stream()
            : status.currentTasks().stream()
                .limit(1)
                .flatMap(urgent -> Stream.ofNullable(outstanding.byTask().get(urgent.task().id())));
    return Stream.concat(
            lack.map(why -> Text.of(DrillMsg.MISSING, why)),
            Stream.ofNullable(outstanding.otherTeam()))
        .reduce(Wording::joinSentences)
        .orElse(null);
  }
}
