package io.lifeboat.console.ui.pages.incidents;

import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignN;

/** The list of incidents, and the card of the selected one. */
public final class IncidentsPage extends BorderPane {
  public static final String ID = "incidents";

  private final I18n i18n;
  private final ListView<Incident> list = new ListView<>();
  private final Label title = Labels.wrapping("incident-title");
  private final Label origin = Labels.wrapping("muted");
  private final VBox sections = new VBox();
  private final Label source = Labels.wrapping();
  private final Label scenario = Labels.wrapping("muted");
  private final ScrollPane scroll;
  private final ActionButton play;
  private final ActionButton demonstrate;
  private final ActionButton copy = new ActionButton("incident-copy", this::copyAddress);
  private final ActionButton reveal = new ActionButton("incident-reveal", this::showAnswer);
  private @Nullable Incident revealed;

  /** Both actions replace the cluster in the window. */
  public IncidentsPage(I18n i18n, Consumer<Drill> onPlay, Consumer<Demo> onDemonstrate) {
    this.i18n = i18n;
    setId("incidents");
    setMinSize(280, 150);
    play = new ActionButton("incident-play", () -> onPlay.accept(selected().drill()));
    demonstrate =
        new ActionButton("incident-demonstrate", () -> onDemonstrate.accept(selected().demo()));
    title.setId("incident-title");
    sections.setId("incident-sections");
    list.setId("incident-list");
    list.accessibleTextProperty().bind(i18n.bind(IncidentMsg.PAGE));
    list.setCellFactory(view -> new Cell());
    list.getItems().setAll(BuiltInIncidents.all());
    list.getSelectionModel().selectFirst();

    HBox head =
        Boxes.row(
            "page-head",
            Labels.bound(i18n.bind(IncidentMsg.PAGE), "page-title"),
            Labels.bound(i18n.bind(IncidentMsg.ABOUT), "muted"));
    VBox card =
        new VBox(
            new VBox(title, origin),
            Boxes.flow("drill-tools", play, demonstrate, reveal),
            sections,
            new VBox(Labels.bound(i18n.bind(IncidentMsg.SOURCE), "drill-state"), source),
            Boxes.flow("drill-tools", copy, scenario));
    card.setId("incident-card");
    scroll = LiveScrollPane.vertical(card, "on-ground");
    scroll.setFocusTraversable(true);
    setTop(head);
    setLeft(list);
    setCenter(scroll);
    list.getSelectionModel().selectedItemProperty().subscribe(this::showCard);
    i18n.languageProperty()
        .subscribe(
            language -> {
              list.refresh();
              showCard();
            });
  }

  /** Both actions replace the cluster in the window. */
  public static Page page(I18n i18n, Consumer<Drill> onPlay, Consumer<Demo> onDemonstrate) {
    Panel panel =
        Panel.of(ID, IncidentMsg.PAGE, () -> new IncidentsPage(i18n, onPlay, onDemonstrate));
    return new Page(
        panel.withHelp(GlossaryMsg.ABOUT_INCIDENTS), MaterialDesignN.NEWSPAPER_VARIANT_OUTLINE);
  }

  /** Ctrl+click can clear the selection. */
  private Incident selected() {
    return list.getItems().get(Math.max(0, list.getSelectionModel().getSelectedIndex()));
  }

  private void copyAddress() {
    Clipboard.getSystemClipboard()
        .setContent(Map.of(DataFormat.PLAIN_TEXT, selected().source().url()));
  }

  private void showAnswer() {
    revealed = selected();
    scroll.requestFocus();
    showCard();
  }

  private void showCard() {
    Incident incident = selected();
    title.setText(incident.drill().title().in(i18n.language()));
    origin.setText(i18n.text(incident.origin()));
    boolean isRevealed = incident.equals(revealed);
    Labels.setShown(reveal, !isRevealed);
    reveal.show(i18n, IncidentMsg.REVEAL, IncidentMsg.REVEAL_MEANS, true);
    sections
        .getChildren()
        .setAll(
            incident.sections().stream()
                .filter(each -> isRevealed || each.heading() == IncidentMsg.SAW)
                .map(this::paragraph)
                .toList());
    // An address often spells out the cause.
    source.setText(incident.source().title() + (isRevealed ? "\n" + incident.source().url() : ""));
    scenario.setText(i18n.text(IncidentMsg.SCENARIO_HINT, incident.id()));
    play.show(i18n, IncidentMsg.PLAY, IncidentMsg.PLAY_MEANS, true);
    demonstrate.show(i18n, IncidentMsg.DEMONSTRATE, IncidentMsg.DEMONSTRATE_MEANS, true);
    copy.show(i18n, IncidentMsg.COPY_ADDRESS, IncidentMsg.COPY_ADDRESS_MEANS, true);
    scroll.setVvalue(0);
  }

  private Node paragraph(Incident.Section section) {
    VBox box =
        new VBox(
            Labels.of(i18n.text(section.heading()), "drill-state"),
            Labels.of(section.words().in(i18n.language())));
    if (section.heading() == IncidentMsg.LESSON) {
      box.getStyleClass().add("lesson");
    }
    return box;
  }

  private final class Cell extends ListCell<Incident> {
    Cell() {
      setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable Incident incident, boolean empty) {
      super.updateItem(incident, empty);
      if (empty || incident == null) {
        setGraphic(null);
        return;
      }
      Label name = Labels.of(incident.drill().title().in(i18n.language()), "drill-state");
      Label where = Labels.of(incident.date().toString(), "muted");
      setAccessibleText(name.getText());
      setGraphic(new VBox(name, where));
    }
  }
}
