package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparisonSummary;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Column;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.List;
import java.util.stream.IntStream;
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
  private final Appearance look;
  private final Label title = Labels.wrapping("panel-heading");
  private final Label summary = Labels.wrapping("kit-sentence");
  private final Label planned;
  private final FigureTable table;
  private final RingsView rings;
  private final VBox charts = Boxes.column("compare-charts");
  private final VBox obstacles = new VBox();
  private final Label heading;
  private final ServiceChartLegend key;
  private @Nullable ComparisonResults shown;

  ResultView(I18n i18n, Appearance look) {
    this.i18n = i18n;
    this.look = look;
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
    heading = Labels.bound(i18n.bind(ComparisonMsg.CHARTS), "column-head");
    key = new ServiceChartLegend(i18n, look);
    VBox right = Boxes.column("compare-charts", heading, key, charts);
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
    look.themeProperty().addListener((o, was, is) -> paint());
    look.textScaleProperty().addListener((o, was, is) -> render());
    i18n.languageProperty().addListener((o, was, is) -> render());
  }

  /** Shows a result unless it is already shown. */
  void show(ComparisonResults view) {
    if (!view.equals(shown)) {
      shown = view;
      render();
    }
  }

  private void render() {
    ComparisonResults view = shown;
    if (view == null) {
      return;
    }
    String policy = view.policy();
    String seed = String.valueOf(view.seed());
    title.setText(
        policy == null
            ? i18n.text(ComparisonMsg.TITLE, view.scenario(), seed)
            : i18n.text(ComparisonMsg.TITLE_POLICY, view.scenario(), seed, policy));
    Labels.showOrHide(summary, ComparisonSummary.of(view).map(i18n::text).orElse(""));
    Labels.setShown(planned, view.hasPlannedMarks());
    table.show(view);
    rings.show(view);
    obstacles.getChildren().setAll(view.columns().stream().flatMap(this::errorLabel).toList());
    ServiceChartScale plot = ServiceChartScale.of(view);
    List<Column> columns = view.columns();
    charts
        .getChildren()
        .setAll(
            IntStream.range(0, columns.size())
                .mapToObj(i -> chart(columns.get(i), plot, i == columns.size() - 1))
                .toList());
    key.paint();
  }

  private ServiceChart chart(Column column, ServiceChartScale plot, boolean last) {
    return new ServiceChart(column, plot, last, i18n, look);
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

  private void paint() {
    key.paint();
    charts
        .getChildren()
        .forEach(
            each -> {
              if (each instanceof ServiceChart chart) {
                chart.paint();
              }
            });
  }
}
