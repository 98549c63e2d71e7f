package io.lifeboat.console.gui;

import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;

/** A GIF that plays at the speed at which it was taken. Each frame holds only what has changed. */
final class Animation {
  private static final String FORMAT = "javax_imageio_gif_image_1.0";
  private static final int TRANSPARENT = 255;
  private static final long NANOS_PER_HUNDREDTH = 10_000_000;
  private static final int LAST_HUNDREDTHS = 200;

  private final List<Frame> frames = new ArrayList<>();

  private record Frame(WritableImage image, long nanos) {
    int[] pixels() {
      int width = (int) image.getWidth();
      int height = (int) image.getHeight();
      int[] argb = new int[width * height];
      image
          .getPixelReader()
          .getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), argb, 0, width);
      return argb;
    }
  }

  void add(WritableImage image) {
    frames.add(new Frame(image, System.nanoTime()));
  }

  void write(Path file) throws IOException {
    int[] palette = palette();
    IndexColorModel colours =
        new IndexColorModel(8, palette.length, palette, 0, false, TRANSPARENT, 0);
    Map<Integer, Integer> nearest = new HashMap<>();
    int width = (int) frames.getFirst().image.getWidth();
    ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
    Files.deleteIfExists(file);
    try (ImageOutputStream out = ImageIO.createImageOutputStream(file.toFile())) {
      writer.setOutput(out);
      writer.prepareWriteSequence(null);
      int[] before = new int[frames.getFirst().pixels().length];
      for (int i = 0; i < frames.size(); i++) {
        int[] now = frames.get(i).pixels();
        BufferedImage image =
            new BufferedImage(width, now.length / width, BufferedImage.TYPE_BYTE_INDEXED, colours);
        for (int at = 0; at < now.length; at++) {
          int index =
              now[at] == before[at]
                  ? TRANSPARENT
                  : nearest.computeIfAbsent(now[at], argb -> nearest(argb, palette));
          image.getRaster().setSample(at % width, at / width, 0, index);
        }
        long shown =
            i + 1 < frames.size()
                ? (frames.get(i + 1).nanos - frames.get(i).nanos) / NANOS_PER_HUNDREDTH
                : LAST_HUNDREDTHS;
        writer.writeToSequence(
            new IIOImage(image, null, metadata(writer, image, shown, i == 0)), null);
        before = now;
      }
      writer.endWriteSequence();
    }
  }

  /** The most frequent colours of the first, the middle and the last frame. */
  private int[] palette() {
    Map<Integer, Long> counts =
        Stream.of(frames.getFirst(), frames.get(frames.size() / 2), frames.getLast())
            .flatMap(frame -> Arrays.stream(frame.pixels()).boxed())
            .collect(Collectors.groupingBy(argb -> argb, Collectors.counting()));
    return Arrays.copyOf(
        counts.keySet().stream()
            .sorted(Comparator.comparingLong(argb -> -counts.get(argb)))
            .mapToInt(argb -> argb)
            .toArray(),
        TRANSPARENT + 1);
  }

  private static int nearest(int argb, int[] palette) {
    ToIntFunction<Integer> distance =
        index ->
            IntStream.of(0, 8, 16)
                .map(shift -> Math.abs((argb >> shift & 255) - (palette[index] >> shift & 255)))
                .sum();
    return IntStream.range(0, TRANSPARENT)
        .boxed()
        .min(Comparator.comparingInt(distance))
        .orElseThrow();
  }

  private static IIOMetadata metadata(
      ImageWriter writer, BufferedImage image, long hundredths, boolean first) throws IOException {
    IIOMetadata metadata =
        writer.getDefaultImageMetadata(ImageTypeSpecifier.createFromRenderedImage(image), null);
    IIOMetadataNode root = new IIOMetadataNode(FORMAT);
    root.appendChild(
        node(
            "GraphicControlExtension",
            Map.of(
                "disposalMethod",
                "doNotDispose",
                "userInputFlag",
                "FALSE",
                "transparentColorFlag",
                "TRUE",
                "transparentColorIndex",
                String.valueOf(TRANSPARENT),
                "delayTime",
                String.valueOf(hundredths))));
    if (first) {
      IIOMetadataNode loop =
          node(
              "ApplicationExtension",
              Map.of("applicationID", "NETSCAPE", "authenticationCode", "2.0"));
      loop.setUserObject(new byte[] {1, 0, 0});
      root.appendChild(new IIOMetadataNode("ApplicationExtensions")).appendChild(loop);
    }
    metadata.mergeTree(FORMAT, root);
    return metadata;
  }

  private static IIOMetadataNode node(String name, Map<String, String> attributes) {
    IIOMetadataNode node = new IIOMetadataNode(name);
    attributes.forEach(node::setAttribute);
    return node;
  }
}
