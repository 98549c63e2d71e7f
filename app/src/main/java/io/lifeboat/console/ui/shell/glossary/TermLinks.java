package io.lifeboat.console.ui.shell.glossary;

import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.application.training.glossary.Term;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.FlowPane;

/** A row of links to glossary terms. */
public final class TermLinks extends FlowPane {
  /**
   * Creates the links in the order of the terms.
   *
   * @param open opens the glossary at a term
   */
  public TermLinks(Glossary glossary, Collection<Term> terms, Consumer<Term> open) {
    super(10, 2);
    getStyleClass().add("term-links");
    for (Term term : terms) {
      Hyperlink link = new Hyperlink(glossary.name(term));
      link.setId("term-" + term.name().toLowerCase(Locale.ROOT));
      link.setOnAction(e -> {
        link.setVisited(false);
        open.accept(term);
      });
      getChildren().add(link);
    }
  }
}
