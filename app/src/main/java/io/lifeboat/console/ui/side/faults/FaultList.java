package io.lifeboat.console.ui.side.faults;

import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.search.Ranking;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** All kinds of fault and their ready-made shapes, in one list that narrows as the user types. */
final class FaultList extends VBox {
  private final I18n i18n;
  private final Consumer<FaultType> onType;
  private final Consumer<Preset> onPreset;
  private final TextField search = new TextField();
  private final ListView<PaletteEntry> list = new ListView<>();

  FaultList(I18n i18n, Consumer<FaultType> onType, Consumer<Preset> onPreset) {
    this.i18n = i18n;
    this.onType = onType;
    this.onPreset = onPreset;
    getStyleClass().add("fault-fields");
    search.setId("fault-search");
    Inputs.setPrompt(search, i18n.bind(NemesisMsg.SEARCH));
    search.textProperty().subscribe(this::fill);
    search.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
    list.setId("fault-list");
    list.getStyleClass().add("dense");
    list.setPlaceholder(Labels.line(i18n.bind(NemesisMsg.SEARCH_NONE), "empty-words"));
    list.setCellFactory(_ -> new Row());
    list.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
    list.setMinHeight(0);
    setVgrow(list, Priority.ALWAYS);
    getChildren().addAll(search, list);
    i18n.languageProperty().subscribe(this::fill);
  }

  void open() {
    search.clear();
    fill();
    search.requestFocus();
  }

  private void fill() {
    List<PaletteEntry> all = new ArrayList<>();
    for (FaultType type : FaultType.ALL) {
      all.add(
          entry(type.message(), CommandKey.FAMILY.of(type.family()), () -> onType.accept(type)));
    }
    for (Preset preset : Preset.values()) {
      all.add(entry(preset.message(), NemesisMsg.PRESETS, () -> onPreset.accept(preset)));
    }
    String typed = search.getText().strip();
    Stream<PaletteEntry> ofFamily =
        all.stream().filter(entry -> entry.line().equalsIgnoreCase(typed));
    list.getItems()
        .setAll(Stream.concat(Ranking.of(typed, all).stream(), ofFamily).distinct().toList());
    list.getSelectionModel().selectFirst();
    list.scrollTo(0);
  }

  private PaletteEntry entry(MessageKey name, MessageKey family, Runnable choose) {
    return PaletteEntry.of(i18n.text(name), i18n.text(family), choose);
  }

  private void onKey(KeyEvent key) {
    int at = list.getSelectionModel().getSelectedIndex();
    if (key.getCode() == KeyCode.ENTER && at >= 0) {
      key.consume();
      list.getItems().get(at).run().run();
    } else if (search.isFocused()
        && (key.getCode() == KeyCode.DOWN || key.getCode() == KeyCode.UP)) {
      key.consume();
      list.getSelectionModel().select(Math.max(0, at + (key.getCode() == KeyCode.DOWN ? 1 : -1)));
      list.scrollTo(Math.max(0, at - 2));
    }
  }

  private static final class Row extends ListCell<PaletteEntry> {
    private final Label name = Boxes.stretched(new Label());
    private final Label family = Boxes.uncut(Labels.plain("muted"));
    private final HBox box = new HBox(8, name, family);

    Row() {
      name.setTooltip(Tooltips.bound(name.textProperty()));
      setPrefWidth(0);
      setOnMouseClicked(_ -> Optional.ofNullable(getItem()).ifPresent(entry -> entry.run().run()));
    }

    @Override
    protected void updateItem(@Nullable PaletteEntry entry, boolean empty) {
      super.updateItem(entry, empty);
      setGraphic(entry == null ? null : box);
      setAccessibleText(entry == null ? null : entry.name());
      if (entry != null) {
        name.setText(entry.name());
        family.setText(entry.line());
      }
    }
  }
}
