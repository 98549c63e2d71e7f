package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Difficulty;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillController.ListEntry;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.ResponsiveColumns;
import io.lifeboat.console.ui.kit.i18n.CourseMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The drills as cards, in one column for each grade, with the story of the one pointed at. */
public final class DrillCatalogue extends BorderPane {
  private static final Pattern SEED = Pattern.compile("-?\\d{1,18}");
  private static final double LEAST_COLUMN = 270;

  private final DrillController drills;
  private final I18n i18n;
  private final Label completed = Labels.wrapping("muted");
  private final Map<Difficulty, VBox> columns = new EnumMap<>(Difficulty.class);
  private final List<DrillCard> cards = new ArrayList<>();
  private final TextField name = new TextField();
  private final Label story = new Label();
  private final TextField seed = new TextField(String.valueOf(DrillController.randomSeed()));
  private boolean isSeedTyped;
  private final Label note = Labels.wrapping("drill-state");
  private final ProgressChart progress;
  private final Label unreadable = Labels.wrapping("drill-wrong");
  private final ActionButton onCall;
  private final ActionButton lead;
  private final ActionButton next = new ActionButton("drill-next", this::startNext);
  private final CheckBox inTerminal = new CheckBox();
  private List<ListEntry> shown = List.of();
  private String shownPerson = "";
  private Optional<Drill> shownNext = Optional.empty();
  private DrillHistory.@Nullable LoadResult shownDone;

  public DrillCatalogue(DrillController drills, I18n i18n, Appearance appearance) {
    this.drills = drills;
    this.i18n = i18n;
    setId("drills");
    setMinSize(280, 150);
    onCall = new ActionButton("drill-on-call", this::startOnCall);
    lead = new ActionButton("drill-lead", drills::startExercise);
    progress = new ProgressChart(i18n, appearance);
    unreadable.setId("drill-unreadable");
    note.setId("drill-note");
    story.setId("drill-offer");
    story.setWrapText(true);
    story.setMaxWidth(Double.MAX_VALUE);
    ScrollPane scroll = LiveScrollPane.vertical(createColumns(), "on-ground");
    setTop(new VBox(createHeader(), createCourseRow(), note));
    setCenter(scroll);
    setBottom(story);
    i18n.languageProperty().addListener((o, was, is) -> rebuildCards());
    refresh();
    updateStartButtons();
  }

  private HBox createHeader() {
    seed.setId("drill-seed");
    seed.setPrefColumnCount(6);
    seed.textProperty().addListener((o, was, is) -> isSeedTyped = true);
    seed.accessibleTextProperty().bind(i18n.bind(DrillMsg.SEED));
    seed.textProperty().subscribe(this::updateStartButtons);
    name.setId("drill-name");
    Inputs.setPrompt(name, i18n.bind(DrillMsg.NAME));
    name.textProperty()
        .addListener(
            (o, was, is) -> {
              if (!isNameShown()) {
                drills.setName(is);
              }
            });
    name.setOnAction(e -> drills.confirmName());
    name.focusedProperty()
        .addListener(
            (o, was, is) -> {
              // Another program may take the focus in the middle of a name.
              if (!is && (getScene() == null || !name.equals(getScene().getFocusOwner()))) {
                drills.confirmName();
              }
            });
    Label title = Labels.bound(i18n.bind(DrillMsg.CATALOGUE), "page-title");
    Boxes.stretched(title);
    return Boxes.row(
        "page-head",
        title,
        Labels.bound(i18n.bind(ResultMsg.COLUMN_NAME), "muted"),
        name,
        Labels.bound(i18n.bind(DrillMsg.SEED), "muted"),
        seed,
        onCall,
        lead);
  }

  private boolean isNameShown() {
    return TraineeName.clean(name.getText()).equals(drills.name());
  }

  private HBox createCourseRow() {
    next.setOnPreview(() -> shownNext.ifPresent(this::showStory));
    completed.setId("drill-completed");
    Buttons.withText(inTerminal, "drill-in-terminal", i18n.bind(DrillMsg.IN_TERMINAL));
    inTerminal.setMinWidth(USE_PREF_SIZE);
    inTerminal.setSelected(drills.isInTerminal());
    inTerminal
        .selectedProperty()
        .addListener(
            (o, was, is) -> {
              drills.setInTerminal(is);
              shownNext = drills.next();
              rebuildCards();
            });
    Boxes.stretched(completed);
    HBox row = new HBox(next, completed, inTerminal);
    row.setId("drill-course");
    return row;
  }

  private Region createColumns() {
    List<VBox> all = new ArrayList<>();
    for (Difficulty grade : Difficulty.values()) {
      VBox list = Boxes.column("drill-column");
      columns.put(grade, list);
      VBox column =
          Boxes.column("drill-column", Labels.bound(i18n.bind(grade.label()), "drill-grade"), list);
      all.add(column);
    }
    // The first column is the shortest.
    all.getFirst()
        .getChildren()
        .addAll(Labels.bound(i18n.bind(DrillMsg.PROGRESS), "drill-grade"), progress, unreadable);
    Region side = new ResponsiveColumns(LEAST_COLUMN, all.toArray(Region[]::new));
    side.getStyleClass().add("drill-columns");
    return side;
  }

  /** Updates the view while it is visible. */
  public void show() {
    drills.refresh();
    refresh();
  }

  private void refresh() {
    // A drill and a class ask for the name too.
    if (!isNameShown()) {
      name.setText(drills.name());
    }
    if (!drills.person().equals(shownPerson)) {
      shownPerson = drills.person();
      showCompleted();
    }
    if (!drills.entries().equals(shown) || !drills.next().equals(shownNext)) {
      shown = drills.entries();
      shownNext = drills.next();
      rebuildCards();
    }
    if (!drills.results().equals(shownDone)) {
      shownDone = drills.results();
      progress.show(shownDone.done());
    }
    Labels.showOrHide(note, i18n, drills.statusMessage());
    int bad = drills.results().unreadable();
    unreadable.setText(bad == 0 ? "" : i18n.text(DrillMsg.UNREADABLE, bad));

    lead.show(i18n, InstructorMsg.LEAD, InstructorMsg.LEAD_MEANS, true);
    Labels.setShown(lead, drills.canLead());
  }

  private void rebuildCards() {
    cards.clear();
    columns.values().forEach(column -> column.getChildren().clear());
    List<ListEntry> listed = listed();
    for (ListEntry offer : listed) {
      Drill drill = offer.drill();
      boolean isNext = shownNext.equals(Optional.of(drill));
      DrillCard card =
          new DrillCard(offer, isNext, i18n, () -> showStory(drill), () -> start(drill));
      cards.add(card);
      Objects.requireNonNull(columns.get(drill.grade())).getChildren().add(card);
    }
    showCompleted();
    shownNext
        .or(() -> listed.stream().map(ListEntry::drill).findFirst())
        .ifPresent(this::showStory);
    updateStartButtons();
  }

  private List<ListEntry> listed() {
    return shown.stream()
        .filter(offer -> offer.drill().needsTerminal() == inTerminal.isSelected())
        .toList();
  }

  private void showCompleted() {
    List<ListEntry> listed = listed();
    Text count =
        Text.of(
            DrillMsg.COMPLETED, listed.stream().filter(ListEntry::isPassed).count(), listed.size());
    completed.setText(
        i18n.text(
            shownPerson.isEmpty() ? count : Text.of(DrillMsg.COMPLETED_BY, shownPerson, count)));
  }

  private void startOnCall() {
    if (isSeedTyped) {
      start(OnCall.of(inTerminal.isSelected()).draw(Long.parseLong(seed.getText().strip())));
    } else {
      OnCall.start(drills, Long.parseLong(seed.getText().strip()));
    }
  }

  private void startNext() {
    shownNext.ifPresent(this::start);
  }

  private void start(Drill drill) {
    long shownSeed = Long.parseLong(seed.getText().strip());
    drills.choose(drill, isSeedTyped ? shownSeed : DrillCluster.runnableSeed(drill, shownSeed));
    // The same seed would hide the same weakness again.
    if (!isSeedTyped && drill.isPlannedChange()) {
      seed.setText(String.valueOf(DrillController.randomSeed()));
      isSeedTyped = false;
    }
  }

  private void showStory(Drill drill) {
    story.setText(
        drill.story().in(i18n.language())
            + DrillCluster.missingProgram(drill).map(need -> "\n" + i18n.text(need)).orElse(""));
  }

  private void updateStartButtons() {
    boolean hasSeed = SEED.matcher(seed.getText().strip()).matches();
    cards.forEach(card -> card.setStartEnabled(hasSeed));
    onCall.show(
        i18n,
        inTerminal.isSelected() ? OnCallMsg.TITLE_IN_TERMINAL : OnCallMsg.TITLE,
        hasSeed ? OnCallMsg.MEANS : DrillMsg.START_SEED,
        hasSeed);
    Labels.setShown(next, shownNext.isPresent());
    shownNext.ifPresent(
        drill ->
            next.show(
                i18n.text(CourseMsg.NEXT, drill.title().in(i18n.language())),
                i18n.text(hasSeed ? CourseMsg.NEXT_MEANS : DrillMsg.START_SEED),
                hasSeed));
  }
}
