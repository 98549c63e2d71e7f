package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.FillBar;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.ResponsiveColumns;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.degradation.GatewayModel.Row;
import io.lifeboat.console.ui.pages.degradation.GatewayModel.Statistics;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import javafx.geometry.HPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** Shows the gateway's circuit breaker, queues, latencies and remaining budgets. */
final class GatewayDetails extends VBox {

  private final I18n i18n;
  private final Label silent;
  private final Label breaker = Labels.plain("in-force");
  private final Label window = Labels.wrapping();
  private final VBox queue = Boxes.column("gateway-part");
  private final VBox limits = Boxes.column("gateway-part");
  private final ResponsiveColumns parts;
  private final Map<RequestPriority, Line> lines = new EnumMap<>(RequestPriority.class);
  private final Label inFlight = new Label();
  private final FillBar inFlightBar = new FillBar();
  private final Label retries = Labels.wrapping();
  private @Nullable GatewayModel shown;

  /** The figures of one priority. */
  private record Line(Label waiting, FillBar bar, Label p99) {}

  GatewayDetails(I18n i18n) {
    this.i18n = i18n;
    silent = Labels.bound(i18n.bind(DegradationPanelMsg.GATEWAY_SILENT), "empty-words");
    silent.setId("gateway-silent");
    breaker.setId("breaker-state");
    breaker.setMinWidth(USE_PREF_SIZE);
    window.setId("breaker-window");
    inFlight.setId("in-flight");
    retries.setId("retries");
    limits
        .getChildren()
        .addAll(
            Labels.line(i18n.bind(DegradationPanelMsg.BREAKER), "panel-heading"),
            breaker,
            window,
            Labels.line(i18n.bind(DegradationPanelMsg.IN_FLIGHT), "panel-heading"),
            inFlightBar,
            inFlight,
            Labels.line(i18n.bind(DegradationPanelMsg.RETRIES), "panel-heading"),
            retries);
    queue
        .getChildren()
        .addAll(Labels.bound(i18n.bind(DegradationPanelMsg.QUEUE), "panel-heading"), createGrid());
    parts = new ResponsiveColumns(260, limits, queue);
    getChildren().addAll(silent, parts);
  }

  private GridPane createGrid() {
    GridPane grid = new GridPane();
    grid.getStyleClass().add("queue-grid");
    for (int column = 0; column < 4; column++) {
      ColumnConstraints constraints = new ColumnConstraints();
      if (column == 2) {
        constraints.setHgrow(Priority.ALWAYS);
        constraints.setMinWidth(30);
      } else {
        constraints.setMinWidth(Region.USE_PREF_SIZE);
        constraints.setHalignment(column == 0 ? HPos.LEFT : HPos.RIGHT);
      }
      grid.getColumnConstraints().add(constraints);
    }
    grid.add(Labels.line(i18n.bind(DegradationPanelMsg.HEAD_WAITING), "column-head"), 1, 0);
    grid.add(Labels.line(i18n.bind(DegradationPanelMsg.HEAD_P99), "column-head"), 3, 0);
    for (RequestPriority priority : RequestPriority.values()) {
      String id = priority.name().toLowerCase(Locale.ROOT);
      Label name = Labels.line(i18n.bind(DegradationFormatter.of(priority)), "row-label");
      name.setId("priority-" + id);
      Line line = new Line(new Label(), new FillBar(), new Label());
      line.waiting().setId("waiting-" + id);
      line.p99().setId("p99-" + id);
      lines.put(priority, line);
      HBox bar = Boxes.centredRow(0, line.bar());
      HBox.setHgrow(line.bar(), Priority.ALWAYS);
      Node[] cells = {name, line.waiting(), bar, line.p99()};
      grid.addRow(1 + priority.ordinal(), cells);
    }
    return grid;
  }

  void show(ConsoleState state) {
    GatewayModel model = GatewayModel.of(state.degradation().gateway());
    if (!model.equals(shown)) {
      shown = model;
      render(model);
    }
  }

  void refresh() {
    if (shown != null) {
      render(shown);
    }
  }

  private void render(GatewayModel model) {
    Statistics figures = model.figures();
    boolean telling = model.breaker() != null || figures != null;
    Labels.setShown(silent, !telling);
    Labels.setShown(parts, telling);
    showBreaker(model.breaker());
    if (figures != null) {
      inFlight.setText(
          i18n.text(DegradationPanelMsg.IN_FLIGHT_OF, figures.inFlight(), figures.limit()));
      inFlightBar.show(figures.inFlightShare());
      retries.setText(
          i18n.text(
              DegradationPanelMsg.RETRIES_LEFT, figures.retriesPerSecond(), figures.retryBudget()));
      figures.rows().forEach(this::showLine);
    }
  }

  private void showBreaker(@Nullable BreakerView reported) {
    breaker.setText(i18n.text(DegradationFormatter.breakerState(reported)));
    breaker.setGraphic(new FontIcon(breakerIcon(reported)));
    Labels.setTroubled(breaker, reported != null && reported.state() != BreakerState.CLOSED);
    window.setText(
        reported == null ? "" : i18n.text(DegradationFormatter.describeBreakerRules(reported)));
  }

  private static Ikon breakerIcon(@Nullable BreakerView reported) {
    if (reported == null) {
      return MaterialDesignH.HELP_CIRCLE_OUTLINE;
    }
    return switch (reported.state()) {
      case CLOSED -> MaterialDesignE.ELECTRIC_SWITCH_CLOSED;
      case OPEN -> MaterialDesignE.ELECTRIC_SWITCH;
      case HALF_OPEN -> MaterialDesignH.HELP_RHOMBUS_OUTLINE;
    };
  }

  private void showLine(Row row) {
    Line line = lines.get(row.of().priority());
    if (line != null) {
      Double p99 = row.p99Ms();
      line.waiting().setText(i18n.number((double) row.of().waiting(), 0));
      line.bar().show(row.share());
      line.p99()
          .setText(
              p99 == null
                  ? i18n.text(DegradationPanelMsg.NO_ANSWERS)
                  : i18n.text(DegradationPanelMsg.MS, p99));
    }
  }
}
