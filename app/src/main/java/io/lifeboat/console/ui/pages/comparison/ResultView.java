package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Column;
import io.lifeboat.console.application.scenario.comparison.ComparisonSummary;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.clients.ClientsChart;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** A comparison's results: the figures, and a chart for each cluster on a shared time axis. */
final class ResultView extends VBox {
  /** Below this width, the charts move under the table. */
  private static final double LEAST_CHARTS = 380;

  private final I18n i18n;
  private final Appearance appearance;
  private final Label title = Labels.wrapping("panel-heading");
  private final Label summary = Labels.wrapping("kit-sentence");
  private final Label planned;
  private final FigureTable table;
  private final RingsView rings;
  private final VBox charts = Boxes.column("compare-charts");
  private final VBox obstacles = new VBox();

  /** Charts listen to the theme and the language for good, so later results reuse them. */
  private final List<ClientsChart> pool = new ArrayList<>();

  private @Nullable ComparisonResults shown;

  ResultView(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    this.appearance = appearance;
    getStyleClass().add("compare-result");
    title.setId("compare-title");
    summary.setId("compare-summary");
    planned = Labels.bound(i18n.bind(ComparisonMsg.PLANNED_MARKS), "muted");
    planned.setId("compare-planned");
    table = new FigureTable(i18n);
    rings = new RingsView(i18n);
    ScrollPane wide = new ScrollPane(table);
    wide.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    wide.getStyleClass().add("compare-wide");
    wide.setFocusTraversable(true);
    Label heading = Labels.bound(i18n.bind(ComparisonMsg.CHARTS), "column-head");
    VBox right = Boxes.column("compare-charts", heading, charts);
    Label legend = Labels.bound(i18n.bind(ComparisonMsg.LEGEND), "muted");
    obstacles.setId("compare-obstacles");
    getChildren()
        .addAll(
            title,
            summary,
            obstacles,
            rings,
            new SideBySidePane(wide, right, LEAST_CHARTS),
            planned,
            legend);
    appearance.textScaleProperty().addListener((o, was, is) -> render());
    i18n.languageProperty().addListener((o, was, is) -> render());
  }

  /** Shows a result unless it is already shown. */
  void show(ComparisonResults results) {
    if (!results.equals(shown)) {
      shown = results;
      render();
    }
  }

  private void render() {
    ComparisonResults results = shown;
    if (results == null) {
      return;
    }
    String policy = results.policy();
    String seed = String.valueOf(results.seed());
    Text heading =
        policy == null
            ? Text.of(ComparisonMsg.TITLE, results.scenario(), seed)
            : Text.of(ComparisonMsg.TITLE_POLICY, results.scenario(), seed, policy);
    title.setText(
        i18n.text(
            results.isSimulated() ? Text.of(ComparisonMsg.TITLE_SIMULATED, heading) : heading));
    Labels.showOrHide(summary, ComparisonSummary.of(results).map(i18n::text).orElse(""));
    Labels.setShown(planned, results.hasPlannedMarks());
    table.show(results);
    rings.show(results);
    obstacles.getChildren().setAll(results.columns().stream().flatMap(this::errorLabel).toList());
    showCharts(results);
  }

  private void showCharts(ComparisonResults results) {
    List<Column> columns = results.columns();
    while (pool.size() < columns.size()) {
      ClientsChart chart = new ClientsChart("compare-chart", i18n, appearance);
      chart.getStyleClass().add("compare-chart");
      chart.setFocusTraversable(true);
      pool.add(chart);
    }
    double scale = results.scale();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      pool.get(i).setId("compare-chart-" + column.name());
      pool.get(i).showRun(column.name(), column.clients(), scale);
    }
    charts.getChildren().setAll(pool.subList(0, columns.size()));
  }

  private Stream<Label> errorLabel(Column column) {
    String obstacle = column.obstacle();
    if (obstacle == null) {
      return Stream.empty();
    }
    Label label =
        Labels.of(i18n.text(ComparisonMsg.OBSTACLE, column.name(), obstacle), "disagreement");
    return Stream.of(label);
  }
}
