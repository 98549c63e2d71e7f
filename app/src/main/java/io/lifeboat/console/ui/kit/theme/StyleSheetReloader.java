package io.lifeboat.console.ui.kit.theme;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Loads style sheets from a folder and reloads them on every save, for development. The system
 * property {@value #PROPERTY} names the folder.
 */
public final class StyleSheetReloader {
  static final String PROPERTY = "lifeboat.styles";
  private static final Duration LOOK = Duration.millis(500);

  private StyleSheetReloader() {}

  /** The sheet's file; null unless a folder is named. */
  static @Nullable String sheet(String name) {
    String folder = System.getProperty(PROPERTY);
    return folder == null ? null : sheet(folder, name);
  }

  static String sheet(String folder, String name) {
    File file = Path.of(folder, name + ".css").toFile();
    // JavaFX caches style sheets by URL, so each version needs a new one.
    return file.toURI() + "?" + file.lastModified();
  }

  /**
   * Calls back on the JavaFX thread after a sheet was saved; does nothing unless a folder is named.
   */
  public static void onChange(Runnable listener) {
    String folder = System.getProperty(PROPERTY);
    if (folder == null) {
      return;
    }
    long[] last = {lastModified(folder)};
    Timeline looking =
        new Timeline(
            new KeyFrame(
                LOOK,
                e -> {
                  long now = lastModified(folder);
                  if (now != last[0]) {
                    last[0] = now;
                    listener.run();
                  }
                }));
    looking.setCycleCount(Animation.INDEFINITE);
    looking.play();
  }

  private static long lastModified(String folder) {
    File[] sheets = new File(folder).listFiles((in, name) -> name.endsWith(".css"));
    return sheets == null ? 0 : Arrays.stream(sheets).mapToLong(File::lastModified).max().orElse(0);
  }
}
