package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.console.application.policy.Draft;
import io.lifeboat.console.application.policy.DraftProblem;
import io.lifeboat.console.ui.kit.control.Gutter;
import io.lifeboat.console.ui.kit.control.Gutter.Mark;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Tooltips;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import org.fxmisc.flowless.VirtualizedScrollPane;
import org.fxmisc.richtext.CodeArea;

/** A code editor with line numbers, syntax highlighting and marks for errors and warnings. */
final class CodeView extends BorderPane {

  private final CodeArea area = new AccessibleCodeArea();
  private final Function<DraftProblem, String> words;
  private final Consumer<String> onType;
  private Map<Integer, List<DraftProblem>> problems = new TreeMap<>();
  private Draft draft;
  private Runnable onSave = () -> {};
  private boolean replacing;

  /**
   * A view of this text.
   *
   * @param words describes a problem
   * @param onType receives the edited text
   */
  CodeView(Draft first, Function<DraftProblem, String> words, Consumer<String> onType) {
    this.words = words;
    this.onType = onType;
    this.draft = first;
    area.setId("policy-code");
    area.getStyleClass().add("policy-code");
    area.setParagraphGraphicFactory(this::gutter);
    area.setAutoScrollOnDragDesired(true);
    area.textProperty().addListener((o, was, is) -> onTextChanged(is));
    area.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    setCenter(new VirtualizedScrollPane<>(area));
    getStyleClass().add("policy-code-box");
    setMinHeight(0);
    replace(first);
  }

  void setOnSave(Runnable listener) {
    onSave = listener;
  }

  CodeArea area() {
    return area;
  }

  /** Replaces the text and clears the undo history. */
  void replace(Draft next) {
    draft = next;
    problems = new TreeMap<>();
    if (!area.getText().equals(next.text())) {
      replacing = true;
      area.replaceText(next.text());
      replacing = false;
      area.getUndoManager().forgetHistory();
      area.moveTo(0);
      area.requestFollowCaret();
    }
    updateHighlighting();
    area.setParagraphGraphicFactory(this::gutter);
  }

  /** Replaces the marks. */
  void setMarks(List<DraftProblem> found) {
    Map<Integer, List<DraftProblem>> next = new TreeMap<>();
    for (DraftProblem problem : found) {
      if (problem.line() > 0) {
        next.computeIfAbsent(problem.line(), line -> new ArrayList<>()).add(problem);
      }
    }
    if (next.equals(problems)) {
      return;
    }
    TreeSet<Integer> touched = new TreeSet<>(problems.keySet());
    touched.addAll(next.keySet());
    problems = next;
    updateHighlighting();
    for (int line : touched) {
      if (line <= area.getParagraphs().size()) {
        area.recreateParagraphGraphic(line - 1);
      }
    }
  }

  /** Focuses the editor and moves the caret to a problem. The text may have changed since. */
  void goTo(DraftProblem problem) {
    int paragraph = Math.clamp(problem.line() - 1L, 0, area.getParagraphs().size() - 1);
    String line = area.getText(paragraph);
    int before = Math.clamp(problem.column() - 1L, 0, line.codePointCount(0, line.length()));
    area.moveTo(paragraph, line.offsetByCodePoints(0, before));
    area.requestFollowCaret();
    area.requestFocus();
  }

  private void onTextChanged(String text) {
    draft = draft.withText(text);
    updateHighlighting();
    if (!replacing) {
      onType.accept(text);
    }
  }

  private void updateHighlighting() {
    if (!draft.text().isEmpty()) {
      Set<Integer> faulty =
          problems.keySet().stream()
              .filter(line -> mark(line) == Mark.ERROR)
              .collect(Collectors.toSet());
      area.setStyleSpans(0, CodeStyles.of(draft, faulty));
    }
  }

  private Mark mark(int line) {
    List<DraftProblem> here = problems.get(line);
    if (here == null) {
      return Mark.NONE;
    }
    return here.stream().allMatch(DraftProblem::isWarning) ? Mark.WARNING : Mark.ERROR;
  }

  private Node gutter(int paragraph) {
    List<DraftProblem> here = problems.getOrDefault(paragraph + 1, List.of());
    Mark mark = mark(paragraph + 1);
    Gutter gutter =
        new Gutter(paragraph + 1, mark, mark == Mark.ERROR ? "fault-in-" : "warning-in-");
    if (!here.isEmpty()) {
      Tooltip.install(gutter, Tooltips.of(String.join("\n", here.stream().map(words).toList())));
    }
    return gutter;
  }

  /** Tab inserts spaces, Enter keeps the indentation, and Ctrl+S saves. */
  private void onKeyPressed(KeyEvent e) {
    if (Keystrokes.isShortcut(e, KeyCode.S)) {
      onSave.run();
      e.consume();
      return;
    }
    if (!Keystrokes.isPlain(e) || e.isShiftDown()) {
      return;
    }
    if (e.getCode() == KeyCode.TAB) {
      area.replaceSelection(draft.language() == PolicyLanguage.PYTHON ? "    " : "  ");
      e.consume();
    } else if (e.getCode() == KeyCode.ENTER) {
      String line = area.getText(area.getCurrentParagraph());
      int column = Math.min(area.getCaretColumn(), line.length());
      int indent = 0;
      while (indent < column && line.charAt(indent) == ' ') {
        indent++;
      }
      area.replaceSelection("\n" + " ".repeat(indent));
      area.requestFollowCaret();
      e.consume();
    }
  }
}
