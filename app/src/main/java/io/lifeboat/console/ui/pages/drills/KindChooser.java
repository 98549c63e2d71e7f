package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.keys.InputMethodKeyFilter;
import io.lifeboat.console.ui.kit.search.FuzzyMatcher;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Popup;
import javafx.stage.PopupWindow;
import org.jspecify.annotations.Nullable;

/**
 * A field with a list of the kinds of malfunctions, which typing narrows. An editable combo box
 * would overwrite the typed words whenever its items or its selection change.
 */
final class KindChooser extends StackPane {
  private static final int MAX_ROWS = 12;
  private static final double ROW_EMS = 1.9;
  private static final double BORDERS = 4;

  private final I18n i18n;
  private final Runnable onChosen;
  private final TextField field = new TextField();
  private final InputMethodKeyFilter inputMethod = InputMethodKeyFilter.of(field);
  private final Popup popup = new Popup();
  private final ListView<MalfunctionKind> list =
      new ListView<>() {
        // A list with the focus would take the keys from the field.
        @Override
        public void requestFocus() {}
      };
  private final ObjectProperty<@Nullable MalfunctionKind> value = new SimpleObjectProperty<>();
  private List<MalfunctionKind> choices = List.of();
  private boolean isWriting;

  /**
   * @param onChosen called when a click or Enter has chosen a kind
   */
  KindChooser(I18n i18n, Runnable onChosen) {
    this.i18n = i18n;
    this.onChosen = onChosen;
    field.setId("drill-kind");
    field.promptTextProperty().bind(i18n.bind(DrillMsg.DIAGNOSIS_SEARCH));
    field.accessibleTextProperty().bind(i18n.bind(DrillMsg.DIAGNOSIS_KIND));
    field.accessibleHelpProperty().bind(i18n.bind(DrillMsg.DIAGNOSIS_KEYS));
    field.textProperty().addListener((o, was, is) -> onTyped());
    field.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    field.setOnMouseClicked(e -> onClicked());
    field.focusedProperty().addListener((o, was, is) -> popup.hide());
    Region arrow = new Region();
    arrow.getStyleClass().add("drill-kind-arrow");
    arrow.setMouseTransparent(true);
    arrow.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    setAlignment(Pos.CENTER_RIGHT);
    getChildren().addAll(field, arrow);
    setUpList();
  }

  private void setUpList() {
    list.setId("drill-kinds");
    list.setFocusTraversable(false);
    list.setCellFactory(_ -> new KindCell());
    list.setPlaceholder(Labels.bound(i18n.bind(DrillMsg.DIAGNOSIS_NO_MATCH), "muted"));
    popup.getContent().add(list);
    popup.setAutoHide(true);
    popup.setConsumeAutoHidingEvents(false);
    popup.setHideOnEscape(false);
    // The popup gets keys before the window, for which Escape means to go back.
    popup.addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (e.getCode() == KeyCode.ESCAPE && !inputMethod.handleKeyPress()) {
            setValue(getValue());
            e.consume();
          }
        });
  }

  private final class KindCell extends ListCell<MalfunctionKind> {
    KindCell() {
      setOnMouseClicked(e -> {
        if (!isEmpty()) {
          setValue(getItem());
          onChosen.run();
        }
      });
    }

    @Override
    protected void updateItem(@Nullable MalfunctionKind kind, boolean empty) {
      super.updateItem(kind, empty);
      setText(empty || kind == null ? null : i18n.text(kind.label()));
    }
  }

  ObservableValue<@Nullable MalfunctionKind> valueProperty() {
    return value;
  }

  @Nullable MalfunctionKind getValue() {
    return value.get();
  }

  /** Shows this kind in place of what was typed, and closes the list. */
  void setValue(@Nullable MalfunctionKind kind) {
    popup.hide();
    isWriting = true;
    field.setText(kind == null ? "" : i18n.text(kind.label()));
    isWriting = false;
    field.selectAll();
    value.set(kind);
  }

  void setChoices(List<MalfunctionKind> offered) {
    if (offered.equals(choices)) {
      return;
    }
    choices = List.copyOf(offered);
    MalfunctionKind chosen = getValue();
    if (chosen != null && !choices.contains(chosen)) {
      setValue(null);
    } else if (popup.isShowing()) {
      openList();
    }
  }

  /** Updates the texts after a language change. */
  void refreshTexts() {
    setValue(getValue());
    list.refresh();
  }

  void focusField() {
    field.requestFocus();
  }

  private void onTyped() {
    if (!isWriting) {
      value.set(null);
      openList();
    }
  }

  private void onClicked() {
    if (popup.isShowing()) {
      popup.hide();
    } else {
      field.selectAll();
      openList();
    }
  }

  private void onKeyPressed(KeyEvent e) {
    if (inputMethod.handleKeyPress()) {
      return;
    }
    switch (e.getCode()) {
      case DOWN -> move(1);
      case UP -> move(-1);
      case PAGE_DOWN -> move(MAX_ROWS);
      case PAGE_UP -> move(-MAX_ROWS);
      case ENTER -> {
        if (takeMarked()) {
          onChosen.run();
        } else {
          openList();
        }
      }
      case TAB -> {
        takeMarked();
        return;
      }
      default -> {
        return;
      }
    }
    e.consume();
  }

  private boolean takeMarked() {
    MalfunctionKind marked = popup.isShowing() ? list.getSelectionModel().getSelectedItem() : null;
    if (marked != null) {
      setValue(marked);
    }
    return marked != null;
  }

  private void move(int rows) {
    if (!popup.isShowing()) {
      openList();
    } else if (!list.getItems().isEmpty()) {
      int row = list.getSelectionModel().getSelectedIndex() + rows;
      mark(Math.clamp(row, 0, list.getItems().size() - 1));
    }
  }

  private void mark(int row) {
    list.getSelectionModel().clearAndSelect(row);
    list.scrollTo(Math.max(0, row - MAX_ROWS / 2));
  }

  private void openList() {
    MalfunctionKind chosen = getValue();
    String typed = chosen == null ? field.getText() : "";
    List<MalfunctionKind> found = choices.stream().filter(kind -> matches(typed, kind)).toList();
    list.getItems().setAll(found);
    if (chosen != null) {
      mark(found.indexOf(chosen));
    } else if (typed.isBlank() || found.isEmpty()) {
      list.getSelectionModel().clearSelection();
    } else {
      mark(0);
    }
    Bounds at = field.localToScreen(field.getLayoutBounds());
    if (at == null) {
      return;
    }
    double row = Math.ceil(ROW_EMS * field.getFont().getSize());
    list.setFixedCellSize(row);
    list.setPrefSize(at.getWidth(), Math.clamp(found.size(), 1, MAX_ROWS) * row + BORDERS);
    // The form is at the foot of its panel, and the list must not cover the nodes below it.
    popup.setAnchorLocation(PopupWindow.AnchorLocation.CONTENT_BOTTOM_LEFT);
    popup.show(field, at.getMinX(), at.getMinY());
  }

  /**
   * Any language matches, so that nobody has to switch the input method. So do names such as
   * link-cut.
   */
  private static boolean matches(String typed, MalfunctionKind kind) {
    return FuzzyMatcher.hasWords(typed.replace('-', ' '), kind.word().replace('-', ' '))
        || Stream.of(Language.values())
            .map(Messages::of)
            .map(messages -> messages.get(kind.label()) + " " + messages.get(kind.searchWords()))
            .anyMatch(label -> FuzzyMatcher.hasWords(typed, label));
  }
}
