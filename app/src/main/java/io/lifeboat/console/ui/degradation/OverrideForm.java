package io.lifeboat.console.ui.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.ActionItem;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.ActionButton;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/**
 * Asks for an override's reason and duration, and previews it. Without a quorum it offers to apply
 * the override to this gateway only.
 */
final class OverrideForm extends VBox {
  private static final List<Long> ENDS = List.of(0L, 60_000L, 300_000L, 1_800_000L);

  private final String id;
  private final Actions actions;
  private final I18n i18n;
  private final TextField reason = new TextField();
  private final ChoiceBox<Long> end = new ChoiceBox<>();
  private final HBox reasoning;
  private final HBox ending;
  private final FlowPane fields;
  private final Label preview = Labels.wrapping();
  private final ActionButton act;
  private final ActionButton local;
  private final Button cancel = new Button();
  private @Nullable OverrideRequest asked;
  private Runnable onClosed = () -> {};
  private Runnable onOpened = () -> {};

  /** The override to confirm. */
  interface OverrideRequest {
    /**
     * The command.
     *
     * @param durationMs null for no expiry
     */
    Command command(String reason, @Nullable Long durationMs, boolean here);

    /** Whether it takes a reason. */
    boolean hasReason();

    /** Whether it can expire. */
    boolean canEnd();
  }

  OverrideForm(String id, Actions actions, I18n i18n) {
    this.id = id;
    this.actions = actions;
    this.i18n = i18n;
    setId(id);
    getStyleClass().add("decision-form");
    reason.setId(id + "-reason");
    reason.setPrefColumnCount(18);
    reason.accessibleTextProperty().bind(i18n.bind(DegradationPanelMsg.FORM_REASON));
    reason.textProperty().addListener((o, was, is) -> updatePreview());
    end.setId(id + "-end");
    end.getStyleClass().add("level-choice");
    end.getItems().setAll(ENDS);
    end.setValue(ENDS.getFirst());
    end.setConverter(durationConverter());
    end.accessibleTextProperty().bind(i18n.bind(DegradationPanelMsg.FORM_ENDS));
    end.valueProperty().addListener((o, was, is) -> updatePreview());
    Label ends = new Label();
    ends.textProperty().bind(i18n.bind(DegradationPanelMsg.FORM_ENDS));
    ends.getStyleClass().add("muted");
    ending = new HBox(5, ends, end);
    ending.setAlignment(Pos.CENTER_LEFT);
    Label why = new Label();
    why.textProperty().bind(i18n.bind(DegradationPanelMsg.FORM_REASON));
    why.getStyleClass().add("muted");
    why.setLabelFor(reason);
    reasoning = new HBox(5, why, reason);
    reasoning.setAlignment(Pos.CENTER_LEFT);
    fields = new FlowPane(10, 6, reasoning, ending);
    preview.setId(id + "-preview");
    act = new ActionButton(id + "-act", () -> submit(false));
    local = new ActionButton(id + "-local", () -> submit(true));
    cancel.setId(id + "-cancel");
    cancel.textProperty().bind(i18n.bind(DegradationPanelMsg.FORM_CANCEL));
    cancel.setMnemonicParsing(false);
    cancel.setOnAction(e -> close());
    FlowPane buttons = new FlowPane(8, 6, act, local, cancel);
    getChildren().addAll(fields, preview, buttons);
    reason.setOnAction(e -> act.button().fire());
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (e.getCode() == KeyCode.ESCAPE) {
            e.consume();
            close();
          }
        });
    setOpen(false);
  }

  private StringConverter<Long> durationConverter() {
    return new StringConverter<>() {
      @Override
      public String toString(@Nullable Long ms) {
        return ms == null || ms == 0
            ? i18n.text(DegradationPanelMsg.FORM_NEVER)
            : i18n.text(DegradationPanelMsg.FORM_AFTER, DegradationFormatter.formatDuration(ms));
      }

      @Override
      public Long fromString(String string) {
        throw new UnsupportedOperationException("a choice is not typed");
      }
    };
  }

  /** Called after confirmation or cancellation. */
  void setOnClosed(Runnable listener) {
    onClosed = listener;
  }

  /** Called when the form becomes visible. */
  void setOnOpened(Runnable listener) {
    onOpened = listener;
  }

  boolean isOpen() {
    return asked != null;
  }

  /** Opens and focuses the form. */
  void open(OverrideRequest ask) {
    asked = ask;
    reason.clear();
    end.setValue(ENDS.getFirst());
    Labels.setShown(reasoning, ask.hasReason());
    Labels.setShown(ending, ask.canEnd());
    Labels.setShown(fields, ask.hasReason() || ask.canEnd());
    setOpen(true);
    updatePreview();
    onOpened.run();
    if (ask.hasReason()) {
      reason.requestFocus();
    } else {
      act.button().requestFocus();
    }
  }

  void close() {
    if (asked != null) {
      asked = null;
      setOpen(false);
      onClosed.run();
    }
  }

  private void setOpen(boolean open) {
    Labels.setShown(this, open);
  }

  private @Nullable Command command(boolean here) {
    OverrideRequest ask = asked;
    Long ms = end.getValue();
    return ask == null
        ? null
        : ask.command(
            ask.hasReason() ? reason.getText().strip() : "",
            !ask.canEnd() || ms == null || ms == 0 ? null : ms,
            here);
  }

  private void submit(boolean here) {
    Command command = command(here);
    if (command != null) {
      actions.submit(command);
      close();
    }
  }

  /** Updates the preview. */
  void updatePreview() {
    Command everywhere = command(false);
    Command here = command(true);
    if (everywhere == null || here == null) {
      return;
    }
    ActionItem item = actions.item(id, everywhere);
    ActionItem alone = actions.item(id, here);
    boolean offer = !item.isPossible() && !here.equals(everywhere) && alone.isPossible();
    act.show(i18n.text(item.name()), i18n.text(item.statusText()), item.isPossible());
    Labels.setShown(local, offer);
    Text name = here.equals(everywhere) ? item.name() : alone.name();
    local.show(
        i18n.text(DegradationPanelMsg.FORM_LOCAL, name), i18n.text(alone.statusText()), offer);
    preview.setText(
        offer ? i18n.text(DegradationPanelMsg.FORM_NO_QUORUM) : i18n.text(item.statusText()));
  }

  /** Updates the texts after a language change. */
  void refresh() {
    end.setConverter(durationConverter());
    updatePreview();
  }
}
