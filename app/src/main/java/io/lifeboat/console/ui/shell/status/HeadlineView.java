package io.lifeboat.console.ui.shell.status;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/** Shows the headline. Its height never changes. */
final class HeadlineView extends HBox {
  private static final PseudoClass ABNORMAL = PseudoClass.getPseudoClass("abnormal");
  private static final long MICROS_PER_MS = 1_000;
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");

  /** The relative font size of a short sentence, as in the style sheet. */
  private static final double FULL_SIZE = 1.35;

  private final I18n i18n;
  private final Label sentence = Labels.plain("headline");
  private final Tooltip whole = Tooltips.wrapping(520);
  private final Label when = Labels.plain("muted");
  private List<String> forms = List.of("");

  HeadlineView(I18n i18n) {
    this.i18n = i18n;
    setId("headline-bar");
    getStyleClass().add("headline-bar");
    setAlignment(Pos.CENTER_LEFT);
    sentence.setId("headline");
    sentence.setWrapText(true);
    sentence.setMinWidth(0);
    sentence.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
    sentence.setAccessibleRole(AccessibleRole.TEXT);
    sentence.setTooltip(whole);
    HBox.setHgrow(sentence, Priority.ALWAYS);
    when.setId("headline-when");
    when.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(sentence, when);
    sentence.widthProperty().addListener((o, was, is) -> fitText());
    heightProperty().addListener((o, was, is) -> fitText());
  }

  /** Shows a long sentence in a smaller font or a shorter form, because the bar must not grow. */
  private void fitText() {
    String text = forms.stream().filter(form -> fits(form, 1)).findFirst().orElse(forms.getFirst());
    sentence.setText(text);
    sentence.pseudoClassStateChanged(LONG, !fits(text, FULL_SIZE));
    // A new width arrives during layout, after this frame's styles.
    sentence.applyCss();
  }

  private boolean fits(String text, double size) {
    if (sentence.getWidth() <= 0) {
      return true;
    }
    Text measure = new Text(text);
    measure.setWrappingWidth(sentence.getWidth());
    measure.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER);
    // A style sheet rounds a relative font size to whole pixels.
    measure.setFont(Fonts.bold(Math.ceil(when.getFont().getSize() * size)));
    double room = getHeight() - snappedTopInset() - snappedBottomInset();
    return measure.getLayoutBounds().getHeight() <= room;
  }

  void show(Headline headline, ConsoleState state) {
    List<String> next = headline.forms().stream().map(i18n::text).toList();
    if (!next.equals(forms)) {
      forms = next;
      whole.setText(forms.getFirst());
      fitText();
    }
    sentence.pseudoClassStateChanged(ABNORMAL, headline.abnormal());
    Long at = headline.atMicros();
    when.setText(
        at == null
            ? ""
            : i18n.text(
                HeadlineMsg.AGO,
                DegradationFormatter.formatDuration((state.nowMicros() - at) / MICROS_PER_MS)));
  }
}
