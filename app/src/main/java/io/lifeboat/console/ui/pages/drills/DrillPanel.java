package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.DrillStatus.Phase;
import io.lifeboat.console.application.training.drill.play.Outstanding;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.application.training.drill.play.Workplace;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The trainee's view of a drill: the current tasks first, then the others, the briefing and the
 * checklist, which fold in a low window. It does not reveal the faults.
 */
public final class DrillPanel extends BorderPane {

  /** The height, in font sizes, that leaves room for the checklist next to the current tasks. */
  private static final double HEIGHT_FOR_CHECKLIST = 40;

  /** The height, in font sizes, from which nothing needs to be folded or shortened. */
  private static final double HEIGHT_FOR_EVERYTHING = 54;

  private final DrillController drills;
  private final I18n i18n;
  private final Label title = Labels.wrapping("panel-heading");
  private final Label story = Labels.wrapping();
  private final Label state = Labels.wrapping("drill-state");
  private final Label otherTeam = Labels.wrapping("drill-state");
  private final Label complaint = Labels.wrapping("drill-state");
  private final Label busyMachine = Labels.wrapping();
  private final FoldLine briefingLine = new FoldLine("drill-briefing");
  private final VBox briefing;
  private final FoldLine checklistLine = new FoldLine("drill-checklist-fold");
  private final StackPane nodeActions = new StackPane();
  private final VBox current = Boxes.column("drill-tasks");
  private final VBox tasks = new VBox();
  private final ScrollPane scroll;
  private final DiagnosisForm diagnosis;
  private final NamePrompt name;
  private final TerminalLine terminal;
  private final VBox given = new VBox();
  private final Label rules = Labels.wrapping("muted");
  private final ActionButton begin;
  private final ActionButton again;
  private final ActionButton finish;
  private final ChecklistView checklist;
  private final StackPane goals;
  private final Confirmation confirmation;
  private final Map<String, TaskCard> cards = new LinkedHashMap<>();
  private List<Diagnosis> shownDiagnoses = List.of();
  private boolean watching;
  private @Nullable MessageKey waiting;

  /** Creates the panel for the current drill. */
  public DrillPanel(DrillController drills, I18n i18n) {
    this.drills = drills;
    this.i18n = i18n;
    setId("drill");
    getStyleClass().add("drill-panel");
    setMinSize(280, 150);
    title.setId("drill-title");
    story.setId("drill-story");
    state.setId("drill-state");
    tasks.setId("drill-tasks");
    otherTeam.setId("drill-other-team");
    complaint.setId("drill-complaint");
    busyMachine.setId("drill-busy-machine");
    busyMachine.setTooltip(Tooltips.bound(i18n.bind(DrillMsg.MACHINE_BUSY)));
    diagnosis = new DiagnosisForm(drills, i18n, this::askToPostpone);
    given.setId("drill-diagnoses");
    finish = new ActionButton("drill-finish", this::askToFinish, "small");
    finish.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    checklist = new ChecklistView("drill-checklist", checklistLine, i18n);
    checklistLine.setMaxWidth(USE_PREF_SIZE);
    checklistLine.setOnAction(_ -> show());
    goals = Boxes.styled(new StackPane(checklist, finish), "drill-finish");
    confirmation = new Confirmation("drill-finish", i18n);
    confirmation.setOnClose(this::show);
    briefingLine.textProperty().bind(i18n.bind(DrillMsg.BRIEFING));
    briefingLine.setOnAction(_ -> show());
    name = new NamePrompt(drills, i18n);
    terminal = new TerminalLine(i18n);
    rules.setId("drill-rules");
    begin = new ActionButton("drill-begin", drills::begin);
    begin.setVisible(false);
    again = new ActionButton("drill-again", () -> drills.repeat(true));
    for (ActionButton next : List.of(begin, again)) {
      next.button().getStyleClass().add("kit-primary");
      next.getStyleClass().add("drill-next-step");
    }
    briefing = Boxes.column("drill-tasks", title, story, rules, name);
    VBox folded = new VBox(tasks, briefingLine, briefing);
    // The note on the machine comes and goes, so it stands where it moves no control.
    VBox content =
        Boxes.column(
            "drill-content", complaint, otherTeam, current, terminal, folded, given, busyMachine);
    scroll = LiveScrollPane.vertical(content);
    scroll.setId("drill-scroll");
    setTop(state);
    setCenter(scroll);
    setBottom(new VBox(goals, confirmation, diagnosis, nodeActions, begin, again));
    i18n.languageProperty().addListener((o, was, is) -> resetContent());
    show();
  }

  /** Makes the panel read-only for an observer. */
  void makeReadOnly() {
    watching = true;
    show();
  }

  /** Keeps these actions in sight below the tasks while the drill runs. */
  public void setNodeActions(Node actions) {
    nodeActions.getChildren().setAll(actions);
  }

  /** Sets the placeholder shown while there is no drill. */
  public void setPlaceholder(MessageKey message) {
    waiting = message;
    show();
  }

  private void askToFinish() {
    confirmation.ask(Text.of(DrillMsg.FINISH_ASK), DrillMsg.FINISH, this::finish);
    show();
  }

  private void askToPostpone(MalfunctionKind kind, List<NodeId> nodes) {
    Text reason = MalfunctionKind.describe(kind.word(), kind.isNodeSpecific() ? nodes : List.of());
    confirmation.ask(
        Text.of(DrillMsg.POSTPONE_ASK, reason),
        DrillMsg.POSTPONE_CONFIRM,
        () -> drills.postpone(kind, nodes));
    show();
  }

  private void finish() {
    drills.giveUp();
    show();
  }

  private void resetContent() {
    cards.clear();
    tasks.getChildren().clear();
    current.getChildren().clear();
    shownDiagnoses = List.of();
    given.getChildren().clear();
    diagnosis.refreshTexts();
    show();
  }

  /** Updates the panel several times a second while it is visible. */
  public void show() {
    DrillStatus status = drills.status();
    Labels.setShown(story, status != null);
    showNextStep(status);
    boolean running = status != null && status.phase() == Phase.RUNNING;
    showBriefing(running && status != null ? status : null);
    Labels.setShown(nodeActions, running && !confirmation.isVisible());
    Labels.setShown(
        diagnosis,
        running
            && !watching
            && !confirmation.isVisible()
            && status != null
            && !status.choices().isEmpty());
    Outstanding news = running && status != null ? status.outstanding() : Outstanding.NOTHING;
    Labels.showOrHide(complaint, i18n, news.complaint());
    Labels.showOrHide(otherTeam, i18n, news.otherTeam());
    // A low window has room for one line below the tasks.
    boolean isBrief = news.busyMachine() != null && !isAtLeast(HEIGHT_FOR_EVERYTHING);
    Labels.showOrHide(
        busyMachine, i18n, isBrief ? Text.of(DrillMsg.MACHINE_BUSY_BRIEFLY) : news.busyMachine());
    Labels.setShown(terminal, status != null && status.workplace() != Workplace.CONSOLE);
    Labels.setShown(state, !running || watching); // A trainee has the clock above the page.
    // A trainee who starts the clock without a name is not asked again. A team has no briefing.
    boolean hasDeclined = running && waiting == null && drills.needsName();
    name.show(
        !watching
            && !hasDeclined
            && (status == null
                ? waiting != null
                : status.phase() != Phase.OVER && status.phase() != Phase.COMPARING));
    if (status == null) {
      MessageKey instead = waiting;
      title.setText(i18n.text(instead == null ? DrillMsg.NO_DRILL : InstructorMsg.EXERCISE));
      state.setText(i18n.text(instead == null ? DrillMsg.NO_DRILL_WHY : instead));
      tasks.getChildren().clear();
      cards.clear();
      current.getChildren().clear();
    } else {
      title.setText(status.title().in(i18n.language()));
      story.setText(status.story().in(i18n.language()));
      state.setText(i18n.text(ProgressFormatter.describeState(status)));
      showTasks(status);
      showChecklist(status);
      diagnosis.show(status.choices(), status.nodes(), status.mayPostpone());
      diagnosis.showResult(currentAnswer(status));
      showDiagnoses(status);
    }
    if (!running) {
      confirmation.close();
    }
    Labels.setShown(goals, running);
    Labels.setShown(finish, !confirmation.isVisible() && !watching);
    finish.show(i18n, DrillMsg.FINISH, DrillMsg.FINISH_MEANS, running);
  }

  private boolean isAtLeast(double heightInFontSizes) {
    return getHeight() >= heightInFontSizes * state.getFont().getSize();
  }

  /** Whether the trainee still waits for the first task that has a time limit. */
  private static boolean awaitsFirstTask(DrillStatus status) {
    return status.tasks().stream().allMatch(task -> task.dueMicros() == null);
  }

  /** The briefing folds only while a drill is running. */
  private void showBriefing(@Nullable DrillStatus running) {
    briefingLine.suggest(
        running == null || awaitsFirstTask(running) || isAtLeast(HEIGHT_FOR_EVERYTHING));
    Labels.setShown(briefingLine, running != null);
    Labels.setShown(briefing, running == null || briefingLine.isSelected());
  }

  private void showChecklist(DrillStatus status) {
    Checklist list = status.checklist();
    checklistLine.setText(i18n.text(list.summary()));
    checklistLine.suggest(
        isAtLeast(HEIGHT_FOR_CHECKLIST)
            || status.outstanding().awaitsChecklist()
            || confirmation.isVisible());
    if (checklistLine.isSelected()) {
      checklist.show(list, item -> !item.allowsPass() || isAtLeast(HEIGHT_FOR_EVERYTHING));
    } else {
      checklist.fold();
    }
  }

  private void showNextStep(@Nullable DrillStatus status) {
    boolean isBriefing = status != null && status.phase() == Phase.BRIEFING;
    boolean hasAppeared = isBriefing && !begin.isVisible();
    Labels.setShown(rules, isBriefing);
    Labels.setShown(begin, isBriefing);
    Labels.setShown(again, status != null && status.phase() == Phase.FAILED && drills.canRepeat());
    if (status != null) {
      rules.setText(i18n.text(DrillMsg.RULES, status.timeMs() / 60_000.0, status.passPercent()));
    }
    begin.show(i18n, DrillMsg.BEGIN, DrillMsg.BEGIN_MEANS, true);
    again.show(i18n, DrillMsg.TRY_AGAIN, DrillMsg.AGAIN_MEANS, true);
    if (hasAppeared) {
      FxThread.later(begin.button()::requestFocus);
    }
  }

  private void showTasks(DrillStatus status) {
    cards.keySet().removeIf(id -> status.tasks().stream().noneMatch(each -> hasId(each, id)));
    for (TaskState task : status.tasks()) {
      String id = task.task().id();
      TaskCard card = cards.computeIfAbsent(id, name -> new TaskCard(name, drills, i18n));
      card.show(
          task,
          status,
          status.phase() == Phase.RUNNING && !watching,
          awaitsFirstTask(status) || isAtLeast(HEIGHT_FOR_EVERYTHING));
    }
    List<TaskCard> open = cardsOf(status.currentTasks().stream());
    List<TaskCard> others =
        cardsOf(
            status.tasks().stream()
                .filter(task -> !status.currentTasks().contains(task))
                .sorted(Comparator.comparing(task -> !task.stage().isOver())));
    Labels.setShown(current, !open.isEmpty());
    if (!current.getChildren().equals(open)) {
      current.getChildren().setAll(open);
      scroll.setVvalue(0);
    }
    if (!tasks.getChildren().equals(others)) {
      tasks.getChildren().setAll(others);
    }
  }

  private List<TaskCard> cardsOf(Stream<TaskState> states) {
    return states.map(task -> Objects.requireNonNull(cards.get(task.task().id()))).toList();
  }

  private static boolean hasId(TaskState task, String id) {
    return task.task().id().equals(id);
  }

  /** Lists the diagnoses, except the one that the form shows and misses that were corrected. */
  private void showDiagnoses(DrillStatus status) {
    List<Diagnosis> all = status.diagnoses();
    int listed = all.size() - (diagnosis.isVisible() && currentAnswer(status) != null ? 1 : 0);
    List<Diagnosis> earlier =
        IntStream.range(0, listed)
            .filter(i -> all.get(i).right() || all.stream().skip(i).noneMatch(Diagnosis::right))
            .mapToObj(all::get)
            .toList();
    Labels.setShown(given, !earlier.isEmpty());
    if (earlier.equals(shownDiagnoses)) {
      return;
    }
    shownDiagnoses = earlier;
    given.getChildren().setAll(shownDiagnoses.stream().map(this::diagnosisLabel).toList());
  }

  /** The last diagnosis, unless a new question has been asked since. */
  private static @Nullable Diagnosis currentAnswer(DrillStatus status) {
    Diagnosis last = status.diagnoses().isEmpty() ? null : status.diagnoses().getLast();
    boolean isOutdated =
        last != null
            && status.tasks().stream()
                .filter(task -> task.task().standard() instanceof Standard.Diagnose)
                .filter(task -> task.stage() == Stage.OPEN)
                .anyMatch(task -> Objects.requireNonNull(task.givenMicros()) > last.atMicros());
    return isOutdated ? null : last;
  }

  private Label diagnosisLabel(Diagnosis said) {
    return Labels.of(
        i18n.text(DrillFormatter.verdict(said)), said.right() ? "drill-right" : "drill-wrong");
  }

  public void focusDiagnosis() {
    diagnosis.focusKind();
  }

  /** Takes a node that the trainee has clicked for the diagnosis. */
  public void selectNode(NodeId node) {
    diagnosis.selectNode(node);
  }
}
