package io.lifeboat.console.ui.kit.control;

import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/** The number of a line in an editor, with a mark if the line has an error or a warning. */
public final class Gutter extends HBox {
  private static final PseudoClass FAULTY = PseudoClass.getPseudoClass("faulty");
  private static final PseudoClass WARNED = PseudoClass.getPseudoClass("warned");

  /** The worst problem of a line. */
  public enum Mark {
    NONE(""),
    WARNING("▲"),
    ERROR("✕");

    private final String sign;

    Mark(String sign) {
      this.sign = sign;
    }

    public String sign() {
      return sign;
    }
  }

  /**
   * @param faultId followed by the line, the id of a gutter with a mark
   */
  public Gutter(int line, boolean isFaulty, String faultId) {
    this(line, isFaulty ? Mark.ERROR : Mark.NONE, faultId);
  }

  /**
   * @param markId followed by the line, the id of a gutter with a mark
   */
  public Gutter(int line, Mark mark, String markId) {
    Label number = Labels.line(String.valueOf(line), "gutter-number");
    number.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(Labels.line(mark.sign(), "gutter-mark"), number);
    getStyleClass().add("gutter");
    pseudoClassStateChanged(FAULTY, mark == Mark.ERROR);
    pseudoClassStateChanged(WARNED, mark == Mark.WARNING);
    setId(mark == Mark.NONE ? null : markId + line);
  }
}
