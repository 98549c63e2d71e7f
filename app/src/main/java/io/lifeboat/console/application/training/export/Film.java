package io.lifeboat.console.application.training.export;

import java.util.Base64;
import java.util.List;

/**
 * The pictures of one slide, as PNG files in Base64.
 *
 * @param still the last frame
 * @param motion all frames; empty if there is only one
 */
public record Film(String still, String motion) {
  public static final int WIDTH = 1920;
  public static final int HEIGHT = 1080;

  /** Encodes at least one frame, which may take seconds. */
  public static Film of(List<Frame> frames) {
    return new Film(encode(List.of(frames.getLast())), frames.size() > 1 ? encode(frames) : "");
  }

  private static String encode(List<Frame> frames) {
    return Base64.getEncoder().encodeToString(AnimatedPng.encode(WIDTH, HEIGHT, frames));
  }
}
