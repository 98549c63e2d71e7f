package io.lifeboat.console.application.training.export;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Encodes a film as an animated PNG, which browsers play once and stop on its last frame. Each
 * frame holds only the pixels that have changed.
 */
final class AnimatedPng {
  private static final String SIGNATURE = "89504e470d0a1a0a";
  private static final byte BITS = 8;
  private static final byte INDEXED = 3;
  private static final byte KEEP_FRAME = 0;
  private static final byte DRAW_OVER = 1;
  private static final short MS_PER_SECOND = 1_000;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final int width;
  private final int height;
  private int sequence;

  private AnimatedPng(int width, int height) {
    this.width = width;
    this.height = height;
  }

  /** A single frame gives an ordinary PNG. */
  static byte[] encode(int width, int height, List<Frame> frames) {
    return new AnimatedPng(width, height).write(frames);
  }

  private byte[] write(List<Frame> frames) {
    ColourTable colours = new ColourTable(frames);
    boolean moves = frames.size() > 1;
    out.writeBytes(HexFormat.of().parseHex(SIGNATURE));
    ByteBuffer header = ByteBuffer.allocate(13);
    header.putInt(width).putInt(height).put(BITS).put(INDEXED);
    chunk("IHDR", header.array());
    if (moves) {
      chunk("acTL", ByteBuffer.allocate(8).putInt(frames.size()).putInt(1).array());
    }
    chunk("PLTE", colours.toBytes());
    chunk("tRNS", new byte[1]);
    byte[] before = new byte[width * height];
    for (int i = 0; i < frames.size(); i++) {
      byte[] pixels = colours.index(frames.get(i), before.length);
      int top = Math.max(0, Arrays.mismatch(before, pixels)) / width;
      int rows = lastChangedRow(before, pixels, top) - top + 1;
      if (moves) {
        Frame next = frames.get(Math.min(i + 1, frames.size() - 1));
        frameControl(top, rows, next.atMs() - frames.get(i).atMs());
      }
      byte[] data = deflate(changes(before, pixels, top, rows));
      if (i == 0) {
        chunk("IDAT", data);
      } else {
        chunk("fdAT", ByteBuffer.allocate(4 + data.length).putInt(sequence++).put(data).array());
      }
      before = pixels;
    }
    chunk("IEND", new byte[0]);
    return out.toByteArray();
  }

  private int lastChangedRow(byte[] before, byte[] pixels, int top) {
    int end = pixels.length;
    while (end > (top + 1) * width
        && Arrays.equals(before, end - width, end, pixels, end - width, end)) {
      end -= width;
    }
    return end / width - 1;
  }

  /** Each row starts with a zero, which says that it has no filter. */
  private byte[] changes(byte[] before, byte[] pixels, int top, int rows) {
    byte[] changed = new byte[rows * (width + 1)];
    for (int row = 0; row < rows; row++) {
      for (int x = 0; x < width; x++) {
        int at = (top + row) * width + x;
        changed[row * (width + 1) + 1 + x] =
            pixels[at] == before[at] ? ColourTable.TRANSPARENT : pixels[at];
      }
    }
    return changed;
  }

  private void frameControl(int top, int rows, long shownMs) {
    ByteBuffer control = ByteBuffer.allocate(26);
    control.putInt(sequence++).putInt(width).putInt(rows).putInt(0).putInt(top);
    control.putShort((short) Math.min(shownMs, Short.MAX_VALUE)).putShort(MS_PER_SECOND);
    control.put(KEEP_FRAME).put(DRAW_OVER);
    chunk("fcTL", control.array());
  }

  private static byte[] deflate(byte[] data) {
    try (Deflater deflater = new Deflater()) {
      deflater.setInput(data);
      deflater.finish();
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      byte[] buffer = new byte[8_192];
      while (!deflater.finished()) {
        packed.write(buffer, 0, deflater.deflate(buffer));
      }
      return packed.toByteArray();
    }
  }

  private void chunk(String type, byte[] data) {
    ByteBuffer chunk = ByteBuffer.allocate(12 + data.length);
    chunk.putInt(data.length).put(type.getBytes(StandardCharsets.US_ASCII)).put(data);
    CRC32 checksum = new CRC32();
    checksum.update(chunk.array(), 4, 4 + data.length);
    chunk.putInt((int) checksum.getValue());
    out.writeBytes(chunk.array());
  }
}
