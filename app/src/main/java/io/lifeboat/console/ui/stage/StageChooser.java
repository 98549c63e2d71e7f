package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.TalkDocument;
import io.lifeboat.console.application.training.authoring.TalkLibrary;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.DemoFiles;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Asks what to put on the stage: the user's cluster, a demonstration, an incident or a file. */
public final class StageChooser extends StackPane {
  private final I18n i18n;
  private final Consumer<Demo> demonstrate;
  private final CheckBox auto = new CheckBox();
  private final Label problem = Labels.wrapping();
  private final List<Button> first = new ArrayList<>();

  /**
   * A talk that can go on.
   *
   * @param demo the demonstration from where it was left
   */
  public record Resume(Demo demo, Runnable action) {}

  /** What the chooser does with a speaker's own talks. */
  public interface OwnTalks {
    List<TalkDocument> documents();

    /** Starts to record on the free stage. */
    void record();

    /** Edits a copy of this demonstration. */
    void copy(Demo shipped);

    void edit(Path file);
  }

  /**
   * Creates the chooser.
   *
   * @param freeStage null over a talk, where cancelling leaves the stage
   */
  public StageChooser(
      I18n i18n,
      FilePicker files,
      @Nullable OwnTalks own,
      @Nullable Runnable freeStage,
      @Nullable Resume resume,
      Consumer<Demo> demonstrate,
      Runnable cancel) {
    this.i18n = i18n;
    this.demonstrate = demonstrate;
    setId("stage-chooser");
    getStyleClass().add("overlay");
    VBox left = new VBox(12);
    if (resume != null) {
      left.getChildren().add(resumeColumn(resume, freeStage == null));
    }
    if (freeStage != null) {
      first.add(
          choice(
              "present-free",
              i18n.text(PresentMsg.FREE_STAGE),
              i18n.text(PresentMsg.FREE_STAGE_MEANS),
              freeStage));
      VBox cluster = column(PresentMsg.OWN_CLUSTER, List.of(first.getLast()));
      if (own != null) {
        cluster
            .getChildren()
            .add(
                choice(
                    "present-record",
                    i18n.text(TalkMsg.RECORD),
                    i18n.text(PresentMsg.FREE_STAGE_MEANS),
                    () -> {
                      freeStage.run();
                      own.record();
                    }));
      }
      left.getChildren().add(cluster);
    }
    VBox demos =
        column(
            PresentMsg.DEMONSTRATIONS,
            BuiltInDemos.all().stream().map(demo -> shippedRow(demo, own)).toList());
    demos
        .getChildren()
        .add(choice("present-file", i18n.text(PresentMsg.OPEN_FILE), "", () -> openFile(files)));
    VBox incidents =
        column(
            PresentMsg.INCIDENTS,
            BuiltInIncidents.all().stream().map(each -> choice(each.demo())).toList());
    left.getChildren().add(demos);
    VBox right = new VBox(12, incidents);
    List<Node> talks =
        own == null ? List.of() : own.documents().stream().map(talk -> ownRow(talk, own)).toList();
    if (!talks.isEmpty()) {
      right.getChildren().addFirst(column(TalkMsg.OWN_TALKS, talks));
    }
    HBox columns = new HBox(20, left, right);
    columns.getChildren().forEach(column -> HBox.setHgrow(column, Priority.ALWAYS));
    auto.setId("present-auto");
    auto.setText(i18n.text(PresentMsg.AUTO));
    Boxes.stretched(auto);
    Button close =
        Buttons.of(
            "present-cancel",
            i18n.bind(freeStage == null ? PresentMsg.LEAVE_STAGE : UiMsg.NEW_CLUSTER_CANCEL),
            cancel);
    HBox last = Boxes.centredRow(0, auto, close);
    problem.setId("present-problem");
    Labels.setShown(problem, false);
    Label note = Labels.of(i18n.text(PresentMsg.CHOOSER_NOTE), "muted");
    ScrollPane scroll = LiveScrollPane.fitted(columns);
    VBox box =
        new VBox(
            10,
            Labels.of(i18n.text(PresentMsg.CHOOSER_TITLE), "overlay-title"),
            scroll,
            note,
            problem,
            last);
    box.getStyleClass().add("overlay-box");
    box.setMaxHeight(USE_PREF_SIZE);
    box.setMinHeight(0);
    getChildren().add(box);
  }

  public void focus() {
    applyCss();
    first.getFirst().requestFocus();
  }

  private VBox resumeColumn(Resume resume, boolean takesClicker) {
    Demo demo = resume.demo;
    Button button =
        choice(
            "present-resume",
            demo.title().in(i18n.language()),
            i18n.text(PresentMsg.RESUME_PART, demo.start().part()),
            resume.action);
    first.add(button);
    if (takesClicker) {
      addEventFilter(
          KeyEvent.KEY_PRESSED,
          key -> {
            if (key.getCode() == KeyCode.PAGE_DOWN) {
              key.consume();
              resume.action.run();
            }
          });
    }
    FlowPane chapters = new FlowPane(6, 3);
    demo.chapters()
        .forEach((number, chapter) -> {
          Button jump =
              Buttons.of("present-chapter-" + number, () -> demonstrate.accept(demo.from(number)));
          jump.setText(chapter.title().in(i18n.language()));
          jump.setMnemonicParsing(false);
          chapters.getChildren().add(jump);
        });
    VBox column = column(PresentMsg.RESUME, List.of(button));
    column.getChildren().add(chapters);
    return column;
  }

  private Node shippedRow(Demo demo, @Nullable OwnTalks own) {
    return own == null
        ? choice(demo)
        : row(choice(demo), TalkMsg.COPY, TalkMsg.COPY_MEANS, () -> own.copy(demo));
  }

  /** A talk with a mistake opens in the editor, which says what it is. */
  private Node ownRow(TalkDocument talk, OwnTalks own) {
    String name = TalkLibrary.nameOf(talk.file());
    Runnable edit = () -> own.edit(talk.file());
    Button choice =
        talk.demo()
            .filter(_ -> talk.problem().isEmpty())
            .map(demo ->
                choice(
                    "present-own-" + name,
                    demo.title().in(i18n.language()),
                    i18n.text(PresentMsg.MINUTES, demo.minutes()),
                    () -> DemoFiles.open(talk.file(), this::start, this::showProblem)))
            .orElseGet(
                () -> choice("present-own-" + name, name, i18n.text(TalkMsg.HAS_MISTAKE), edit));
    choice.setTooltip(new Tooltip(talk.file().toString()));
    return row(choice, TalkMsg.EDIT, TalkMsg.EDIT_MEANS, edit);
  }

  private Node row(Button choice, TalkMsg verb, TalkMsg meaning, Runnable action) {
    Button second = Buttons.of(choice.getId() + "-" + verb.key(), i18n.bind(verb), action, "flat");
    second.setAccessibleText(i18n.text(meaning, choice.getText()));
    return Boxes.centredRow(3, Boxes.stretched(choice), Boxes.uncut(second));
  }

  private VBox column(MessageKey heading, List<? extends Node> choices) {
    VBox column = new VBox(3, Labels.of(i18n.text(heading), "panel-heading"));
    column.getChildren().addAll(choices);
    return column;
  }

  private Button choice(Demo demo) {
    return choice(
        "present-" + demo.id(),
        demo.title().in(i18n.language()),
        i18n.text(PresentMsg.MINUTES, demo.minutes()),
        () -> start(demo));
  }

  private static Button choice(String id, String name, String detail, Runnable action) {
    Button button = Buttons.of(id, action, "stage-choice");
    button.setText(name);
    button.setGraphic(Labels.of(detail, "stage-length"));
    button.setAccessibleHelp(detail);
    button.setMaxWidth(Double.MAX_VALUE);
    return button;
  }

  private void start(Demo demo) {
    demonstrate.accept(demo.withAuto(auto.isSelected()));
  }

  private void openFile(FilePicker files) {
    List<String> suffixes = List.of(".json", FilePicker.ANY_SUFFIX);
    files
        .open(getScene().getWindow(), i18n.text(PresentMsg.DEMONSTRATIONS), suffixes)
        .ifPresent(file -> DemoFiles.open(file, this::start, this::showProblem));
  }

  private void showProblem(Text text) {
    Labels.showOrHide(problem, i18n, text);
  }
}
