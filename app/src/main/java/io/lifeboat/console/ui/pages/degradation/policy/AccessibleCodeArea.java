package io.lifeboat.console.ui.pages.degradation.policy;

import java.util.function.IntUnaryOperator;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.model.TwoDimensional.Bias;
import org.jspecify.annotations.Nullable;

/** Exposes text, caret and lines to assistive technology, which RichTextFX does not do. */
final class AccessibleCodeArea extends CodeArea {
  AccessibleCodeArea() {
    setAccessibleRole(AccessibleRole.TEXT_AREA);
    textProperty().addListener(o -> notifyAccessibleAttributeChanged(AccessibleAttribute.TEXT));
    selectionProperty()
        .addListener(o -> {
          notifyAccessibleAttributeChanged(AccessibleAttribute.SELECTION_START);
          notifyAccessibleAttributeChanged(AccessibleAttribute.SELECTION_END);
        });
    caretPositionProperty()
        .addListener(o -> notifyAccessibleAttributeChanged(AccessibleAttribute.CARET_OFFSET));
  }

  @Override
  public @Nullable Object queryAccessibleAttribute(
      AccessibleAttribute attribute, Object... parameters) {
    return switch (attribute) {
      case TEXT -> getText();
      case EDITABLE -> isEditable();
      case CARET_OFFSET -> getCaretPosition();
      case SELECTION_START -> getSelection().getStart();
      case SELECTION_END -> getSelection().getEnd();
      case LINE_FOR_OFFSET -> lineAt((Integer) parameters[0]);
      case LINE_START -> offsetIn((Integer) parameters[0], _ -> 0);
      case LINE_END -> offsetIn((Integer) parameters[0], this::getParagraphLength);
      default -> super.queryAccessibleAttribute(attribute, parameters);
    };
  }

  private @Nullable Integer lineAt(int offset) {
    return offset < 0 || offset > getLength()
        ? null
        : offsetToPosition(offset, Bias.Forward).getMajor();
  }

  /** Screen readers count the lines by asking until they get null. */
  private @Nullable Integer offsetIn(int line, IntUnaryOperator column) {
    return line < 0 || line >= getParagraphs().size()
        ? null
        : getAbsolutePosition(line, column.applyAsInt(line));
  }
}
