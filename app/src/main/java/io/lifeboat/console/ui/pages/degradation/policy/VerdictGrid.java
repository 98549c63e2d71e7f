package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.policy.PolicyResults;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** One policy's decisions. Rows are kinds, columns are priorities. */
final class VerdictGrid extends VBox {
  private static final PseudoClass DIFFERS = PseudoClass.getPseudoClass("differs");
  private static final PseudoClass LESS = PseudoClass.getPseudoClass("less");

  private final I18n i18n;
  private final BooleanSupplier isShop;
  private final Label title = Labels.plain("verdicts-title");
  private final Label shop = Labels.wrapping();
  private final Map<RequestClass, Label> cells = new LinkedHashMap<>();

  /**
   * Creates an empty table.
   *
   * @param id a stable id; a cell's id consists of this, its kind and its priority
   */
  VerdictGrid(String id, I18n i18n, BooleanSupplier isShop) {
    this.i18n = i18n;
    this.isShop = isShop;
    setId(id);
    getStyleClass().add("verdicts");
    title.setId(id + "-title");
    GridPane grid = new GridPane();
    grid.getStyleClass().add("verdicts-grid");
    for (RequestPriority priority : RequestPriority.values()) {
      grid.add(createHeader(DegradationFormatter.heading(priority)), priority.ordinal() + 1, 0);
    }
    for (RequestKind kind : RequestKind.values()) {
      Label head = createHeader(DegradationFormatter.heading(kind));
      GridPane.setHalignment(head, HPos.LEFT);
      grid.add(head, 0, kind.ordinal() + 1);
      for (RequestPriority priority : RequestPriority.values()) {
        Label cell = Labels.plain("verdict");
        cell.setId((id + "-" + kind + "-" + priority).toLowerCase(Locale.ROOT).replace('_', '-'));
        cell.setMaxWidth(Double.MAX_VALUE);
        cells.put(new RequestClass(kind, priority), cell);
        grid.add(cell, priority.ordinal() + 1, kind.ordinal() + 1);
      }
    }
    shop.setId(id + "-shop");
    shop.maxWidthProperty().bind(grid.widthProperty());
    grid.setMaxWidth(USE_PREF_SIZE);
    getChildren().addAll(title, shop, grid);
  }

  private Label createHeader(MessageKey text) {
    return Boxes.uncut(Labels.line(i18n.bind(text), "column-head"));
  }

  /**
   * Shows a policy's decisions and marks those on which the other policy differs.
   *
   * @param other null when there is none
   */
  void show(String name, PolicyResults verdicts, @Nullable PolicyResults other) {
    title.setText(name);
    Labels.showOrHide(
        shop, isShop.getAsBoolean() && verdicts.hasResult() ? describeShop(verdicts) : "");
    cells.forEach((request, cell) -> {
      Treatment treatment = verdicts.treatments().get(request);
      Treatment beside = other == null ? null : other.treatments().get(request);
      boolean differs = treatment != null && beside != null && treatment != beside;
      String word = treatment == null ? "–" : i18n.text(DegradationFormatter.of(treatment));
      cell.setText(differs ? "≠ " + word : word);
      cell.pseudoClassStateChanged(DIFFERS, differs);
      cell.pseudoClassStateChanged(LESS, treatment != null && treatment != Treatment.FULL);
      MessageKey kind = DegradationFormatter.heading(request.kind());
      MessageKey priority = DegradationFormatter.heading(request.priority());
      cell.setAccessibleText(
          differs && beside != null
              ? i18n.text(
                  PolicyMsg.CELL_DIFFERS, kind, priority, word, DegradationFormatter.of(beside))
              : i18n.text(PolicyMsg.CELL, kind, priority, word));
    });
  }

  private String describeShop(PolicyResults verdicts) {
    return CustomerExperience.requestClasses().stream()
        .map(each ->
            i18n.text(
                PolicyMsg.STEP_VERDICT,
                PolicyLabels.of(each, true),
                DegradationFormatter.of(verdicts.treatment(each))))
        .collect(Collectors.joining(" · "));
  }
}
