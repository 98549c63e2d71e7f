package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.degradation.traffic.TrafficPicture;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The picture of the traffic, next to the switches, the load and the tolerance level. */
final class TrafficTab extends HBox implements Foldable {
  private final I18n i18n;
  private final TrafficPicture picture;
  private final List<SwitchRow> rows;
  private final VBox switches = new VBox();
  private final LoadSlider load;
  private final WorkloadView usualLoad;
  private final ToggleButton showsUsualLoad = new ToggleButton();
  private final CommandChoice tolerance;
  private final Label toleranceNote = Labels.wrapping("tolerance-notes");

  TrafficTab(ViewContext context) {
    this.i18n = context.i18n();
    setId("traffic");
    picture = new TrafficPicture(i18n, context.appearance());
    setHgrow(picture, Priority.ALWAYS);
    OverrideOptions options =
        new OverrideOptions("flip", context.actions(), i18n, DegradationPanelMsg.SWITCHES);
    rows =
        Arrays.stream(DegradeSwitch.values())
            .map(degradeSwitch -> new SwitchRow(degradeSwitch, options, i18n))
            .toList();
    switches.getChildren().addAll(rows);
    rows.forEach(row -> VBox.setVgrow(row, Priority.ALWAYS));
    ScrollPane scroll = LiveScrollPane.fitted(switches);
    scroll.setFitToHeight(true);
    scroll.setMinHeight(0);
    scroll.setPrefHeight(0);
    VBox.setVgrow(scroll, Priority.ALWAYS);
    load = new LoadSlider(context, Boxes.uncut(showsUsualLoad));
    usualLoad = new WorkloadView(context.actions(), i18n, this::closeUsualLoad);
    // A click next to the controls takes the focus, so that a typed rate is applied.
    setOnMousePressed(_ -> requestFocus());
    Buttons.withText(showsUsualLoad, "open-usual-load", i18n.bind(DegradationPanelMsg.USUAL_LOAD));
    showsUsualLoad.getStyleClass().add("small");
    showsUsualLoad
        .selectedProperty()
        .subscribe(
            isOpen -> {
              scroll.setContent(isOpen ? usualLoad : switches);
              Labels.setShown(options, !isOpen);
            });
    tolerance = new CommandChoice(context.actions(), i18n);
    tolerance.setId("tolerance-choice");
    for (ToleranceLevel level : ToleranceLevel.values()) {
      tolerance.add(
          "tolerance-" + level.name().toLowerCase(Locale.ROOT),
          DegradationFormatter.of(level),
          DegradationFormatter.explain(level),
          () -> new SwitchCommand.SetTolerance(level));
    }
    toleranceNote.setId("tolerance-note");
    Label title =
        Labels.withId(
            Labels.bound(i18n.bind(DegradationPanelMsg.TOLERANCE), "kit-title"), "tolerance-title");
    Card side = new Card(options, scroll, load, title, tolerance, toleranceNote);
    side.getStyleClass().add("traffic-side");
    getChildren().addAll(picture, side);
    setMinSize(0, 0);
  }

  private void closeUsualLoad() {
    showsUsualLoad.requestFocus();
    showsUsualLoad.setSelected(false);
  }

  @Override
  public List<Part> parts() {
    return List.of(
        new Part("", switches, () -> showsUsualLoad.setSelected(false)),
        new Part("", usualLoad, () -> showsUsualLoad.setSelected(true)));
  }

  void show(ConsoleState state) {
    picture.show(state);
    TrafficSummary traffic = TrafficSummary.of(state).orElse(null);
    rows.forEach(row -> row.show(state, traffic));
    load.show(state);
    usualLoad.show(state);
    ToleranceLevel level = state.degradation().tolerance();
    tolerance.show(level == null ? -1 : level.ordinal());
    Labels.showOrHide(toleranceNote, i18n, DegradationTexts.toleranceNote(state).orElse(null));
  }
}
