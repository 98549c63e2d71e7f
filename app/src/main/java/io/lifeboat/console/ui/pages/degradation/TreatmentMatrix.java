package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Shows how each request class is handled and why. Rows are kinds, columns are priorities. */
final class TreatmentMatrix extends VBox {
  private final GridPane grid = new GridPane();
  private final Label unknown;
  private final Label spare;
  private final Map<RequestClass, TreatmentCell> cells = new HashMap<>();

  TreatmentMatrix(I18n i18n) {
    getStyleClass().add("treatments");
    Label heading = Labels.line(i18n.bind(DegradationPanelMsg.MATRIX), "kit-title");
    grid.setId("treatments");
    grid.getStyleClass().add("treatment-grid");

    grid.accessibleTextProperty().bind(i18n.bind(DegradationPanelMsg.MATRIX));
    ColumnConstraints names = new ColumnConstraints();
    names.setMinWidth(Region.USE_PREF_SIZE);
    grid.getColumnConstraints().add(names);
    for (RequestPriority ignored : RequestPriority.values()) {
      ColumnConstraints column = new ColumnConstraints();
      column.setHgrow(Priority.ALWAYS);
      column.setFillWidth(true);
      column.setMinWidth(0);
      column.setPrefWidth(100);
      grid.getColumnConstraints().add(column);
    }
    unknown = Labels.line(i18n.bind(DegradationPanelMsg.MATRIX_UNKNOWN), "empty-words");
    unknown.setId("treatments-unknown");
    unknown.setWrapText(true);
    spare = Labels.bound(i18n.bind(DegradationPanelMsg.MATRIX_SPARE), "empty-words");
    spare.setId("treatments-spare");
    spare.managedProperty().bind(spare.visibleProperty());
    getChildren().addAll(heading, unknown, grid, spare);
    for (RequestPriority priority : RequestPriority.values()) {
      grid.add(
          Labels.line(i18n.bind(DegradationFormatter.of(priority)), "column-head"),
          1 + priority.ordinal(),
          0);
    }
    for (RequestKind kind : RequestKind.values()) {
      grid.add(
          Labels.line(i18n.bind(DegradationFormatter.of(kind)), "row-label"),
          0,
          1 + kind.ordinal());
    }
    for (RequestClass request : RequestClass.values()) {
      TreatmentCell cell = new TreatmentCell(request, i18n);
      cells.put(request, cell);
      grid.add(cell, 1 + request.priority().ordinal(), 1 + request.kind().ordinal());
    }
  }

  void show(List<ClassTreatment> all, Map<RequestClass, RequestRates> rates, boolean isShop) {
    Labels.setShown(unknown, all.isEmpty());
    grid.setVisible(!all.isEmpty());
    spare.setVisible(all.stream().anyMatch(TreatmentMatrix::isDegradedByPolicy));
    for (ClassTreatment each : all) {
      RequestClass request = new RequestClass(each.kind(), each.priority());
      Objects.requireNonNull(cells.get(request)).show(each, rates.get(request), isShop);
    }
  }

  private static boolean isDegradedByPolicy(ClassTreatment cell) {
    return cell.cause() == TreatmentCause.POLICY && cell.treatment() != Treatment.FULL;
  }
}
