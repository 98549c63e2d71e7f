package io.lifeboat.console.ui.shell.glossary;

import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.application.training.glossary.Subject;
import io.lifeboat.console.application.training.glossary.Term;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The searchable offline glossary. It lists the visible panels and their terms first. */
public final class GlossaryView extends HBox {
  private static final PseudoClass HEADING = PseudoClass.getPseudoClass("heading");

  private final I18n i18n;
  private final ShowMeOffer showMe;
  private final Node screen;
  private final Supplier<List<PanelDescription>> panels;
  private final TextField field = new TextField();
  private final ObservableList<Row> rows = FXCollections.observableArrayList();
  private final ListView<Row> list = new ListView<>(rows);
  private final VBox page = new VBox(8);
  private Glossary glossary;
  private Set<Term> here = EnumSet.noneOf(Term.class);

  /** The name and description of a visible panel. */
  public record PanelDescription(MessageKey panel, MessageKey about) {}

  private sealed interface Row {
    record Heading(GlossaryMsg text) implements Row {}

    record OfPanel(PanelDescription about) implements Row {}

    record OfTerm(Term term) implements Row {}
  }

  /**
   * Creates the glossary, which is empty until it is reset.
   *
   * @param screen the node whose text is searched for terms
   * @param panels the visible panels
   */
  public GlossaryView(
      I18n i18n, ShowMeOffer showMe, Node screen, Supplier<List<PanelDescription>> panels) {
    super(16);
    setId("glossary");
    this.showMe = showMe;
    this.i18n = i18n;
    this.screen = screen;
    this.panels = panels;
    this.glossary = Glossary.of(i18n.language());
    field.setId("glossary-field");
    Inputs.setPrompt(field, i18n.bind(GlossaryMsg.SEARCH));
    field.textProperty().addListener((o, was, is) -> rebuildRows());
    buildList();
    page.setId("glossary-page");
    page.getStyleClass().add("glossary-page");
    ScrollPane scroll = LiveScrollPane.fitted(page);
    scroll.setFocusTraversable(false);
    VBox left = new VBox(8, field, list);

    left.getStyleClass().add("glossary-terms");
    VBox.setVgrow(list, Priority.ALWAYS);
    getChildren().addAll(left, Boxes.stretched(scroll));
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          glossary = Glossary.of(is);
          rebuildRows();
        });
  }

  private void buildList() {
    list.setId("glossary-list");
    list.setFocusTraversable(false);
    list.getStyleClass().add("dense");
    list.setCellFactory(l -> new Cell());
    list.setPlaceholder(Labels.line(i18n.bind(GlossaryMsg.NONE), "empty-words"));
    list.getSelectionModel().selectedItemProperty().addListener((o, was, is) -> show(is));
  }

  /** Clears the search, lists the terms on screen first, and takes the focus. */
  public void reset() {
    here = glossary.findTerms(ScreenText.of(screen));
    field.clear();
    rebuildRows();
    FxThread.later(field::requestFocus);
  }

  public boolean hasQuery() {
    return !field.getText().isEmpty();
  }

  public void select(Term term) {
    field.clear();
    // The list must know the heights of its new rows before it scrolls.
    getScene().getRoot().applyCss();
    getScene().getRoot().layout();
    list.getSelectionModel().select(new Row.OfTerm(term));
    list.scrollTo(list.getSelectionModel().getSelectedIndex());
  }

  private void rebuildRows() {
    List<Row> next = new ArrayList<>();
    if (field.getText().isBlank()) {
      next.add(new Row.Heading(GlossaryMsg.ABOUT));
      panels.get().forEach(about -> next.add(new Row.OfPanel(about)));
      List<Term> ordered = glossary.sortedTerms();
      if (!here.isEmpty()) {
        next.add(new Row.Heading(GlossaryMsg.HERE));
        ordered.stream().filter(here::contains).forEach(term -> next.add(new Row.OfTerm(term)));
      }
      next.add(new Row.Heading(GlossaryMsg.ALL));
      ordered.stream()
          .filter(term -> !here.contains(term))
          .forEach(term -> next.add(new Row.OfTerm(term)));
    } else {
      glossary.search(field.getText()).forEach(term -> next.add(new Row.OfTerm(term)));
    }
    rows.setAll(next);
    list.getSelectionModel().clearSelection();
    moveSelection(1);
  }

  /** Moves to the next row that is not a heading. */
  public void moveSelection(int by) {
    int step = by < 0 ? -1 : 1;
    int at = list.getSelectionModel().getSelectedIndex() + by;
    at = Math.clamp(at, 0, Math.max(0, rows.size() - 1));
    while (at >= 0 && at < rows.size() && rows.get(at) instanceof Row.Heading) {
      at += step;
    }
    if (at >= 0 && at < rows.size()) {
      list.getSelectionModel().select(at);
      list.scrollTo(Math.max(0, at - 3));
    }
  }

  private void show(@Nullable Row row) {
    page.getChildren().clear();
    switch (row) {
      case null -> {}
      case Row.Heading _ -> {}
      case Row.OfPanel(PanelDescription about) ->
          showDefinition(i18n.text(about.panel()), i18n.text(about.about()));
      case Row.OfTerm(Term term) -> {
        showDefinition(glossary.name(term), glossary.meaning(term));
        Subject.of(term).flatMap(showMe::button).ifPresent(page.getChildren()::add);
        page.getChildren().add(Labels.of(i18n.text(GlossaryMsg.SOURCE, term.source()), "muted"));
      }
    }
  }

  private void showDefinition(String name, String meaning) {
    Label title = Labels.of(name, "detail-title");
    title.setId("glossary-name");
    Label label = Labels.of(meaning, "glossary-meaning");
    label.setId("glossary-meaning");
    page.getChildren().addAll(title, label);
    Set<Term> others = glossary.findTerms(meaning);
    others.removeIf(term -> glossary.name(term).equals(name));
    if (!others.isEmpty()) {
      page.getChildren().add(new TermLinks(glossary, others, this::select));
    }
  }

  private final class Cell extends ListCell<Row> {
    @Override
    protected void updateItem(@Nullable Row row, boolean empty) {
      super.updateItem(row, empty);
      boolean heading = !empty && row instanceof Row.Heading;
      pseudoClassStateChanged(HEADING, heading);
      setDisable(heading);
      setText(
          empty || row == null
              ? null
              : switch (row) {
                case Row.Heading(GlossaryMsg text) -> i18n.text(text);
                case Row.OfPanel(PanelDescription about) -> i18n.text(about.panel());
                case Row.OfTerm(Term term) -> glossary.name(term);
              });
    }
  }
}
