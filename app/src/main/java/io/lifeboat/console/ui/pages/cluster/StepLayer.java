package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.QuadCurve;

/** Draws the messages that a step is about on their links, where a click drops one. */
final class StepLayer extends Group {
  /** Where on its link a message is tried, from the sender to the receiver. */
  private static final List<Double> PLACES = List.of(0.55, 0.45, 0.65, 0.35, 0.72, 0.28);

  /** The lines, which belong below the nodes. */
  final Group links = new Group();

  private final ViewContext context;
  private final I18n i18n;
  private final Map<InFlightMessage, Button> pills = new LinkedHashMap<>();

  StepLayer(ViewContext context) {
    this.context = context;
    this.i18n = context.i18n();
    setManaged(false);
    links.setManaged(false);
    links.setMouseTransparent(true);
  }

  /** Returns whether anything has changed, and must be placed again. */
  boolean show(ConsoleState state) {
    List<InFlightMessage> messages =
        state.links().inFlight().stream()
            .filter(message -> state.clock().isPaused())
            .filter(message -> message.faults().contains(InFlightMessage.HELD_BY_STEP))
            .toList();
    boolean hasChanged = !messages.equals(List.copyOf(pills.keySet()));
    if (hasChanged) {
      getChildren().removeAll(pills.values());
      pills.clear();
      messages.forEach(message -> pills.put(message, createPill(message)));
      getChildren().addAll(pills.values());
    }
    return hasChanged;
  }

  boolean hasMessages() {
    return !pills.isEmpty();
  }

  private Button createPill(InFlightMessage message) {
    ClockMsg word =
        switch (message.kind()) {
          case POLL -> ClockMsg.MESSAGE_POLL;
          case VOTE -> ClockMsg.MESSAGE_VOTE;
          case CLIENT -> ClockMsg.MESSAGE_CLIENT;
          default -> ClockMsg.MESSAGE_APPEND;
        };
    Button pill =
        Buttons.of(
            "message-" + message.from() + "-" + message.to(),
            i18n.languageProperty().map(_ -> i18n.text(word, message.from())),
            () ->
                context
                    .actions()
                    .submit(new NemesisCommand.ActOnMessage(message.id(), MessageAction.DROP)),
            "step-message");
    String means =
        i18n.text(ClockMsg.MESSAGE_MEANS, Wording.of(message.from()), Wording.of(message.to()));
    pill.setTooltip(new Tooltip(means));
    pill.setAccessibleHelp(means);
    return pill;
  }

  /** Reserves the places of its parts, before those of labels that can stand anywhere. */
  void place(RingLayout ring, LabelPlacer placer) {
    links.getChildren().clear();
    pills.forEach((message, pill) -> {
      NodeId from = message.from();
      NodeId to = message.to();
      pill.setVisible(ring.hasPosition(from) && ring.hasPosition(to));
      if (pill.isVisible()) {
        drawLink(ring, from, to);
        pill.applyCss();
        pill.autosize();
        Bounds box =
            placer.reserveFirstFree(
                PLACES.stream().map(at -> boxAt(ring, from, to, at, pill)).toList());
        pill.relocate(box.getMinX(), box.getMinY());
      }
    });
  }

  private static Bounds boxAt(RingLayout ring, NodeId from, NodeId to, double at, Region pill) {
    return new BoundingBox(
        Math.rint(ring.pointX(from, to, at) - pill.getWidth() / 2),
        Math.rint(ring.pointY(from, to, at) - pill.getHeight() / 2),
        pill.getWidth(),
        pill.getHeight());
  }

  /** A line with an arrow in front of the receiver. */
  private void drawLink(RingLayout ring, NodeId from, NodeId to) {
    QuadCurve line = ring.curve(from, to);
    line.setFill(null);
    line.getStyleClass().add("step-link");
    Point2D control = new Point2D(ring.controlX(from, to), ring.controlY(from, to));
    Point2D back = control.subtract(ring.point(to)).normalize();
    Point2D aside = new Point2D(-back.getY(), back.getX()).multiply(6);
    Point2D tip = ring.point(to).add(back.multiply(ring.mark() * 0.64));
    Point2D left = tip.add(back.multiply(14)).add(aside);
    Point2D right = tip.add(back.multiply(14)).subtract(aside);
    Polygon arrow =
        new Polygon(tip.getX(), tip.getY(), left.getX(), left.getY(), right.getX(), right.getY());
    arrow.getStyleClass().add("step-arrow");
    links.getChildren().addAll(line, arrow);
  }
}
