package io.lifeboat.console.ui.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.console.application.policy.Draft;
import io.lifeboat.console.application.policy.DraftFault;
import io.lifeboat.console.ui.control.Gutter;
import io.lifeboat.console.ui.control.Keystrokes;
import io.lifeboat.console.ui.control.Tooltips;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import org.fxmisc.flowless.VirtualizedScrollPane;
import org.fxmisc.richtext.CodeArea;

/** A code editor with line numbers, syntax highlighting and error marks. */
final class CodeView extends BorderPane {

  private final CodeArea area = new AccessibleCodeArea();
  private final Function<DraftFault, String> words;
  private final Consumer<String> onType;
  private Map<Integer, List<DraftFault>> faults = new TreeMap<>();
  private Draft draft;
  private Runnable onSave = () -> {};
  private boolean replacing;

  /**
   * A view of this text.
   *
   * @param words describes an error
   * @param onType receives the edited text
   */
  CodeView(Draft first, Function<DraftFault, String> words, Consumer<String> onType) {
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
    faults = new TreeMap<>();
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

  /** Replaces the error marks. */
  void setErrorMarks(List<DraftFault> found) {
    Map<Integer, List<DraftFault>> next = new TreeMap<>();
    for (DraftFault fault : found) {
      if (fault.line() > 0) {
        next.computeIfAbsent(fault.line(), line -> new ArrayList<>()).add(fault);
      }
    }
    if (next.equals(faults)) {
      return;
    }
    TreeSet<Integer> touched = new TreeSet<>(faults.keySet());
    touched.addAll(next.keySet());
    faults = next;
    updateHighlighting();
    for (int line : touched) {
      if (line <= area.getParagraphs().size()) {
        area.recreateParagraphGraphic(line - 1);
      }
    }
  }

  /** Focuses the editor and moves the caret to a line, counted from 1. */
  void goToLine(int line) {
    int paragraph = Math.clamp(line - 1L, 0, area.getParagraphs().size() - 1);
    area.moveTo(paragraph, 0);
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
      area.setStyleSpans(0, CodeStyles.of(draft, faults.keySet()));
    }
  }

  private Node gutter(int paragraph) {
    List<DraftFault> here = faults.getOrDefault(paragraph + 1, List.of());
    Gutter gutter = new Gutter(paragraph + 1, !here.isEmpty(), "fault-in-");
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
