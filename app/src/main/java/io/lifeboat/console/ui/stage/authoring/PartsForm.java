package io.lifeboat.console.ui.stage.authoring;

import com.google.common.base.CharMatcher;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.TalkDocument;
import io.lifeboat.console.application.training.authoring.TalkEdit;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.StageSlide;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.animation.PauseTransition;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/** Edits the words and the order of a talk's parts. */
final class PartsForm extends VBox {
  private static final Duration TYPING = Duration.millis(700);

  private final I18n i18n;
  private final TalkDocument document;
  private final Consumer<Supplier<Optional<Text>>> saver;
  private final PartList parts;
  private final TextField title = new TextField();
  private final TextArea caption = new TextArea();
  private final TextArea notes = new TextArea();
  private final TextArea slide = new TextArea();
  private final VBox slideField;
  private final Button up;
  private final Button down;
  private final Button delete;
  private final Button undo;
  private final PauseTransition typing = new PauseTransition(TYPING);

  /** What was typed and is not saved yet, by its field. */
  private final Map<TextInputControl, Consumer<TalkEdit>> typed = new LinkedHashMap<>();

  private boolean isShowing;

  /**
   * @param saver runs a change of the document, and shows why it was refused
   */
  PartsForm(
      I18n i18n,
      FilePicker files,
      TalkDocument document,
      Consumer<Supplier<Optional<Text>>> saver) {
    this.i18n = i18n;
    this.document = document;
    this.saver = saver;
    getStyleClass().add("talk-column");
    parts = new PartList(i18n);
    parts.getSelectionModel().selectedIndexProperty().subscribe(this::onSelected);
    typing.setOnFinished(_ -> saveTyped());
    up = button("up", TalkMsg.UP, () -> move(-1));
    down = button("down", TalkMsg.DOWN, () -> move(1));
    delete =
        button(
            "delete",
            TalkMsg.DELETE,
            () -> change(parts.number(), talk -> talk.delete(parts.number())));
    undo = button("undo", TalkMsg.UNDO, () -> save(parts.number(), document::undo));
    slideField =
        field(
            "slide",
            Text.of(TalkMsg.SLIDE_WORDS, StageSlide.MAX_LINES),
            slide,
            (talk, number, words) -> talk.setSlideWords(number, words, i18n.language()));
    VBox words =
        Boxes.column(
            "talk-column",
            field(
                "title",
                Text.of(TalkMsg.TITLE),
                title,
                (talk, _, text) -> talk.setTitle(text, i18n.language())),
            field(
                "caption",
                Text.of(TalkMsg.CAPTION),
                caption,
                (talk, number, text) -> talk.setCaption(number, text, i18n.language())),
            slideField,
            field(
                "notes",
                Text.of(TalkMsg.NOTES),
                notes,
                (talk, number, text) -> talk.setNotes(number, text, i18n.language())));
    GridPane middle = Boxes.grid("talk-middle", 2);
    middle.addRow(0, parts, words);
    middle.setMinHeight(0);
    GridPane.setVgrow(parts, Priority.ALWAYS);
    setVgrow(middle, Priority.ALWAYS);
    setMinHeight(0);
    getChildren()
        .addAll(
            middle,
            Boxes.flow(
                "talk-buttons",
                up,
                down,
                delete,
                undo,
                Labels.line(i18n.text(TalkMsg.ADD), "muted"),
                button("question", TalkMsg.ADD_QUESTION, this::addQuestion),
                button("add-slide", TalkMsg.ADD_SLIDE, this::addSlide),
                button("add-picture", TalkMsg.ADD_PICTURE, () -> addPicture(files)),
                appendMenu()));
  }

  private interface Typed {
    void apply(TalkEdit talk, int number, String words);
  }

  private VBox field(String name, Text label, TextInputControl control, Typed edit) {
    control.setId("talk-" + name);
    control.setAccessibleText(i18n.text(label));
    control
        .textProperty()
        .subscribe((_, words) -> {
          int number = parts.number();
          if (!isShowing) {
            typed.put(control, talk -> edit.apply(talk, number, words));
            typing.playFromStart();
          }
        });
    VBox field = new VBox(2, Labels.line(i18n.text(label), "muted"), control);
    if (control instanceof TextArea area) {
      area.setWrapText(true);
      area.setPrefRowCount(2);
      area.addEventFilter(KeyEvent.KEY_PRESSED, key -> leaveOnTab(area, key));
      setVgrow(area, Priority.ALWAYS);
      setVgrow(field, Priority.ALWAYS);
    }
    return field;
  }

  private static void leaveOnTab(TextArea area, KeyEvent key) {
    if (key.getCode() == KeyCode.TAB) {
      key.consume();
      area.requestFocusTraversal(
          key.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
    }
  }

  private Button button(String name, TalkMsg label, Runnable action) {
    return Buttons.of("talk-" + name, i18n.bind(label), action);
  }

  private MenuButton appendMenu() {
    MenuButton menu = Buttons.withText(new MenuButton(), "talk-append", i18n.bind(TalkMsg.APPEND));
    for (Demo demo : BuiltInDemos.all()) {
      menu.getItems()
          .add(
              Buttons.menuItem(
                  "talk-append-" + demo.id(),
                  demo.title().in(i18n.language()),
                  () -> save(parts.getItems().size() + 1, () -> document.append(demo.id()))));
    }
    return menu;
  }

  PartList parts() {
    return parts;
  }

  /** Shows the document with this part selected. A field that is being typed in stays as it is. */
  void show(int number) {
    isShowing = true;
    parts.show(document.demo().map(Demo::parts).orElse(List.of()), number);
    isShowing = false;
    showPart();
  }

  private void onSelected() {
    if (!isShowing) {
      saveTyped();
      typed.clear(); // What was refused belongs to the last part.
      showPart();
    }
  }

  private void showPart() {
    Demo.Part part = parts.getSelectionModel().getSelectedItem();
    if (part == null) {
      return;
    }
    Language language = i18n.language();
    isShowing = true;
    fill(title, document.demo().map(demo -> demo.title().in(language)).orElse(""));
    fill(caption, part.say().in(language));
    fill(notes, part.notes() == null ? "" : part.notes().in(language));
    fill(slide, part.slide() == null ? "" : String.join("\n", part.slide().words(language)));
    isShowing = false;
    Labels.setShown(slideField, part.slide() != null);
    up.setDisable(parts.number() == 1);
    down.setDisable(parts.number() == parts.getItems().size());
    delete.setDisable(parts.getItems().size() == 1);
    undo.setDisable(!document.canUndo());
  }

  /** Saving drops spaces and empty lines, which the speaker may just have typed. */
  private void fill(TextInputControl control, String words) {
    CharMatcher space = CharMatcher.whitespace();
    if (!typed.containsKey(control)
        && !space.removeFrom(control.getText()).equals(space.removeFrom(words))) {
      control.setText(words);
    }
  }

  /** Whether the last words that were typed are not saved. */
  boolean hasUnsavedWords() {
    return !typed.isEmpty();
  }

  /** A field that was emptied is about to be filled again, and waits for that. */
  void saveTyped() {
    typing.stop();
    if (caption.getText().isBlank()) {
      typed.remove(caption);
    }
    if (!typed.isEmpty()) {
      List<Consumer<TalkEdit>> edits = List.copyOf(typed.values());
      saver.accept(() -> {
        String known = document.text();
        Optional<Text> refusal = document.change(talk -> edits.forEach(edit -> edit.accept(talk)));
        // After a change made elsewhere, the parts may have other numbers.
        if (refusal.isEmpty() || !known.equals(document.text())) {
          typed.clear();
          show(parts.number());
        }
        return refusal;
      });
    }
  }

  private void change(int selected, Consumer<TalkEdit> edit) {
    save(selected, () -> document.change(edit));
  }

  private void save(int selected, Supplier<Optional<Text>> change) {
    saveTyped();
    saver.accept(() -> {
      Optional<Text> refusal = change.get();
      typed.clear();
      show(refusal.isEmpty() ? selected : parts.number());
      return refusal;
    });
  }

  private void move(int by) {
    int number = parts.number();
    change(number + by, talk -> talk.move(number, number + by));
  }

  private void addQuestion() {
    int number = parts.number();
    List<Object> actions = parts.getSelectionModel().getSelectedItem().actions();
    String words =
        actions.isEmpty()
            ? i18n.text(TalkMsg.QUESTION_PLAIN)
            : i18n.text(TalkMsg.QUESTION, actions.getLast());
    change(number, talk -> talk.addQuestion(number, words));
    select(caption);
  }

  private void addSlide() {
    int number = parts.number() + 1;
    change(number, talk -> talk.addSlide(number, i18n.text(TalkMsg.SLIDE_TITLE)));
    select(slide);
  }

  private void addPicture(FilePicker files) {
    int number = parts.number() + 1;
    files
        .open(
            getScene().getWindow(),
            i18n.text(TalkMsg.PICTURES),
            List.of(".png", ".jpg", ".jpeg", FilePicker.ANY_SUFFIX))
        .ifPresent(picture -> save(number, () -> document.addPicture(number, picture)));
    select(caption);
  }

  private static void select(TextInputControl control) {
    control.requestFocus();
    control.selectAll();
  }
}
