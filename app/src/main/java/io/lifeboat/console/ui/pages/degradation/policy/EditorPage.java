package io.lifeboat.console.ui.pages.degradation.policy;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.console.application.policy.ActivationController;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.policy.Draft;
import io.lifeboat.console.application.policy.DraftFault;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.policy.PolicyEditor;
import io.lifeboat.console.application.policy.PolicyEditor.CheckState;
import io.lifeboat.console.application.policy.PolicyFileController;
import io.lifeboat.console.application.policy.PolicyFiles;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Gutter;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;
import org.jspecify.annotations.Nullable;

/** The editor with its toolbar and validation results. */
final class EditorPage extends BorderPane {

  private final PolicyEditor editor;
  private final PolicyFileController files;
  private final ActivationController activation;
  private final I18n i18n;
  private final FilePicker picker;
  private final CodeView code;
  private final Map<PolicyLanguage, ToggleButton> languages = new EnumMap<>(PolicyLanguage.class);
  private final MenuButton examples = new MenuButton();
  private final ActionButton open = new ActionButton("policy-open", this::open);
  private final ActionButton save = new ActionButton("policy-save", this::save);
  private final ActionButton saveAs = new ActionButton("policy-save-as", this::saveAs);
  private final ActionButton activate = new ActionButton("policy-activate", this::activate);
  private final Label name = Labels.plain("policy-name");
  private final Label state = Labels.plain("policy-state");
  private final PolicyProblemList problems;
  private final Confirmation confirmation;
  private final Label refusalWords = Labels.wrapping();
  private final VBox refusal;
  private @Nullable Draft askedAbout;

  EditorPage(PolicyController policies, I18n i18n, FilePicker picker) {
    this.editor = policies.editor();
    this.files = policies.files();
    this.activation = policies.activation();
    this.i18n = i18n;
    this.picker = picker;
    code = new CodeView(editor.draft(), problem -> i18n.text(problem.text()), editor::onTextEdited);
    code.setOnSave(this::save);
    problems = new PolicyProblemList(i18n, code::goTo);
    confirmation = new Confirmation("policy-ask", i18n);
    confirmation.setId("policy-ask");
    confirmation.addAnswer(
        Buttons.of("policy-ask-save", i18n.bind(PolicyMsg.ASK_SAVE), this::save));
    confirmation.setOnCancel(editor::keepCurrent);
    Button close =
        Buttons.of(
            "policy-refusal-close", i18n.bind(PolicyMsg.CLOSE_MESSAGE), files::clear, "small");
    refusalWords.setId("policy-refusal-words");
    refusal = Boxes.column("policy-bar", refusalWords, close);
    refusal.setId("policy-refusal");
    Labels.setShown(refusal, false);
    name.setId("policy-name");
    state.setId("policy-state");
    state.setWrapText(true);
    VBox top = Boxes.column("policy-tools", createToolbar(), confirmation, refusal);
    VBox bottom = Boxes.column("policy-judgement", state, problems);
    setTop(top);
    setCenter(code);
    setBottom(bottom);
    editor.setOnReplaced(code::replace);
    code.area().accessibleTextProperty().bind(i18n.bind(PolicyMsg.CODE));
    code.area().accessibleHelpProperty().bind(i18n.bind(PolicyMsg.CODE_HELP));
  }

  private FlowPane createToolbar() {
    SegmentedButton language = new SegmentedButton();
    language.getStyleClass().add("pages");
    language.accessibleTextProperty().bind(i18n.bind(PolicyMsg.LANGUAGE));
    for (PolicyLanguage each : PolicyLanguage.values()) {
      ToggleButton button = new ToggleButton(PolicyFiles.nameOf(each));
      button.setId("policy-language-" + kebabCase(each));
      button.setOnAction(e -> {
        editor.setLanguage(each);
        show();
      });
      languages.put(each, button);
      language.getButtons().add(button);
    }
    Buttons.withText(examples, "policy-examples", i18n.bind(PolicyMsg.EXAMPLES));
    for (PolicyLanguage each : PolicyLanguage.values()) {
      for (String shipped : BuiltInPolicies.NAMES) {
        String id = "example-" + shipped + "-" + kebabCase(each);
        Runnable show = () -> editor.open(Draft.builtIn(shipped, each), null);
        examples.getItems().add(Buttons.menuItem(id, shipped + each.suffix(), show));
      }
      examples.getItems().add(new SeparatorMenuItem());
    }
    for (PolicyLanguage each : PolicyLanguage.values()) {
      String id = "example-empty-" + kebabCase(each);
      Runnable show = () -> editor.open(Draft.empty(each), null);
      examples
          .getItems()
          .add(
              Buttons.menuItem(
                  id, i18n.bind(PolicyMsg.EMPTY_POLICY, PolicyFiles.nameOf(each)), show));
    }
    FlowPane tools = new FlowPane(6, 6, language, examples, open, save, saveAs);
    if (activation.isPossible()) {
      tools.getChildren().add(activate);
    }
    tools.getChildren().add(name);
    tools.setRowValignment(VPos.CENTER);
    return tools;
  }

  // Actions

  private void open() {
    List<String> suffixes = Stream.of(PolicyLanguage.values()).map(PolicyLanguage::suffix).toList();
    picker
        .open(getScene().getWindow(), i18n.text(PolicyMsg.FILES_NAME), suffixes)
        .ifPresent(files::open);
  }

  private void save() {
    Path file = editor.file();
    if (file == null) {
      saveAs();
    } else {
      files.save(file);
    }
  }

  private void saveAs() {
    Draft draft = editor.draft();
    Optional<Path> chosen =
        picker.save(
            getScene().getWindow(),
            i18n.text(PolicyMsg.FILES_NAME),
            draft.language().suffix(),
            draft.fileName());
    chosen.ifPresent(files::save);
  }

  private void activate() {
    activation.open(editor.draft());
  }

  /** The current font size in pixels. */
  double fontSize() {
    return state.getFont().getSize();
  }

  void focusText() {
    code.area().requestFocus();
  }

  // Display

  void show() {
    Draft draft = editor.draft();
    languages.forEach((each, button) -> button.setSelected(each == draft.language()));
    name.setText(
        editor.isChanged()
            ? i18n.text(PolicyMsg.NAME_CHANGED, draft.fileName())
            : draft.fileName());
    open.show(i18n, PolicyMsg.OPEN, PolicyMsg.OPEN_LINE, true);
    showSave(draft);
    saveAs.show(i18n, PolicyMsg.SAVE_AS, PolicyMsg.SAVE_AS_LINE, true);
    showActivate();
    showBars(draft);
    state.setText(statusText());
    Labels.setTroubled(
        state, editor.state() == CheckState.FAULTY || editor.state() == CheckState.NOT_KNOWN);
    code.setMarks(editor.problems());
    problems.show(editor.problems(), editor.state() == CheckState.WAITING);
  }

  private void showSave(Draft draft) {
    Path file = editor.file();
    boolean possible = editor.isChanged() || file == null;
    save.show(
        i18n.text(PolicyMsg.SAVE),
        possible
            ? i18n.text(PolicyMsg.SAVE_LINE, file == null ? draft.fileName() : file.toString())
            : i18n.text(PolicyMsg.SAVE_NOTHING),
        possible);
  }

  private void showActivate() {
    PolicyMsg line =
        switch (editor.state()) {
          case VALID -> PolicyMsg.ACTIVATE_LINE;
          case FAULTY -> PolicyMsg.ACTIVATE_FAULTY;
          case WAITING, PYTHON_STARTS, NOT_KNOWN -> PolicyMsg.ACTIVATE_WAITING;
        };
    activate.show(i18n, PolicyMsg.ACTIVATE, line, editor.state() == CheckState.VALID);
  }

  private void showBars(Draft draft) {
    Draft pending = editor.pending();
    if (pending == null) {
      confirmation.close();
    } else if (!pending.equals(askedAbout)) {
      Text question = Text.of(PolicyMsg.ASK_DISCARD, draft.fileName(), pending.fileName());
      confirmation.ask(question, PolicyMsg.DISCARD, editor::discard);
    }
    askedAbout = pending;
    Labels.showOrHide(refusalWords, i18n, files.refusal());
    Labels.setShown(refusal, refusalWords.isVisible());
  }

  private String statusText() {
    return switch (editor.state()) {
      case WAITING -> i18n.text(PolicyMsg.STATE_WAITING);
      case PYTHON_STARTS -> i18n.text(PolicyMsg.STATE_PYTHON);
      case VALID ->
          editor.problems().isEmpty()
              ? "✓ " + i18n.text(PolicyMsg.STATE_SOUND)
              : Gutter.Mark.WARNING.sign()
                  + " "
                  + i18n.text(PolicyMsg.STATE_WARNINGS, editor.problems().size());
      case FAULTY -> "✕ " + i18n.text(PolicyMsg.STATE_FAULTY, editor.faults().size());
      case NOT_KNOWN -> {
        DraftFault first = editor.faults().getFirst();
        yield "? " + i18n.text(PolicyMsg.STATE_NOT_KNOWN, first.message());
      }
    };
  }
}
