package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** One small ring for each compared algorithm, all on the same time axis. */
final class RingsView extends VBox {
  private static final double MS_PER_SECOND = 1_000;
  private static final double KEY_STEP_MS = 50;

  private final I18n i18n;
  private final HBox row = new HBox(16);
  private final Slider time = new Slider();
  private final Label now = Labels.plain("slot-name");
  private final NavigableSet<Long> changes = new TreeSet<>();
  private List<SmallRing> rings = List.of();

  RingsView(I18n i18n) {
    super(6);
    this.i18n = i18n;
    setId("compare-rings");
    managedProperty().bind(visibleProperty());
    time.setId("compare-ring-time");
    time.setBlockIncrement(KEY_STEP_MS);
    time.accessibleTextProperty().bind(i18n.bind(PaxosMsg.RING_TIME));
    time.valueProperty().addListener((o, was, is) -> draw());
    HBox.setHgrow(time, Priority.ALWAYS);
    HBox axis =
        Boxes.centredRow(
            8,
            createStepButton(PaxosMsg.RING_PREVIOUS, changes::lower),
            createStepButton(PaxosMsg.RING_NEXT, changes::higher),
            time,
            now);
    getChildren().addAll(row, axis);
  }

  private Button createStepButton(PaxosMsg name, Function<Long, @Nullable Long> target) {
    Button button =
        Buttons.of(
            "compare-" + name.key(),
            i18n.bind(name),
            () -> {
              Long to = target.apply(Math.round(time.getValue()));
              if (to != null) {
                time.setValue(to.doubleValue());
              }
            });
    button.setMinWidth(USE_PREF_SIZE);
    return button;
  }

  void show(ComparisonResults results) {
    setVisible(!results.rings().isEmpty());
    rings = results.rings().stream().map(course -> new SmallRing(course, i18n)).toList();
    row.getChildren().setAll(rings);
    changes.clear();
    results.rings().forEach(course -> course.changes().forEach(each -> changes.add(each.atMs())));
    time.setMax(results.maxSeconds() * MS_PER_SECOND);
    draw();
  }

  private void draw() {
    long ms = Math.round(time.getValue());
    now.setText(i18n.text(PaxosMsg.RING_AT, ms / MS_PER_SECOND));
    rings.forEach(ring -> ring.show(ms));
  }
}
