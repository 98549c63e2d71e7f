package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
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
import java.util.List;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The picture of the traffic, next to the switches, the load and the tolerance level. */
final class TrafficTab extends HBox implements Foldable {
  private static final KeysByName<ToleranceLevel> ADDS =
      KeysByName.of(ToleranceLevel.class, DegradationPanelMsg.class, "adds-*");

  private final I18n i18n;
  private final TrafficPicture picture;
  private final SwitchList switches;
  private final LoadSlider load;
  private final WorkloadView usualLoad;
  private final ToggleButton showsUsualLoad = new ToggleButton();
  private final CommandChoice tolerance;
  private final Label toleranceLine =
      Labels.withId(Labels.wrapping("switch-line"), "tolerance-line");
  private final Label toleranceNote = Labels.wrapping("tolerance-notes");

  TrafficTab(ViewContext context) {
    this.i18n = context.i18n();
    setId("traffic");
    picture = new TrafficPicture(i18n, context.appearance());
    setHgrow(picture, Priority.ALWAYS);
    OverrideOptions options =
        new OverrideOptions("flip", context.actions(), i18n, DegradationPanelMsg.SWITCHES);
    switches = new SwitchList(options, i18n);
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
        .subscribe(isOpen -> {
          scroll.setContent(isOpen ? usualLoad : switches);
          Labels.setShown(options, !isOpen);
        });
    tolerance = new CommandChoice(context.actions(), i18n);
    tolerance.setId("tolerance-choice");
    for (ToleranceLevel level : ToleranceLevel.values()) {
      tolerance.add(
          "tolerance-" + level.name().toLowerCase(Locale.ROOT),
          level.isSecure()
              ? Text.of(DegradationPanelMsg.HIGH_WITH_TLS)
              : DegradationFormatter.of(level),
          DegradationFormatter.explain(level),
          () -> new SwitchCommand.SetTolerance(level));
    }
    tolerance.setOnPointed(this::explainTolerance);
    toleranceNote.setId("tolerance-note");
    Label title =
        Labels.withId(
            Labels.bound(i18n.bind(DegradationPanelMsg.TOLERANCE), "kit-title"), "tolerance-title");
    Card side = new Card(options, scroll, load, title, tolerance, toleranceLine, toleranceNote);
    side.getStyleClass().add("traffic-side");
    heightProperty()
        .subscribe(height ->
            switches.pseudoClassStateChanged(
                PseudoClass.getPseudoClass("low"),
                height.doubleValue() < 48 * toleranceNote.getFont().getSize()));
    getChildren().addAll(picture, side);
    setMinSize(0, 0);
  }

  private void explainTolerance() {
    int place = tolerance.pointedOrChosen();
    toleranceLine.setText(place < 0 ? "" : i18n.text(ADDS.text(ToleranceLevel.values()[place])));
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
    switches.show(state);
    load.show(state);
    usualLoad.show(state);
    ToleranceLevel level = state.degradation().tolerance();
    tolerance.show(level == null ? -1 : level.ordinal());
    explainTolerance();
    Labels.showOrHide(toleranceNote, i18n, DegradationTexts.toleranceNote(state).orElse(null));
  }
}
