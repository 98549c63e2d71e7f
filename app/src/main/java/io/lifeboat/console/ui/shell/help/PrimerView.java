package io.lifeboat.console.ui.shell.help;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.application.training.glossary.Primer;
import io.lifeboat.console.application.training.glossary.Subject;
import io.lifeboat.console.application.training.glossary.Term;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.shell.glossary.ShowMeOffer;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/** The primer in one language, next to its table of contents. Its bold terms are links. */
final class PrimerView extends HBox {
  private final Glossary glossary;
  private final Consumer<Term> openTerm;
  private final VBox sections = Boxes.column("primer-text");
  private final VBox contents = Boxes.column("primer-contents");
  private final ScrollPane scroll = LiveScrollPane.vertical(sections);
  private final ToggleGroup current = new ToggleGroup();

  PrimerView(Language language, ShowMeOffer showMe, Consumer<Term> openTerm) {
    this.openTerm = openTerm;
    glossary = Glossary.of(language);
    setId("primer");
    for (Primer.Section section : Primer.of(language).sections()) {
      int number = sections.getChildren().size();
      VBox view = Boxes.column("primer-section");
      view.setId("primer-section-" + number);
      view.getChildren()
          .add(Labels.of(section.title(), number == 0 ? "overlay-title" : "detail-title"));
      section.blocks().forEach(block -> view.getChildren().add(create(block)));
      Subject.ofSection(number).flatMap(showMe::button).ifPresent(view.getChildren()::add);
      sections.getChildren().add(view);
      contents.getChildren().add(createLink(section.title(), number));
    }
    scroll.setFocusTraversable(false);
    scroll.vvalueProperty().subscribe(this::markCurrent);
    current.selectToggle(current.getToggles().getFirst());
    getChildren().addAll(contents, Boxes.stretched(scroll));
  }

  private ToggleButton createLink(String title, int number) {
    ToggleButton link = new ToggleButton(title);
    link.setId("primer-to-" + number);
    link.setToggleGroup(current);
    link.setWrapText(true);
    link.setMinHeight(USE_PREF_SIZE);
    link.setMaxWidth(Double.MAX_VALUE);
    link.setOnAction(_ -> showSection(number));
    return link;
  }

  private Node create(Primer.Block block) {
    return switch (block) {
      case Primer.Figure figure -> {
        SvgView picture = new SvgView(figure.svg());
        picture.setAccessibleText(figure.description());
        yield Boxes.column("primer-picture", picture, Labels.of(figure.caption(), "caption"));
      }
      case Primer.Paragraph paragraph -> {
        TextFlow flow = Boxes.styled(new TextFlow(), "primer-paragraph");
        paragraph.spans().forEach(span -> flow.getChildren().add(create(span)));
        yield paragraph.isItem() ? Boxes.styled(flow, "primer-item") : flow;
      }
    };
  }

  private Text create(Primer.Span span) {
    Text text = Boxes.styled(new Text(span.text()), "primer-words");
    if (span.isBold()) {
      text.getStyleClass().add("primer-bold");
      glossary
          .named(span.text())
          .ifPresent(term -> {
            text.setId("primer-term-" + term.name().toLowerCase(Locale.ROOT));
            text.getStyleClass().add("primer-term");
            text.setOnMouseClicked(_ -> openTerm.accept(term));
          });
    }
    return text;
  }

  ScrollPane scroll() {
    return scroll;
  }

  /** Scrolls to a section; 0 is the introduction. */
  void showSection(int number) {
    ScrollKeys.scrollBy(sections.getChildren().get(number).getLayoutY() - topPx(), scroll);
    current.selectToggle(current.getToggles().get(number));
  }

  private double topPx() {
    return scroll.getVvalue() * ScrollKeys.hiddenPx(scroll);
  }

  /** The last section is too short to reach the top, so the line that counts moves down. */
  private void markCurrent() {
    double line = topPx() + scroll.getVvalue() * scroll.getViewportBounds().getHeight();
    long passed = sections.getChildren().stream().filter(each -> each.getLayoutY() <= line).count();
    current.selectToggle(current.getToggles().get((int) Math.max(0, passed - 1)));
  }
}
