package io.lifeboat.console.ui.stage.export;

import io.lifeboat.console.application.training.export.Film;
import io.lifeboat.console.application.training.export.Frame;
import io.lifeboat.console.application.training.export.Slide;
import io.lifeboat.console.ui.kit.fx.NodeCaches;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.SnapshotParameters;
import javafx.scene.control.Label;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;

/** Takes pictures of a stage that is on no screen, in the size of a film. */
final class StageCamera {
  private static final String CAPTION = "#caption-title";
  private static final String CAPTION_LINE = "#caption-line";

  /**
   * The page has the caption as text. The lines of the cards speak of a live stage and its keys.
   */
  private static final List<String> LEFT_OUT =
      List.of(CAPTION, CAPTION_LINE, "#title-card-line", "#closing-line");

  /** A new size changes style classes, those change sizes, and canvases are drawn after that. */
  private static final int PASSES = 3;

  private final Parent root;
  private final Runnable draw;
  private final WritableImage image = new WritableImage(Film.WIDTH, Film.HEIGHT);
  private final int[] pixels = new int[Film.WIDTH * Film.HEIGHT];

  /**
   * @param draw draws all parts of the window at once
   */
  StageCamera(Parent root, Runnable draw) {
    this.root = root;
    this.draw = draw;
  }

  /** Gets ready for a stage that has just changed its picture. */
  void prepare() {
    root.resize(Film.WIDTH, Film.HEIGHT);
    for (int pass = 0; pass < PASSES; pass++) {
      root.applyCss();
      root.layout();
      draw.run();
    }
    LEFT_OUT.forEach(id -> root.lookupAll(id).forEach(words -> words.setOpacity(0)));
  }

  Frame take(long atMs) {
    // The window takes its own size back whenever that changes.
    if (root.getLayoutBounds().getWidth() != Film.WIDTH) {
      prepare();
    }
    // A node outside its window is never painted there, and its cached picture may go stale.
    NodeCaches.turnOff(root);
    SnapshotParameters parameters = new SnapshotParameters();
    parameters.setViewport(new Rectangle2D(0, 0, Film.WIDTH, Film.HEIGHT));
    root.snapshot(parameters, image)
        .getPixelReader()
        .getPixels(
            0,
            0,
            Film.WIDTH,
            Film.HEIGHT,
            PixelFormat.getIntArgbPreInstance(),
            pixels,
            0,
            Film.WIDTH);
    return new Frame(atMs, pixels);
  }

  String caption() {
    return label(CAPTION).getText();
  }

  Slide.Place captionPlace() {
    Label caption = label(CAPTION);
    Bounds top = caption.localToScene(caption.getLayoutBounds());
    Label line = label(CAPTION_LINE);
    double bottom = line.localToScene(line.getLayoutBounds()).getMaxY();
    return new Slide.Place(
        top.getMinX(),
        top.getMinY(),
        top.getWidth(),
        bottom - top.getMinY(),
        caption.getFont().getSize());
  }

  private Label label(String id) {
    return (Label) Objects.requireNonNull(root.lookup(id), id);
  }

  /** The texts that a picture shows of these nodes, in their order. */
  static String words(List<Node> nodes) {
    return nodes.stream().flatMap(StageCamera::texts).collect(Collectors.joining(" · "));
  }

  private static Stream<String> texts(Node node) {
    if (!node.isVisible() || node.getOpacity() == 0) {
      return Stream.empty();
    }
    return switch (node) {
      case Label label -> Stream.ofNullable(label.getText()).filter(text -> !text.isBlank());
      case Parent parent -> parent.getChildrenUnmodifiable().stream().flatMap(StageCamera::texts);
      default -> Stream.empty();
    };
  }
}
