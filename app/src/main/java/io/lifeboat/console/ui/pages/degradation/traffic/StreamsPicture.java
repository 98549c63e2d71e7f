package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import org.jspecify.annotations.Nullable;

/** The traffic for an audience: its streams, the settings that shape them, and a shop's cards. */
public final class StreamsPicture extends BorderPane {
  private final I18n i18n;
  private final FlowPicture flow;
  private final CustomerCards cards;
  private final Label settings = Labels.withId(Labels.plain("stage-note"), "stage-settings");
  private @Nullable TrafficModel drawn;

  public StreamsPicture(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    setId("stage-streams");
    getStyleClass().add("traffic-view");
    flow = new FlowPicture(i18n, appearance);
    setTop(settings);
    setCenter(flow);
    cards = new CustomerCards(i18n);
    i18n.languageProperty().subscribe(() -> drawn = null);
  }

  public void show(ConsoleState state) {
    Labels.showOrHide(settings, i18n, describeSettings(state));
    TrafficModel model = TrafficModel.of(state).withoutComparison();
    if (!model.equals(drawn)) {
      drawn = model;
      flow.show(model);
      setBottom(model.isShop() ? cards : null);
      pseudoClassStateChanged(PseudoClass.getPseudoClass("shop"), model.isShop());
      cards.show(state);
    }
  }

  private static @Nullable Text describeSettings(ConsoleState state) {
    ToleranceLevel level = state.degradation().tolerance();
    if (level == null) {
      return null;
    }
    Text tolerance = Text.of(PresentMsg.NOTE_TOLERANCE, DegradationFormatter.of(level));
    return state
        .overload()
        .map(load -> Text.of(PresentMsg.NOTE_LOAD, tolerance, load.factor()))
        .orElse(tolerance);
  }
}
