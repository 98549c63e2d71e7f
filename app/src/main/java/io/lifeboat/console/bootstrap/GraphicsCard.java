package io.lifeboat.console.bootstrap;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether JavaFX can find a graphics card. On Linux, JavaFX looks for one by loading OpenGL.
 * Without a card, that loads a shader compiler, which takes 45 MB of memory and is then not used.
 */
public final class GraphicsCard {
  private static final Logger log = LoggerFactory.getLogger(GraphicsCard.class);
  private static final String RENDERERS = "prism.order";

  /** Device files that indicate a usable card: generic, NVIDIA and WSL. */
  private static final List<String> DEVICES = List.of("dri/renderD*", "nvidiactl", "dxg");

  private GraphicsCard() {}

  /** Call before JavaFX starts. Command-line settings take precedence. */
  public static void detect() {
    if (System.getProperty("os.name", "").startsWith("Linux")
        && System.getProperty(RENDERERS) == null
        && !isPresentIn(Path.of("/dev"))) {
      System.setProperty(RENDERERS, "sw");
    }
  }

  static boolean isPresentIn(Path devices) {
    return DEVICES.stream().map(devices::resolve).anyMatch(GraphicsCard::exists);
  }

  private static boolean exists(Path pattern) {
    Path folder = pattern.getParent();
    Path name = pattern.getFileName();
    if (folder == null || name == null || !Files.isDirectory(folder)) {
      return false;
    }
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, name.toString())) {
      return found.iterator().hasNext();
    } catch (IOException e) {
      log.debug("{} cannot be read: as if there were a graphics card", folder, e);
      return true;
    }
  }
}
