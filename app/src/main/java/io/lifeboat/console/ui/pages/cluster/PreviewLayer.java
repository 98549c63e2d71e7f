package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.LoadBurst;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.OperatorCommand.RemoveNode;
import io.lifeboat.cluster.command.OperatorCommand.RestartNode;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.List;
import java.util.Objects;
import javafx.scene.Group;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;
import javafx.scene.shape.Shape;
import org.jspecify.annotations.Nullable;

/** Shows on the ring what the command under the pointer would do. */
final class PreviewLayer extends Group {
  PreviewLayer() {
    setId("previewed");
    setManaged(false);
    setMouseTransparent(true);
  }

  void draw(@Nullable Command command, ConsoleState state, RingLayout layout) {
    getChildren().clear();
    switch (command) {
      case KillNode c -> drawCross(c.node(), layout);
      case StopNode c -> drawCross(c.node(), layout);
      case RestartNode c -> drawCross(c.node(), layout);
      case RemoveNode c -> drawCross(c.node(), layout);
      case NemesisCommand.LoseSite c ->
          nodesOf(c.site(), state).forEach(node -> drawCross(node, layout));
      case NemesisCommand.CutSite c ->
          nodesOf(c.site(), state).forEach(node -> drawRing(node, layout));
      // With sites, the nodes cannot move to the sides of a partition.
      case PartitionNodes c when layout.isGrid() ->
          c.groupA().forEach(node -> drawRing(node, layout));
      case IsolateNode c when layout.isGrid() -> drawRing(c.node(), layout);
      case NemesisCommand.Inject c when isOnProcessOrFiles(c) ->
          drawRing(Arguments.of(c).node(), layout);
      case DisturbLinks c ->
          c.links().stream()
              .filter(link -> link.from().compareTo(link.to()) < 0)
              .forEach(link -> drawLink(link.from(), link.to(), layout));
      case LoadBurst _, Overload _ ->
          drawLink(
              NodeId.CLIENT,
              Objects.requireNonNullElse(state.service().leader(), NodeId.CLIENT),
              layout);
      case null, default -> {}
    }
  }

  private static List<NodeId> nodesOf(String name, ConsoleState state) {
    return state
        .system()
        .findSite(name)
        .map(site -> state.system().nodesIn(site, state.members().all()))
        .orElse(List.of());
  }

  private static boolean isOnProcessOrFiles(Command command) {
    CommandType type = CommandType.of(command);
    return type.description().targets().isNode()
        && (type.description().family() == Description.Family.PROCESSES
            || type.causes(FaultKind::damagesFiles));
  }

  /** The sides that the command would leave, which the ring shows in place of the present ones. */
  static PartitionSides sides(@Nullable Command command, ConsoleState state) {
    Topology topology = state.topology();
    return switch (command) {
      case PartitionNodes c ->
          PartitionSides.of(topology.withCut(c.groupA(), c.groupB()), state.service().leader());
      case IsolateNode c ->
          PartitionSides.of(topology.withIsolated(c.node()), state.service().leader());
      case null, default -> PartitionSides.NONE;
    };
  }

  private void drawRing(NodeId node, RingLayout layout) {
    if (layout.hasPosition(node)) {
      add(new Circle(layout.x(node), layout.y(node), layout.mark() * 0.9), "preview-mark");
    }
  }

  private void drawCross(NodeId node, RingLayout layout) {
    if (layout.hasPosition(node)) {
      drawRing(node, layout);
      double x = layout.x(node);
      double y = layout.y(node);
      double reach = layout.mark() * 0.64;
      add(new Line(x - reach, y - reach, x + reach, y + reach), "preview-mark");
      add(new Line(x - reach, y + reach, x + reach, y - reach), "preview-mark");
    }
  }

  private void drawLink(NodeId a, NodeId b, RingLayout layout) {
    if (layout.hasPosition(a) && layout.hasPosition(b)) {
      add(layout.curve(a, b), "preview-link");
    }
  }

  private void add(Shape shape, String styleClass) {
    shape.getStyleClass().add(styleClass);
    getChildren().add(shape);
    shape.applyCss();
  }
}
