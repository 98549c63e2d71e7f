package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.action.Endpoints;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.cluster.RingCut.Stroke;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a partition from a line dragged across the ring. It separates the endpoints on either
 * side, including the client.
 */
final class PartitionGesture {
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final CutLayer layer;
  private final Supplier<RingLayout> layout;
  private @Nullable Stroke stroke;
  private boolean pressed;

  PartitionGesture(ViewContext context, CutLayer layer, Supplier<RingLayout> layout) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    this.layer = layer;
    this.layout = layout;
  }

  /** The mouse was pressed on the background. */
  void onMousePressed(double x, double y) {
    pressed = !layout.get().places().isEmpty();
    stroke = new Stroke(x, y, x, y);
  }

  /** Handles a mouse drag. */
  void onMouseDragged(double x, double y) {
    Stroke from = stroke;
    if (!pressed || from == null) {
      return;
    }
    Stroke line = new Stroke(from.fromX(), from.fromY(), x, y);
    stroke = line;
    if (line.isLongEnough()) {
      show(line);
    } else {
      layer.hide();
    }
  }

  /** Applies the partition as previewed when the mouse is released. */
  void onMouseReleased() {
    Stroke line = stroke;
    boolean drawn = pressed && line != null && line.isLongEnough();
    cancel();
    if (drawn && line != null) {
      RingCut cut = cut(line);
      if (cut.isPartition()) {
        actions.submit(command(cut));
      } else {
        actions.refuse(command(cut), problem(cut));
      }
    }
  }

  /** Forgets the line; returns whether there was one. */
  boolean cancel() {
    boolean was = layer.isVisible();
    pressed = false;
    stroke = null;
    layer.hide();
    return was;
  }

  /** Redraws the line after a layout or language change. */
  void refresh() {
    if (layer.isVisible() && stroke != null) {
      show(stroke);
    }
  }

  private void show(Stroke line) {
    RingCut cut = cut(line);
    if (cut.isPartition()) {
      ActionItem item = actions.item("partition", command(cut));
      Text said =
          item.isPossible() ? Text.of(NemesisMsg.CUT_RELEASE, item.preview()) : item.statusText();
      layer.show(line, cut, layout.get(), i18n.text(said), item.isPossible());
    } else {
      layer.show(line, cut, layout.get(), i18n.text(problem(cut)), false);
    }
  }

  private RingCut cut(Stroke line) {
    return RingCut.of(layout.get(), endpoints(), line);
  }

  private List<NodeId> endpoints() {
    return Endpoints.all(display.latest()).stream().filter(layout.get()::hasPosition).toList();
  }

  private PartitionNodes command(RingCut cut) {
    return new PartitionNodes(cut.sideA(), cut.sideB(), display.faultDurationMsProperty().get());
  }

  private static Text problem(RingCut cut) {
    return cut.touched().isEmpty()
        ? Text.of(NemesisMsg.CUT_ALL_ON_ONE_SIDE)
        : Text.of(NemesisMsg.CUT_TOUCHES, Wording.of(cut.touched()));
  }
}
