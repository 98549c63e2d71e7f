package io.lifeboat.console.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class GraphicsCardTest {
  @TempDir private Path devices;

  @ParameterizedTest
  @ValueSource(strings = {"dri/renderD128", "nvidiactl", "dxg"})
  void detectsCardByDeviceFile(String device) throws IOException {
    Path file = devices.resolve(device);
    Files.createDirectories(file.getParent());
    Files.createFile(file);

    assertThat(GraphicsCard.isPresentIn(devices)).isTrue();
  }

  @Test
  void ignoresDisplayOnlyDevice() throws IOException {
    Files.createDirectories(devices.resolve("dri"));
    Files.createFile(devices.resolve("dri/card0"));

    assertThat(GraphicsCard.isPresentIn(devices)).isFalse();
  }
}
