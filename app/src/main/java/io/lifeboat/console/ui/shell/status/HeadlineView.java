package io.lifeboat.console.ui.shell.status;

import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;

/** Shows the headline in the longest form that has room. Its height never changes. */
final class HeadlineView extends StackPane {
  private static final PseudoClass MEDIUM = PseudoClass.getPseudoClass("medium");
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.)(?= )|(?<=。)(?=.)");

  private final I18n i18n;
  private final Label sentence = Labels.plain("headline");
  private final Tooltip whole = Tooltips.wrapping(520);

  private List<String> forms = List.of("");

  HeadlineView(I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("headline-bar");
    setAlignment(Pos.CENTER_LEFT);
    sentence.setId("headline");
    sentence.setWrapText(true);
    sentence.setMinSize(0, 0);
    sentence.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
    sentence.setAccessibleRole(AccessibleRole.TEXT);
    sentence.setTooltip(whole);
    getChildren().add(sentence);
    layoutBoundsProperty().subscribe(this::fitText);
    // A sentence that arrives while the stage hides the bar is measured in another font.
    sentence.textTruncatedProperty().subscribe(() -> FxThread.later(this::fitText));
  }

  /** Stops at the first form that fits in any size, or else at the shortest in the smallest. */
  private void fitText() {
    for (String form : Stream.concat(forms.stream(), starts(forms.getLast())).toList()) {
      if (fits(form, false, false) || fits(form, true, false) || fits(form, true, true)) {
        return;
      }
    }
  }

  /** The text without its last sentence, then without the last two, and so on. */
  private static Stream<String> starts(String text) {
    return SENTENCE_END
        .matcher(text)
        .results()
        .map(end -> text.substring(0, end.start()))
        .toList()
        .reversed()
        .stream();
  }

  /** Shows the text in this size, and lets the label measure it. */
  private boolean fits(String text, boolean isMedium, boolean isLong) {
    sentence.setText(text);
    sentence.pseudoClassStateChanged(MEDIUM, isMedium);
    sentence.pseudoClassStateChanged(LONG, isLong);
    sentence.applyCss();
    return getWidth() <= 0 || sentence.prefHeight(getWidth()) <= getHeight();
  }

  void show(Headline headline) {
    List<String> next = headline.forms().stream().map(i18n::text).toList();
    if (!next.equals(forms)) {
      forms = next;
      whole.setText(forms.getFirst());
      fitText();
    }
  }
}
