package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.FillBar;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The client's queue and refusals on the ring, and the switches that are on. */
final class ClientGauge {
  private final I18n i18n;
  private final FillBar bar = new FillBar();
  private final Label waiting = Labels.plain();
  private final Label lost = Labels.plain("client-lost");
  private final VBox gauge = Boxes.column("client-gauge", bar, waiting, lost);
  private final VBox chips = new VBox();
  private List<Object> drawnChips = List.of();

  ClientGauge(I18n i18n) {
    this.i18n = i18n;
    gauge.setMouseTransparent(true);
    gauge.setVisible(false);
    // The votes must move when the gauge appears.
    gauge.managedProperty().bind(gauge.visibleProperty());
    waiting.setId("client-waiting");
    lost.setId("client-lost");
    chips.setId("ring-switches");
    chips.setMouseTransparent(true);
  }

  List<Node> nodes() {
    return List.of(gauge, chips);
  }

  void show(ConsoleState state) {
    TrafficSummary traffic =
        state.run().isStarting() ? null : TrafficSummary.of(state).orElse(null);
    RequestRates total = traffic == null ? RequestRates.NONE : traffic.total();
    long refused = Math.round(total.refused());
    long timedOut = Math.round(total.timedOut());
    // What is normal says nothing, and an election needs the middle of the ring for its votes.
    boolean isElecting = state.service().leader() == null && state.service().margin() >= 0;
    gauge.setVisible(
        traffic != null && !isElecting && (refused + timedOut > 0 || traffic.queueShare() > 0.25));
    if (traffic != null && gauge.isVisible()) {
      bar.show(traffic.queueShare());
      Labels.setTroubled(bar, traffic.isCongested());
      waiting.setText(i18n.text(DegradationPanelMsg.RING_WAITING, traffic.waiting()));
      List<String> lines = new ArrayList<>();
      if (refused > 0) {
        lines.add(i18n.text(DegradationPanelMsg.RING_REFUSED, refused));
      }
      if (timedOut > 0) {
        lines.add(i18n.text(DegradationPanelMsg.RING_TIMED_OUT, timedOut));
      }
      Labels.showOrHide(lost, String.join("\n", lines));
    }
    showChips(state);
  }

  private void showChips(ConsoleState state) {
    DegradationState degradation =
        state.run().isStarting() ? DegradationState.NONE : state.degradation();
    List<Object> wanted =
        List.of(degradation.switches(), degradation.treatments(), i18n.language());
    if (wanted.equals(drawnChips)) {
      return;
    }
    drawnChips = wanted;
    chips.getChildren().clear();
    for (DegradeSwitch degradeSwitch : SwitchFlip.BY_HARM) {
      degradation
          .switchOf(degradeSwitch)
          .filter(_ -> SwitchFlip.isOn(degradeSwitch, state))
          .ifPresent(on -> {
            Label chip = Labels.plain("switch-chip", on.isForced() ? "by-hand" : "automatic");
            chip.setId("ring-" + DegradationFormatter.of(degradeSwitch).key().key());
            chip.setText(i18n.text(DegradationFormatter.chipLabel(degradeSwitch, on.isForced())));
            chips.getChildren().add(chip);
          });
    }
  }

  /**
   * Puts the gauge below the client and the chips into the corner, or as near as there is room.
   *
   * @param lag how far the client still is from this place
   * @param top the chips stay below this height
   */
  void place(LabelPlacer placer, Bounds client, Point2D lag, double top) {
    gauge.autosize();
    if (gauge.isVisible()) {
      double left = Math.rint(client.getCenterX() - gauge.getWidth() / 2);
      Bounds below = boundsAt(gauge, left, Math.rint(client.getMaxY() + 2));
      Bounds place =
          placer
              .reserveNear(below, NodeId.CLIENT)
              .or(() -> placer.reserveNear(below))
              .orElse(below);
      Point2D corner = placer.cornerAfterShift(place, lag);
      gauge.relocate(corner.getX(), corner.getY());
    }
    chips.autosize();
    if (!chips.getChildren().isEmpty()) {
      Bounds corner = boundsAt(chips, 12, top);
      Bounds place = placer.reserveNear(corner).orElse(corner);
      chips.relocate(place.getMinX(), place.getMinY());
    }
  }

  private static Bounds boundsAt(VBox part, double left, double top) {
    return new BoundingBox(left, top, part.getWidth(), part.getHeight());
  }
}
