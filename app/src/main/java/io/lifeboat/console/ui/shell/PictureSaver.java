package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.files.PngFile;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.PixelFormat;
import javafx.scene.layout.Region;
import javafx.stage.Window;

/** Saves what the window presents as a picture for a slide. */
final class PictureSaver {
  private static final int WIDTH = 1920;
  private static final int HEIGHT = 1080;

  /** A new size changes style classes, those change sizes, and canvases are drawn after that. */
  private static final int PASSES = 3;

  private static final PseudoClass SAVED = PseudoClass.getPseudoClass("saved");
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("'lifeboat-'yyyyMMdd-HHmmss", Locale.ROOT);

  private final Region root;
  private final WindowBody body;
  private final List<Node> covers;
  private final Runnable draw;
  private final FilePicker files;
  private final I18n i18n;

  /**
   * Creates the saver of one window.
   *
   * @param covers the layers that are no part of the picture
   * @param draw draws all parts of the window at once
   */
  PictureSaver(
      Region root, WindowBody body, List<Node> covers, Runnable draw, FilePicker files, I18n i18n) {
    this.root = root;
    this.body = body;
    this.covers = List.copyOf(covers);
    this.draw = draw;
    this.files = files;
    this.i18n = i18n;
  }

  /**
   * Takes the picture first, because the cluster goes on while the user chooses a file.
   *
   * @param owner the window over which the file dialog opens
   */
  void save(Window owner, Consumer<String> showMessage) {
    int[] pixels = take();
    String name = NAME.format(LocalDateTime.now(ZoneId.systemDefault())) + PngFile.SUFFIX;
    files
        .save(owner, i18n.text(SpeakerMsg.PICTURE_KIND), PngFile.SUFFIX, name)
        .ifPresent(file ->
            Thread.ofPlatform()
                .name("save-picture")
                .start(() -> {
                  Text outcome = write(file, pixels);
                  FxThread.later(() -> showMessage.accept(i18n.text(outcome)));
                }));
  }

  private static Text write(Path file, int[] pixels) {
    // The audience may read the message, so it does not name the folder.
    String name = String.valueOf(file.getFileName());
    try {
      PngFile.write(file, WIDTH, HEIGHT, pixels);
      return Text.of(SpeakerMsg.PICTURE_SAVED, name);
    } catch (IOException e) {
      return Text.of(SpeakerMsg.PICTURE_FAILED, name, FileErrorText.of(e));
    }
  }

  /** All of this happens between two frames, so the screen never shows the other size. */
  private int[] take() {
    Scene scene = root.getScene();
    Node focused = scene.getFocusOwner();
    // Hiding a layer would close it.
    covers.forEach(cover -> cover.setOpacity(0));
    body.pseudoClassStateChanged(SAVED, true);
    Runnable showTools = body.hideTools();
    try {
      layOut(WIDTH, HEIGHT);
      SnapshotParameters parameters = new SnapshotParameters();
      parameters.setViewport(new Rectangle2D(0, 0, WIDTH, HEIGHT));
      int[] pixels = new int[WIDTH * HEIGHT];
      root.snapshot(parameters, null)
          .getPixelReader()
          .getPixels(0, 0, WIDTH, HEIGHT, PixelFormat.getIntArgbInstance(), pixels, 0, WIDTH);
      return pixels;
    } finally {
      covers.forEach(cover -> cover.setOpacity(1));
      body.pseudoClassStateChanged(SAVED, false);
      root.resize(scene.getWidth(), scene.getHeight());
      root.layout();
      showTools.run();
      layOut(scene.getWidth(), scene.getHeight());
      if (focused != null) {
        focused.requestFocus();
      }
    }
  }

  private void layOut(double width, double height) {
    root.resize(width, height);
    for (int pass = 0; pass < PASSES; pass++) {
      root.applyCss();
      root.layout();
      draw.run();
    }
  }
}
