package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassFormatter;
import io.lifeboat.console.application.classroom.ClassPlan;
import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.Roster;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.TextField;
import org.jspecify.annotations.Nullable;

/** Starts, holds and ends the drills of a class. */
final class DrillBar extends ClassToolbar {
  private static final Pattern SEED = Pattern.compile("-?\\d{1,18}");

  /** Each stands for all its cases in the list. The seed draws the one that starts. */
  private final List<Drill> onCall = Stream.of(OnCall.values()).map(each -> each.draw(0)).toList();

  private final DrillController drills;
  private final Confirmation confirmation;
  private final ComboBox<Drill> drill = new ComboBox<>();
  private final ChosenCell chosenCell = new ChosenCell();
  private final TextField seed = new TextField();
  private final ActionButton startAll =
      new ActionButton("class-start", () -> start(List.of()), "kit-primary");
  private final ActionButton startSelected;
  private final ActionButton hold = new ActionButton("class-hold", this::toggleHold);
  private final ActionButton end = new ActionButton("class-end-drill", this::end);

  private List<DrillController.ListEntry> offered = List.of();
  private List<ClassRow> selected = List.of();

  DrillBar(
      InstructorClassController instructor,
      DrillController drills,
      Confirmation confirmation,
      I18n i18n) {
    super(instructor, i18n);
    this.drills = drills;
    this.confirmation = confirmation;
    startSelected = new ActionButton("class-start-selected", () -> start(selected));
    drill.setId("class-drill");
    drill.accessibleTextProperty().bind(i18n.bind(ClassMsg.DRILL));
    Converters.follow(drill, i18n, this::name);
    drill.setButtonCell(chosenCell);
    seed.setId("class-seed");
    seed.setText(
        String.valueOf(
            roster()
                .plan()
                .latest()
                .map(ClassPlan.Round::seed)
                .orElseGet(() -> OnCall.portableSeedForAll(DrillController.randomSeed()))));
    seed.setPrefColumnCount(5);
    seed.accessibleTextProperty().bind(i18n.bind(DrillMsg.SEED));
    Label seedName = Labels.bound(i18n.bind(DrillMsg.SEED), "muted");
    arrange(drill, drill, seedName, seed, startAll, startSelected, hold, end);
  }

  private Drill entryOf(Drill started) {
    return OnCall.hasDrawn(started) ? onCall.get(OnCall.of(started).ordinal()) : started;
  }

  private String name(Drill entry) {
    return i18n.text(
        OnCall.hasDrawn(entry) ? Text.of(OnCall.of(entry).title()) : ClassFormatter.title(entry));
  }

  /** The closed list, which a projector may show while the class plays. */
  private final class ChosenCell extends ListCell<Drill> {
    private ClassPlan plan = new ClassPlan(List.of(), 0);

    void show(ClassPlan current) {
      plan = current;
      Drill entry = drill.getValue();
      if (entry != null) {
        setText(plan.conceals(entry) ? entry.titleWhilePlayed().in(i18n.language()) : name(entry));
      }
    }

    @Override
    protected void updateItem(@Nullable Drill entry, boolean empty) {
      super.updateItem(entry, empty);
      show(plan);
    }
  }

  /** Starts the chosen drill for these trainees, or for all if there are none. */
  private void start(List<ClassRow> only) {
    if (!canStart()) {
      return;
    }
    long number = Long.parseLong(seed.getText().strip());
    Drill chosen =
        OnCall.hasDrawn(drill.getValue())
            ? OnCall.of(drill.getValue()).draw(number)
            : drill.getValue();
    Set<Integer> seats = only.stream().map(ClassRow::seat).collect(Collectors.toSet());
    long working =
        (only.isEmpty() ? roster().rows() : only)
            .stream().filter(row -> row.connected() && row.isPlaying()).count();
    Runnable start = () -> instructor.start(chosen, number, seats);
    if (working == 0) {
      start.run();
    } else {
      confirmation.ask(
          Text.of(ClassMsg.START_ASK, working),
          only.isEmpty() ? ClassMsg.START : ClassMsg.START_SELECTED,
          start);
    }
  }

  @Override
  public void requestFocus() {
    drill.requestFocus();
  }

  private boolean canStart() {
    return SEED.matcher(seed.getText().strip()).matches() && drill.getValue() != null;
  }

  private boolean isChosen(ClassPlan.Round round) {
    return canStart()
        && entryOf(round.drill()).equals(drill.getValue())
        && round.seed() == Long.parseLong(seed.getText().strip());
  }

  private void toggleHold() {
    roster().hold(!roster().isHeld());
  }

  private void end() {
    long playing = roster().rows().stream().filter(ClassRow::isPlaying).count();
    if (playing == 0) {
      instructor.endDrills();
    } else {
      confirmation.ask(
          Text.of(ClassMsg.END_DRILL_ASK, playing), ClassMsg.END_DRILL, instructor::endDrills);
    }
  }

  void show(Roster roster, List<ClassRow> selectedRows) {
    selected = selectedRows;
    showDrills(roster.plan());
    chosenCell.show(roster.plan());
    boolean held = roster.isHeld();
    boolean valid = canStart();
    boolean idle = !instructor.isBusy();
    ClassPlan plan = roster.plan();
    boolean running = plan.latest().filter(round -> !plan.hasEnded(round)).isPresent();
    boolean repeats =
        running && roster.rows().isEmpty() && plan.latest().filter(this::isChosen).isPresent();
    MessageKey starting = repeats ? ClassMsg.START_RUNNING : ClassMsg.START_MEANS;
    startAll.show(
        i18n, ClassMsg.START, valid ? starting : DrillMsg.START_SEED, valid && idle && !repeats);
    MessageKey meaning = selected.isEmpty() ? ClassMsg.SELECT_ONE : ClassMsg.START_SELECTED_MEANS;
    startSelected.show(
        i18n,
        ClassMsg.START_SELECTED,
        valid ? meaning : DrillMsg.START_SEED,
        valid && idle && !selected.isEmpty());
    hold.show(
        i18n,
        held ? ClassMsg.RESUME : ClassMsg.HOLD,
        held ? ClassMsg.RESUME_MEANS : ClassMsg.HOLD_MEANS,
        true);
    end.show(
        i18n,
        ClassMsg.END_DRILL,
        running ? ClassMsg.END_DRILL_MEANS : ClassMsg.END_DRILL_NONE,
        running && idle);
  }

  /** A resumed class starts with its latest drill chosen. */
  private void showDrills(ClassPlan plan) {
    drills.refresh();
    if (!offered.equals(drills.entries())) {
      offered = drills.entries();
      String chosen =
          Optional.ofNullable(drill.getValue())
              .or(() -> plan.latest().map(ClassPlan.Round::drill))
              .map(each -> entryOf(each).id())
              .orElse("");
      drill
          .getItems()
          .setAll(
              Stream.concat(
                      offered.stream().map(DrillController.ListEntry::drill),
                      BuiltInIncidents.all().stream().map(Incident::drill))
                  .toList());
      drill.getItems().addAll(onCall.reversed());
      List<String> ids = drill.getItems().stream().map(Drill::id).toList();
      drill.getSelectionModel().select(Math.max(0, ids.indexOf(chosen)));
    }
  }
}
