package io.lifeboat.console.application.files;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Writes opaque pictures. */
public final class PngFile {
  public static final String SUFFIX = ".png";

  private PngFile() {}

  /** Writes the pixels, given row by row as ARGB. */
  public static void write(Path file, int width, int height, int[] pixels) throws IOException {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, width, height, pixels, 0, width);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    // By default, ImageIO would keep a copy in the temporary directory.
    try (ImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
      ImageIO.write(image, "png", out);
    }
    Files.write(file, bytes.toByteArray());
  }
}
