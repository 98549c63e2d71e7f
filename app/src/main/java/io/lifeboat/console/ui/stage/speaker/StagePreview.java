package io.lifeboat.console.ui.stage.speaker;

import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.ImageView;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Region;
import javafx.scene.transform.Transform;
import org.jspecify.annotations.Nullable;

/** A small picture of the stage. */
final class StagePreview extends Region {
  private final ImageView view = new ImageView();
  private @Nullable WritableImage image;

  StagePreview() {
    setId("speaker-preview");
    view.setPreserveRatio(true);
    view.setManaged(false);
    getChildren().add(view);
  }

  /** Renders the stage at the size of this node, which costs less than scaling a large picture. */
  void show(Scene stage) {
    double scale =
        Math.min(getWidth() / stage.getWidth(), getHeight() / stage.getHeight())
            * getScene().getWindow().getRenderScaleX();
    int width = (int) (stage.getWidth() * scale);
    int height = (int) (stage.getHeight() * scale);
    if (width < 1 || height < 1) {
      return;
    }
    if (image == null || image.getWidth() != width || image.getHeight() != height) {
      image = new WritableImage(width, height);
      requestLayout();
    }
    SnapshotParameters parameters = new SnapshotParameters();
    parameters.setTransform(Transform.scale(scale, scale));
    parameters.setViewport(new Rectangle2D(0, 0, width, height));
    view.setImage(stage.getRoot().snapshot(parameters, image));
  }

  @Override
  protected void layoutChildren() {
    if (image != null) {
      double scale = getScene().getWindow().getRenderScaleX();
      view.setFitWidth(Math.min(getWidth(), image.getWidth() / scale));
      view.setFitHeight(Math.min(getHeight(), image.getHeight() / scale));
      view.relocate(
          snapPositionX((getWidth() - view.getLayoutBounds().getWidth()) / 2),
          snapPositionY((getHeight() - view.getLayoutBounds().getHeight()) / 2));
    }
  }
}
