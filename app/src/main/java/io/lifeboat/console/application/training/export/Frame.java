package io.lifeboat.console.application.training.export;

import java.util.stream.IntStream;

/** One opaque picture of a film. It is kept as runs of one colour, because most of it is empty. */
public final class Frame {
  private static final int LONGEST_RUN = 255;
  private static final int RGB = 0xffffff;

  private final long atMs;

  /** The length of each run in the highest byte, and its colour in the others. */
  private final int[] runs;

  /** Receives the runs of a frame, row by row. */
  interface RunVisitor {
    void visit(int start, int length, int rgb);
  }

  /**
   * Copies the pixels, given row by row as ARGB.
   *
   * @param atMs when the picture was taken
   */
  public Frame(long atMs, int[] pixels) {
    this.atMs = atMs;
    IntStream.Builder found = IntStream.builder();
    int start = 0;
    for (int end = 1; end <= pixels.length; end++) {
      if (end == pixels.length || pixels[end] != pixels[start] || end - start == LONGEST_RUN) {
        found.add(((end - start) << 24) | (pixels[start] & RGB));
        start = end;
      }
    }
    runs = found.build().toArray();
  }

  long atMs() {
    return atMs;
  }

  void forEachRun(RunVisitor visitor) {
    int start = 0;
    for (int run : runs) {
      visitor.visit(start, run >>> 24, run & RGB);
      start += run >>> 24;
    }
  }
}
