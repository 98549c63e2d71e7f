package io.lifeboat.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FinishImageTest {
  @Test
  void addsCacheOptions() {
    String settings = "[JavaOptions]\njava-options=-Xmx1g\n";
    String expected = FinishImage.withCache(settings, "a.aot");

    assertThat(expected).startsWith("[JavaOptions]\njava-options=-XX:AOTCache=$APPDIR/a.aot\n");
    assertThat(expected).contains("\njava-options=-XX:+VerifySharedSpaces\n");
  }
}
