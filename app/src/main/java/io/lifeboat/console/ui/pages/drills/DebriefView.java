package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.console.application.results.Achievements;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.Lesson;
import io.lifeboat.console.application.training.drill.debrief.Reasons;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.trainee.TraineeNames;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.application.training.incident.OriginalTimes;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.TabGroup;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The debrief of a finished drill. It opens with what the play cost, the clients' charts and three
 * lessons. The points, the evidence and the timeline are further tabs.
 */
final class DebriefView extends BorderPane {
  private static final String RESULT = "debrief-result";
  private static final String EVIDENCE = "debrief-evidence";
  private static final String SOLUTION = "debrief-commands";
  private static final String INCIDENT = "debrief-incident";

  private final DrillController drills;
  private final I18n i18n;
  private final Label title = Labels.wrapping("page-title");
  private final Label trainees = Labels.wrapping("lesson-heading");
  private final Label date = Labels.wrapping("muted");
  private final Label end = Labels.wrapping();
  private final Label verdict = Labels.wrapping("drill-state");
  private final VBox incident = Boxes.column("drill-tasks");
  private final Label total = Labels.wrapping("drill-total");
  private final Label account = Labels.wrapping();
  private final PointsView score;
  private final CostView cost;
  private final VBox times = new VBox();

  private final VBox effects = Boxes.column("drill-tasks");
  private final TextArea solution = new TextArea();
  private final BorderPane solutionTab = new BorderPane(solution);
  private final TabGroup details = new TabGroup("debrief");
  private final ScrollPane incidentTab = wrapInScrollPane(incident);
  private final VBox evidence = Boxes.column("drill-tasks");
  private final ScrollPane evidenceTab = wrapInScrollPane(evidence);
  private final HBox lessons = new HBox();
  private final Label empty;
  private final VBox content;
  private final DebriefCanvas picture;
  private final PlayCanvas clients;
  private final PlayCanvas goodClients;
  private final ChecklistView checklist;
  private final ActionButton again;
  private final ActionButton other;
  private final ActionButton next;
  private final HBox tools;
  private @Nullable Debrief shown;

  /** Takes the place of the most recent debrief. */
  private @Nullable Debrief earlier;

  private String earlierDate = "";

  /** Creates the view for the most recent drill. */
  public DebriefView(DrillController drills, I18n ofWindow, Appearance appearance) {
    this.drills = drills;
    i18n = ofWindow.withOwnTerminology();
    setId("debrief");
    setMinSize(280, 150);
    title.setId("debrief-title");
    trainees.setId("debrief-trainees");
    date.setId("debrief-date");
    end.setId("debrief-end");
    verdict.setId("debrief-verdict");
    incident.setId("debrief-story");
    total.setId("debrief-total");
    account.setId("debrief-account");
    score = new PointsView(i18n);
    cost = new CostView(i18n);
    effects.setId("debrief-effects");
    evidence.setId("debrief-evidence");
    lessons.setId("debrief-lessons");
    empty = Labels.bound(i18n.bind(DrillMsg.DEBRIEF_EMPTY), "empty-words");
    empty.setId("debrief-empty");
    picture = new DebriefCanvas(i18n, appearance);
    clients = new PlayCanvas("debrief-clients", i18n, appearance);
    goodClients = new PlayCanvas("debrief-good-clients", i18n, appearance);
    checklist =
        new ChecklistView(
            "debrief-checklist",
            Labels.line(i18n.bind(ChecklistMsg.HEADING), "checklist-heading"),
            i18n);
    again = new ActionButton("debrief-again", () -> repeat(true));
    other = new ActionButton("debrief-other", () -> repeat(false));
    next = new ActionButton("debrief-next", this::startNext);
    tools = new HBox(6, again, other, next);
    tools.setAlignment(Pos.CENTER_RIGHT);
    tools.setMinWidth(USE_PREF_SIZE);
    total.setMinWidth(USE_PREF_SIZE);
    VBox words = new VBox(title, trainees, verdict, end, date);
    words.setMinWidth(0);
    HBox.setHgrow(words, Priority.ALWAYS);
    HBox head = Boxes.row("page-head", words, total, tools);
    head.setMinHeight(USE_PREF_SIZE);
    lessons.setMinHeight(USE_PREF_SIZE);
    details.add(
        RESULT,
        i18n.bind(DrillMsg.TAB_RESULT),
        wrapInScrollPane(cost, new VBox(4, clients, account, goodClients), lessons));
    details.add(
        "debrief-score",
        i18n.bind(DrillMsg.TAB_SCORE),
        wrapInScrollPane(Boxes.row("debrief-result", checklist, Boxes.stretched(score))));
    details.add(
        "debrief-timeline",
        i18n.bind(DrillMsg.TAB_TIMELINE),
        wrapInScrollPane(picture, times, effects));
    solution.setId("debrief-solution");
    solution.setEditable(false);
    solution.setWrapText(true);
    solution.getStyleClass().add("command-line");
    Label about = Labels.bound(i18n.bind(DrillMsg.COMMANDS_ABOUT), "muted");
    about.setPadding(new Insets(6, 10, 6, 10));
    solution.accessibleTextProperty().bind(about.textProperty());
    solutionTab.setTop(about);
    details.setMinHeight(0);
    VBox.setVgrow(details, Priority.ALWAYS);
    content = new VBox(head, details);
    content.setMinSize(0, 0);
    setCenter(new StackPane(empty, content));
    i18n.languageProperty().addListener((o, was, is) -> render());
    render();
  }

  private static ScrollPane wrapInScrollPane(Node... parts) {
    return LiveScrollPane.vertical(Boxes.column("drill-content", parts));
  }

  /** In an exercise the instructor decides what comes next. */
  void setInstructorLed() {
    Labels.setShown(tools, false);
  }

  /** Shows the debrief of an earlier attempt, which ended at this time. */
  void showEarlier(Debrief debrief, String endedAt) {
    earlier = debrief;
    earlierDate = endedAt;
  }

  void forgetEarlier() {
    earlier = null;
  }

  boolean hasDebrief() {
    return earlier != null || drills.debrief() != null;
  }

  /** Shows the chosen or else the most recent result, unless it is already shown. */
  public void show() {
    Debrief now = earlier == null ? drills.debrief() : earlier;
    if (now == null ? shown != null : !now.equals(shown)) {
      shown = now;
      render();
      details.select(RESULT);
    }
    Labels.showOrHide(
        date,
        i18n,
        earlier == null || earlierDate.isEmpty()
            ? null
            : Text.of(CourseMsg.PLAYED_AT, earlierDate));
    // The list of drills may arrive after the debrief.
    showTools();
  }

  private void render() {
    Debrief debrief = shown;
    Labels.setShown(empty, debrief == null);
    Labels.setShown(content, debrief != null);
    if (debrief == null) {
      return;
    }
    i18n.useTerminology(debrief.engine(), debrief.drill().initialCluster().system());
    DrillScore sum = debrief.score();
    title.setText(debrief.drill().title().in(i18n.language()));
    Labels.showOrHide(trainees, i18n, TraineeNames.caption(sum.attendance()).orElse(null));
    Text decision = debrief.reasons().decision();
    end.setText(
        i18n.text(
            decision == null
                ? DrillFormatter.endReason(sum.end())
                : sum.end() == LogbookCommand.DrillEnd.DONE
                    ? decision
                    : Wording.joinSentences(decision, DrillFormatter.endReason(sum.end()))));
    showEvidence(debrief.reasons());
    verdict.setText(i18n.text(DrillFormatter.verdict(sum)));
    Labels.setTroubled(verdict, !sum.passed());
    Labels.setTroubled(total, !sum.passed());
    total.setText(i18n.text(DrillFormatter.total(sum)));
    Labels.showOrHide(
        account, i18n, debrief.account().stream().reduce(Wording::joinSentences).orElse(null));
    picture.show(debrief);
    cost.show(debrief.cost());
    showClients(debrief);
    checklist.show(sum.checklist(), state -> true);
    score.show(debrief);
    showTimes(sum, debrief.drill());
    showSolution(debrief.solution());
    showIncident(debrief.drill());
    List<Node> did = new ArrayList<>();
    debrief.effects().forEach(each -> did.add(createEffectView(each)));

    if (did.isEmpty()) {
      did.add(
          Labels.of(
              i18n.text(
                  debrief.drill().needsTerminal()
                      ? DrillMsg.DEBRIEF_NOTHING_OBSERVED
                      : DrillMsg.DEBRIEF_NO_ACTIONS)));
    }
    did.addFirst(Labels.of(i18n.text(DrillMsg.TAB_EFFECTS), "lesson-heading"));
    effects.getChildren().setAll(did);
    lessons
        .getChildren()
        .setAll(
            Lesson.of(debrief).stream()
                .map(each -> createLessonView(each, debrief.drill()))
                .toList());
    showTools();
  }

  private void showClients(Debrief debrief) {
    ServiceHistory own = debrief.clients();
    ServiceHistory good = debrief.cost().good();
    long length =
        Math.max(debrief.elapsedMicros(debrief.toMicros()), good == null ? 0 : good.toMicros());
    double scale = Math.max(own.scale(), good == null ? 0 : good.scale());
    clients.show(
        new PlayCanvas.Chart(
            Text.of(DrillMsg.BAND_CLIENTS), own, debrief::elapsedMicros, length, scale));
    Labels.setShown(goodClients, good != null);
    if (good != null) {
      goodClients.show(
          new PlayCanvas.Chart(debrief.cost().goodTitle(), good, at -> at, length, scale));
    }
  }

  private void showEvidence(Reasons reasons) {
    List<Text> lines = reasons.evidence();
    evidence.getChildren().clear();
    lines.forEach(line -> evidence.getChildren().add(Labels.of(i18n.text(line))));
    if (!reasons.transcript().isEmpty()) {
      evidence
          .getChildren()
          .add(Labels.of(String.join("\n", reasons.transcript()), "command-line"));
    }
    setTab(EVIDENCE, EvidenceMsg.HEADING, evidenceTab, !lines.isEmpty());
  }

  private void showSolution(List<String> lines) {
    solution.setText(String.join("\n", lines));
    setTab(SOLUTION, DrillMsg.TAB_COMMANDS, solutionTab, !lines.isEmpty());
  }

  private void showIncident(Drill drill) {
    Incident real = IncidentParser.of(drill).orElse(null);
    incident.getChildren().clear();
    if (real != null) {
      real.story()
          .forEach(
              each -> addParagraph(i18n.text(each.heading()), each.words().in(i18n.language())));
      addParagraph(i18n.text(real.origin()), real.source().title() + "\n" + real.source().url());
    }
    setTab(INCIDENT, IncidentMsg.TAB, incidentTab, real != null);
  }

  private void addParagraph(String heading, String text) {
    incident.getChildren().add(new VBox(Labels.of(heading, "drill-state"), Labels.of(text)));
  }

  private void setTab(String id, MessageKey name, Node content, boolean isWanted) {
    boolean isShown = details.entries().stream().anyMatch(entry -> entry.id().equals(id));
    if (isWanted && !isShown) {
      details.add(id, i18n.bind(name), content);

    } else if (!isWanted && isShown) {
      details.remove(id);
    }
  }

  private void showTools() {
    if (drills.isRunning()) {
      again.show(i18n, DrillMsg.AGAIN, DrillMsg.START_RUNNING, false);
      other.show(i18n, DrillMsg.OTHER, DrillMsg.START_RUNNING, false);
      next.show(i18n, DrillMsg.NEXT, DrillMsg.START_RUNNING, false);
      return;
    }
    again.show(i18n, DrillMsg.AGAIN, DrillMsg.AGAIN_MEANS, true);
    boolean drawn = shown != null && shown.drill().isDrawn();
    Labels.setShown(other, !wasOnCall());
    other.show(
        i18n, DrillMsg.OTHER, drawn ? DrillMsg.OTHER_MEANS : DrillMsg.OTHER_NOT_DRAWN, drawn);
    if (wasOnCall()) {
      next.show(i18n, OnCallMsg.NEXT, OnCallMsg.MEANS, true);
      return;
    }
    Optional<String> name = drills.next().map(drill -> drill.title().in(i18n.language()));
    next.show(
        i18n.text(DrillMsg.NEXT), name.orElse(i18n.text(DrillMsg.NEXT_NONE)), name.isPresent());
  }

  private boolean wasOnCall() {
    return shown != null && OnCall.hasDrawn(shown.drill());
  }

  private void repeat(boolean sameSeed) {
    Debrief debrief = Objects.requireNonNull(shown);
    // An earlier recording may hold a drill with rules that have been corrected since.
    Drill drill =
        earlier == null
            ? debrief.drill()
            : Achievements.of(drills).presentVersionOf(debrief.drill());
    if (sameSeed) {
      drills.start(drill, debrief.score().seed());
    } else {
      drills.start(drill);
    }
  }

  private void startNext() {
    if (wasOnCall()) {
      OnCall.of(Objects.requireNonNull(shown).drill()).startSuitable(drills);
    } else {
      drills.next().ifPresent(drill -> drills.start(drill));
    }
  }

  private Node createLessonView(Lesson lesson, Drill drill) {
    boolean isRule = lesson.kind() == Lesson.Kind.RULE;
    Label label = Labels.of(i18n.text(lesson.words().apply(i18n.language())));
    VBox card = new VBox(Labels.of(i18n.text(lesson.heading()), "lesson-heading"), label);
    if (isRule) {
      label.setId("debrief-rule");
      if (!drill.rule().section().isEmpty()) {
        card.getChildren().add(Labels.of(drill.rule().section(), "muted"));
      }
    }
    card.getStyleClass().addAll("lesson", lesson.kind().name().toLowerCase(Locale.ROOT));
    card.setMinWidth(0);
    card.setPrefWidth(isRule ? 480 : 240);
    HBox.setHgrow(card, Priority.ALWAYS);
    return card;
  }

  private void showTimes(DrillScore sum, Drill drill) {
    times
        .getChildren()
        .setAll(
            OriginalTimes.withComparison(drill, sum.times()).stream()
                .map(each -> Labels.of(i18n.text(each)))
                .toList());
    if (sum.missing() > 0) {
      times
          .getChildren()
          .add(Labels.of(i18n.text(DrillMsg.DEBRIEF_MISSING, sum.missing()), "drill-wrong"));
    }
  }

  private Node createEffectView(Debrief.Effect effect) {
    VBox box = Boxes.column("drill-task");
    Text rating = effect.rating();
    box.getChildren()
        .add(
            Labels.of(
                i18n.text(
                    rating == null
                        ? effect.words()
                        : Text.of(DrillMsg.EFFECT, effect.words(), rating))));
    for (var each : effect.consequences()) {
      box.getChildren().add(Labels.of("→ " + i18n.text(each), "muted"));
    }
    return box;
  }
}
