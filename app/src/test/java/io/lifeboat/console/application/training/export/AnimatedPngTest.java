package io.lifeboat.console.application.training.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class AnimatedPngTest {
  private static final int WIDTH = 300;
  private static final int HEIGHT = 40;

  private static int[] decode(List<Frame> frames) throws IOException {
    BufferedImage image =
        ImageIO.read(new ByteArrayInputStream(AnimatedPng.encode(WIDTH, HEIGHT, frames)));
    return image.getRGB(0, 0, WIDTH, HEIGHT, null, 0, WIDTH);
  }

  private static int[] noise() {
    return new Random(1).ints(WIDTH * HEIGHT).map(rgb -> rgb | 0xff000000).toArray();
  }

  @Test
  void fewColoursStayExact() throws IOException {
    int[] pixels = new int[WIDTH * HEIGHT];
    Arrays.fill(pixels, 0xff000000);
    Arrays.fill(pixels, 700, 2_000, 0xff005f56);
    pixels[pixels.length - 1] = 0xffffffff;

    assertThat(decode(List.of(new Frame(0, pixels)))).isEqualTo(pixels);
  }

  @Test
  void largeAreaStaysExactAmongThousandsOfColours() throws IOException {
    int[] pixels = noise();
    Arrays.fill(pixels, 0, 500, 0xffc9302c);

    int[] decoded = decode(List.of(new Frame(0, pixels)));

    assertThat(Arrays.copyOf(decoded, 500)).containsOnly(0xffc9302c);
    assertThat(Arrays.stream(decoded).allMatch(argb -> argb >>> 24 == 0xff)).isTrue();
  }

  @Test
  void unchangedFramesTakeAlmostNoSpace() {
    List<Frame> frames = IntStream.range(0, 11).mapToObj(i -> new Frame(i, noise())).toList();

    assertThat(AnimatedPng.encode(WIDTH, HEIGHT, frames).length)
        .isLessThan(AnimatedPng.encode(WIDTH, HEIGHT, frames.subList(0, 1)).length + 1_000);
  }
}
