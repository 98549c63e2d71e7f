package io.lifeboat.console.application.training.export;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The at most 255 colours of a film. Those of large areas stay exact, and the many shades at the
 * edges of letters share the rest.
 */
final class ColourTable {
  /** The index of a pixel that stays as it was in the frame before. */
  static final byte TRANSPARENT = 0;

  private static final int MOST = 255;

  /** Shades that are closer than this in each channel look the same, and would cost space. */
  private static final int CLOSE = 6;

  private final List<Integer> colours;
  private final Map<Integer, Byte> indexes = new HashMap<>();

  ColourTable(List<Frame> frames) {
    Map<Integer, Long> areas = new HashMap<>();
    frames.forEach(
        frame -> frame.forEachRun((_, length, rgb) -> areas.merge(rgb, (long) length, Long::sum)));
    List<Integer> byArea =
        areas.entrySet().stream()
            .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
            .map(Map.Entry::getKey)
            .toList();
    List<Integer> chosen = spread(byArea, CLOSE);
    for (int gap = CLOSE + 2; chosen.size() > MOST; gap += 2) {
      chosen = spread(byArea, gap);
    }
    colours = chosen;
  }

  private static List<Integer> spread(List<Integer> candidates, int gap) {
    List<Integer> chosen = new ArrayList<>();
    for (int colour : candidates) {
      if (chosen.size() <= MOST && chosen.stream().allMatch(it -> distance(it, colour) >= gap)) {
        chosen.add(colour);
      }
    }
    return chosen;
  }

  private static int distance(int one, int other) {
    int most = 0;
    for (int shift = 0; shift < 24; shift += 8) {
      most = Math.max(most, Math.abs(((one >> shift) & 0xff) - ((other >> shift) & 0xff)));
    }
    return most;
  }

  /** The index of each pixel's colour. */
  byte[] index(Frame frame, int size) {
    byte[] pixels = new byte[size];
    frame.forEachRun((start, length, rgb) ->
        Arrays.fill(pixels, start, start + length, indexes.computeIfAbsent(rgb, this::nearest)));
    return pixels;
  }

  private byte nearest(int rgb) {
    int place =
        IntStream.range(0, colours.size())
            .boxed()
            .min(Comparator.comparingInt(each -> distance(colours.get(each), rgb)))
            .orElseThrow();
    return (byte) (place + 1);
  }

  /** Red, green and blue of each index. */
  byte[] toBytes() {
    ByteBuffer bytes = ByteBuffer.allocate(3 * (colours.size() + 1)).position(3);
    for (int rgb : colours) {
      bytes.put((byte) (rgb >> 16)).put((byte) (rgb >> 8)).put((byte) rgb);
    }
    return bytes.array();
  }
}
