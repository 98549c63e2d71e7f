package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.console.application.policy.DraftProblem;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.kit.control.Gutter;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;

/** Lists errors and warnings in full. A click or Enter jumps to the place. */
final class PolicyProblemList extends ScrollPane {
  private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

  private final I18n i18n;
  private final Consumer<DraftProblem> goTo;
  private final VBox rows = new VBox();
  private List<DraftProblem> shown = List.of();

  PolicyProblemList(I18n i18n, Consumer<DraftProblem> goTo) {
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
   * Shows these problems.
   *
   * @param stale whether the text has changed since it was checked
   */
  void show(List<DraftProblem> found, boolean stale) {
    if (!shown.equals(found)) {
      shown = List.copyOf(found);
      rows.getChildren().setAll(found.stream().map(this::row).toList());
    }
    pseudoClassStateChanged(STALE, stale);
    Labels.setShown(this, !found.isEmpty());
  }

  private Labeled row(DraftProblem problem) {
    Labeled row = Labels.plain();
    if (problem.line() > 0) {
      Hyperlink link = new Hyperlink();
      link.setMnemonicParsing(false);
      link.setOnAction(e -> goTo.accept(problem));
      link.setOnKeyPressed(e -> {
        if (e.getCode() == KeyCode.ENTER) {
          link.fire();
          e.consume();
        }
      });
      row = link;
    }
    row.setId((problem.isWarning() ? "policy-warning-" : "policy-fault-") + problem.line());
    row.getStyleClass().add("policy-error");
    row.setWrapText(true);
    row.setMinHeight(USE_PREF_SIZE);
    String sign = (problem.isWarning() ? Gutter.Mark.WARNING : Gutter.Mark.ERROR).sign();
    row.textProperty()
        .bind(i18n.languageProperty().map(language -> sign + " " + i18n.text(problem.text())));
    return row;
  }
}
