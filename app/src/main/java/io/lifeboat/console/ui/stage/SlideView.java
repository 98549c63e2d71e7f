package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.training.demo.StageSlide;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** A title with a few lines, a picture, or both. */
final class SlideView extends VBox {
  private final I18n i18n;
  private final Label title = Labels.withId(Labels.wrapping(), "slide-title");
  private final VBox lines = Boxes.column("slide-lines");
  private final ImageView image = new ImageView();
  private final StackPane frame = new StackPane(image);
  private List<String> words = List.of();
  private @Nullable StageSlide shown;

  SlideView(I18n i18n) {
    this.i18n = i18n;
    setId("slide");
    setMinSize(0, 0);
    lines.setMaxWidth(USE_PREF_SIZE);
    image.setId("slide-picture");
    image.setPreserveRatio(true);
    image.fitWidthProperty().bind(frame.widthProperty());
    image.fitHeightProperty().bind(frame.heightProperty());
    frame.setMinSize(0, 0);
    frame.setPrefSize(0, 0);
    setVgrow(frame, Priority.ALWAYS);
    getChildren().addAll(title, lines, frame);
  }

  void show(StageSlide slide, @Nullable Path talk) {
    if (slide.equals(shown) && words.equals(slide.words(i18n.language()))) {
      return;
    }
    shown = slide;
    words = slide.words(i18n.language());
    Labels.showOrHide(title, slide.title() == null ? null : words.getFirst());
    lines
        .getChildren()
        .setAll(
            slide.lines().stream()
                .map(line -> Labels.of("•  " + line.in(i18n.language())))
                .toList());
    Labels.setShown(lines, !slide.lines().isEmpty());
    String picture = slide.picture();
    image.setImage(
        picture == null || talk == null
            ? null
            : new Image(talk.resolveSibling(picture).toUri().toString()));
    Labels.setShown(frame, image.getImage() != null);
  }
}
