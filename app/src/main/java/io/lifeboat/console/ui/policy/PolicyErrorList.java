package io.lifeboat.console.ui.policy;

import io.lifeboat.console.application.policy.DraftFault;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.fx.FxThread;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.List;
import java.util.function.IntConsumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;

/** Lists errors in full. A click or Enter jumps to the line. */
final class PolicyErrorList extends ScrollPane {
  private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

  private final I18n i18n;
  private final IntConsumer goTo;
  private final VBox rows = new VBox();
  private List<DraftFault> shown = List.of();

  PolicyErrorList(I18n i18n, IntConsumer goTo) {
    this.i18n = i18n;
    this.goTo = goTo;
    setId("policy-faults");
    getStyleClass().add("policy-faults");
    accessibleTextProperty().bind(i18n.bind(PolicyMsg.FAULTS));
    setContent(rows);
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    // A scroll pane would ask for the height of unwrapped lines.
    prefViewportHeightProperty().bind(rows.heightProperty());
    rows.heightProperty().subscribe(() -> FxThread.later(this::requestLayout));
    Labels.setShown(this, false);
  }

  /**
   * Shows these errors.
   *
   * @param stale whether the text has changed since it was checked
   */
  void show(List<DraftFault> found, boolean stale) {
    if (!shown.equals(found)) {
      shown = List.copyOf(found);
      rows.getChildren().setAll(found.stream().map(this::row).toList());
    }
    pseudoClassStateChanged(STALE, stale);
    Labels.setShown(this, !found.isEmpty());
  }

  private Labeled row(DraftFault fault) {
    Labeled row = Labels.plain();
    if (fault.line() > 0) {
      Hyperlink link = new Hyperlink();
      link.setMnemonicParsing(false);
      link.setOnAction(e -> goTo.accept(fault.line()));
      link.setOnKeyPressed(
          e -> {
            if (e.getCode() == KeyCode.ENTER) {
              link.fire();
              e.consume();
            }
          });
      row = link;
    }
    row.setId("policy-fault-" + fault.line());
    row.getStyleClass().add("policy-error");
    row.setWrapText(true);
    row.setMinHeight(USE_PREF_SIZE);
    row.textProperty()
        .bind(i18n.languageProperty().map(language -> "✕ " + i18n.text(PolicyLabels.of(fault))));
    return row;
  }
}
