package io.lifeboat.console.ui.shell.palette;

import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.control.SearchOverlay;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.InputMethodKeyFilter;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.search.Ranking;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The command palette, searchable and operated by keyboard. */
public final class PaletteView extends SearchOverlay {
  private final I18n i18n;
  private final Supplier<List<PaletteEntry>> source;
  private final Supplier<List<Foldable.Part>> views;
  private final TextField field = new TextField();
  private final ObservableList<PaletteEntry> shown = FXCollections.observableArrayList();
  private final ListView<PaletteEntry> list = new ListView<>(shown);
  private final InputMethodKeyFilter inputMethod = InputMethodKeyFilter.of(field);
  private List<PaletteEntry> all = List.of();

  /**
   * Whether {@link #all} has the buttons. They are read on demand, because that creates every page.
   */
  private boolean hasButtons;

  /** Whether the user has chosen an entry by moving to it. */
  private boolean chosen;

  private boolean wasLocked;

  /**
   * Creates the closed palette.
   *
   * @param source the commands
   * @param views the views whose buttons it finds, too
   */
  public PaletteView(
      ViewContext context,
      Supplier<List<PaletteEntry>> source,
      Supplier<List<Foldable.Part>> views) {
    super("palette");
    this.i18n = context.i18n();
    this.views = views;
    this.source = source;
    field.setId("palette-field");
    Inputs.setPrompt(field, i18n.bind(UiMsg.PALETTE_PROMPT));
    field.textProperty().addListener((o, was, is) -> filter());
    list.setId("palette-list");
    list.setFocusTraversable(false);
    list.setCellFactory(l -> new Cell());
    list.setPlaceholder(Labels.line(i18n.bind(UiMsg.PALETTE_EMPTY)));
    VBox box = new VBox(8, field, new LockNotice("palette", context), list);
    box.getStyleClass().add("overlay-box");
    box.setMaxSize(640, Region.USE_PREF_SIZE);
    VBox.setVgrow(list, Priority.ALWAYS);
    StackPane.setAlignment(box, Pos.TOP_CENTER);
    getChildren().add(box);
    addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    list.setOnMouseClicked(_ -> runSelected());
  }

  @Override
  protected void onKeyPressed(KeyEvent e) {
    if (inputMethod.handleKeyPress()) {
      return;
    }
    if (e.getCode() == KeyCode.ENTER) {
      if (e.getTarget() instanceof Button unlock) {
        unlock.fire();
      } else {
        runSelected();
      }
      e.consume();
    } else {
      super.onKeyPressed(e);
    }
  }

  public void open() {
    rememberFocus();
    all = source.get();
    hasButtons = false;
    field.clear();
    inputMethod.reset();
    filter();
    setVisible(true);
    field.requestFocus();
  }

  /** Reads the entries again when the lock changes, because Heal all holds it only briefly. */
  public void showLock(boolean locked) {
    if (locked != wasLocked && isOpen()) {
      PaletteEntry before = list.getSelectionModel().getSelectedItem();
      boolean hadChosen = chosen;
      all = source.get();
      hasButtons = false;
      filter();
      if (!field.isFocused()) {
        // The button that has unlocked the faults is gone.
        field.requestFocus();
        field.end();
      }
      if (hadChosen && before != null) {
        moveSelection(shown.stream().map(PaletteEntry::name).toList().indexOf(before.name()));
      }
    }
    wasLocked = locked;
  }

  public boolean isOpen() {
    return isVisible();
  }

  private void filter() {
    chosen = false;
    if (!hasButtons && !field.getText().isBlank()) {
      hasButtons = true;
      all = Stream.concat(all.stream(), ButtonEntries.of(views.get(), all, i18n).stream()).toList();
    }
    shown.setAll(Ranking.of(field.getText(), all));
    list.getSelectionModel().select(0);
    list.scrollTo(0);
  }

  @Override
  protected void moveSelection(int by) {
    if (!shown.isEmpty()) {
      int at = list.getSelectionModel().getSelectedIndex();
      chosen = true;
      int next = Math.clamp(at + by, 0, shown.size() - 1);
      list.getSelectionModel().select(next);
      list.scrollTo(Math.max(0, next - 4));
    }
  }

  private void runSelected() {
    PaletteEntry entry = list.getSelectionModel().getSelectedItem();
    if (entry != null && entry.possible()) {

      close();
      entry.run().run();
    }
  }

  /** A cell with the name, the description below it and the shortcut on the right. */
  private static final class Cell extends ListCell<PaletteEntry> {
    private static final PseudoClass SOURCE = PseudoClass.getPseudoClass("source");

    private final Label name = new Label();
    private final Label line = Labels.plain("menu-line");
    private final Label keys = Boxes.uncut(Labels.plain("key"));
    private final HBox box;

    Cell() {
      line.wrapTextProperty().bind(selectedProperty());
      VBox words = new VBox(name, line);
      words.setMinWidth(0);
      words.setAlignment(Pos.CENTER_LEFT);
      HBox.setHgrow(words, Priority.ALWAYS);
      box = Boxes.centredRow(12, words, keys);
      setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable PaletteEntry entry, boolean empty) {
      super.updateItem(entry, empty);
      if (entry == null || empty) {
        setGraphic(null);
        return;
      }
      name.setText(entry.name());
      Labels.showOrHide(line, entry.line());
      Labels.showOrHide(keys, entry.keys());
      keys.pseudoClassStateChanged(SOURCE, entry.isReference());
      box.setDisable(!entry.possible());
      setAccessibleText(entry.name() + ". " + entry.line());
      setGraphic(box);
    }
  }
}
