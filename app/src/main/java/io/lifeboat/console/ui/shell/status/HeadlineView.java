package io.lifeboat.console.ui.shell.status;

import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/** Shows the headline in the longest form that has room. Its height never changes. */
final class HeadlineView extends StackPane {
  private static final PseudoClass MEDIUM = PseudoClass.getPseudoClass("medium");
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.)(?= )|(?<=。)(?=.)");

  // The relative font sizes of a short and a medium sentence, as in the style sheet.
  private static final double FULL_SIZE = 1.45;
  private static final double MEDIUM_SIZE = 1.22;

  private final I18n i18n;
  private final Label sentence = Labels.plain("headline");
  private final Tooltip whole = Tooltips.wrapping(520);

  /** Has no text, and reports the font size that the sentence's is relative to. */
  private final Label ruler = new Label();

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
    getChildren().addAll(ruler, sentence);
    sentence.widthProperty().subscribe(this::fitText);
    heightProperty().subscribe(this::fitText);
  }

  private void fitText() {
    String text =
        Stream.concat(forms.stream(), starts(forms.getLast()))
            .filter(form -> fits(form, 1))
            .findFirst()
            .orElse(forms.getLast());
    sentence.setText(text);
    sentence.pseudoClassStateChanged(MEDIUM, !fits(text, FULL_SIZE));
    sentence.pseudoClassStateChanged(LONG, !fits(text, MEDIUM_SIZE));
    // A new width arrives during layout, after this frame's styles.
    sentence.applyCss();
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

  private boolean fits(String text, double size) {
    if (sentence.getWidth() <= 0) {
      return true;
    }
    Text measure = new Text(text);
    measure.setWrappingWidth(sentence.getWidth());
    measure.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER);
    // A style sheet rounds a relative font size to whole pixels.
    measure.setFont(Fonts.bold(Math.ceil(ruler.getFont().getSize() * size)));
    return measure.getLayoutBounds().getHeight() <= getHeight();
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
