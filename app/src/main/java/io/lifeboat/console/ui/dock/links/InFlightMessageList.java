package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.command.NemesisCommand.ActOnMessage;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.console.application.state.narration.KindNames;
import io.lifeboat.console.application.state.narration.LinkFormatter;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.dock.links.LinksViewModel.InFlightRow;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * Lists the messages in flight, oldest first, each with its actions. Delete drops a message, Enter
 * releases it, and the menu key offers all four actions.
 */
final class InFlightMessageList extends ListView<InFlightMessageList.Row> {
  private static final List<MessageAction> ACTIONS =
      List.of(
          MessageAction.DROP, MessageAction.RELEASE, MessageAction.HOLD, MessageAction.DUPLICATE);

  private final Actions actions;
  private final I18n i18n;
  private final ObservableList<Row> rows = FXCollections.observableArrayList();

  /** One message. It stays the same object while it is in flight, so that the selection is kept. */
  static final class Row {
    private final long id;
    private final ObjectProperty<InFlightRow> flight = new SimpleObjectProperty<>();

    Row(InFlightRow first) {
      id = first.id();
      flight.set(first);
    }
  }

  InFlightMessageList(Actions actions, I18n i18n) {
    this.actions = actions;
    this.i18n = i18n;
    setId("flights");
    getStyleClass().add("flights");
    setItems(rows);
    setCellFactory(list -> new Cell());
    Label empty = Labels.line(i18n.bind(NemesisMsg.FLIGHTS_EMPTY), "empty-words");
    empty.setId("flights-empty");
    empty.setWrapText(true);
    setPlaceholder(empty);
    accessibleTextProperty().bind(i18n.bind(NemesisMsg.FLIGHTS));
    addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    setContextMenu(menu());
    i18n.languageProperty().addListener((o, was, is) -> refresh());
  }

  private ContextMenu menu() {
    ContextMenu menu = new ContextMenu();
    for (MessageAction action : ACTIONS) {
      MenuItem item = new MenuItem();
      item.textProperty().bind(i18n.bind(KindNames.button(action)));
      item.setOnAction(e -> applyToSelected(action));
      menu.getItems().add(item);
    }
    return menu;
  }

  private void onKeyPressed(KeyEvent e) {
    switch (e.getCode()) {
      // The key that a Mac labels "delete" is Backspace.
      case DELETE, BACK_SPACE -> applyToSelected(MessageAction.DROP);
      case ENTER -> applyToSelected(MessageAction.RELEASE);
      default -> {
        return;
      }
    }
    e.consume();
  }

  private void applyToSelected(MessageAction action) {
    Row row = getSelectionModel().getSelectedItem();
    if (row != null) {
      applyAction(row, action);
    }
  }

  private void applyAction(Row row, MessageAction action) {
    if (canApply(row.flight.get(), action)) {
      actions.submit(new ActOnMessage(row.id, action));
    }
  }

  /** A response cannot be duplicated, and a held message cannot be held again. */
  private static boolean canApply(InFlightRow flight, MessageAction action) {
    return switch (action) {
      case DROP, RELEASE -> true;
      case HOLD -> flight.dueMs() != null;
      case DUPLICATE -> !flight.message().answer();
    };
  }

  void show(List<InFlightRow> flights) {
    Map<Long, Row> known = new HashMap<>();
    rows.forEach(row -> known.put(row.id, row));
    List<Row> next = new ArrayList<>();
    for (InFlightRow flight : flights) {
      Row row = known.get(flight.id());
      if (row == null) {
        row = new Row(flight);
      } else if (!flight.equals(row.flight.get())) {
        row.flight.set(flight);
      }
      next.add(row);
    }
    if (!next.equals(rows)) {
      Row selected = getSelectionModel().getSelectedItem();
      rows.setAll(next);
      if (selected != null && next.contains(selected)) {
        getSelectionModel().select(selected);
      }
    }
  }

  /** A row with the message's description, times and buttons. */
  private final class Cell extends ListCell<Row> {
    private final Label id = Labels.plain("flight-id");
    private final Label label = new Label();
    private final Label waits = Labels.plain("flight-time");
    private final Label due = Labels.plain("flight-time");
    private final Map<MessageAction, Button> buttons = new EnumMap<>(MessageAction.class);
    private final HBox box;
    private @Nullable Row shown;
    private final javafx.beans.value.ChangeListener<InFlightRow> follow = (o, was, is) -> fill(is);

    Cell() {
      label.setMinWidth(0);
      Boxes.stretched(label);
      box = Boxes.row("flight-row", id, label, waits, due);
      box.setAlignment(Pos.CENTER_LEFT);
      for (MessageAction action : ACTIONS) {
        Button button = new Button();
        button.getStyleClass().addAll("small", "flight-button");
        button.setFocusTraversable(false);
        button.setMnemonicParsing(false);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(e -> {
          if (shown != null) {
            applyAction(shown, action);
          }
        });
        buttons.put(action, button);
        box.getChildren().add(button);
      }
      setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable Row row, boolean empty) {
      super.updateItem(row, empty);
      if (shown != null) {
        shown.flight.removeListener(follow);
      }
      shown = empty ? null : row;
      if (shown == null) {
        setGraphic(null);
        return;
      }
      shown.flight.addListener(follow);
      buttons.forEach((action, button) -> {
        button.setText(i18n.text(KindNames.button(action)));
        button.setId("message-" + shown.id + "-" + action.name().toLowerCase(Locale.ROOT));
      });
      fill(shown.flight.get());
      setGraphic(box);
    }

    private void fill(InFlightRow flight) {
      id.setText(Long.toString(flight.id()));
      String said = i18n.text(LinkFormatter.of(flight.message()));
      if (!said.equals(label.getText())) {
        label.setText(said);
        label.setTooltip(new Tooltip(said));
      }
      waits.setText(
          i18n.text(NemesisMsg.FLIGHT_WAITS, DurationFormatter.ofMillis(flight.waitedMs())));
      Long ms = flight.dueMs();
      due.setText(
          ms == null
              ? i18n.text(NemesisMsg.FLIGHT_HELD)
              : i18n.text(NemesisMsg.FLIGHT_DUE, DurationFormatter.ofMillis(ms)));
      buttons.forEach((action, button) -> button.setDisable(!canApply(flight, action)));
      setAccessibleText(said + ", " + waits.getText() + ", " + due.getText());
    }
  }
}
