package io.lifeboat.cluster.degradation.script;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PythonRuntimeTest {
  @ParameterizedTest
  @CsvSource({
    "Linux, amd64, true",
    "Linux, aarch64, true",
    "Mac OS X, aarch64, true",
    "Mac OS X, x86_64, false",
    "Windows 11, amd64, true",
    "Windows 11, aarch64, false"
  })
  void supportsOnlyPlatformsWithNativeLibraries(String system, String architecture, boolean runs) {
    assertThat(PythonRuntime.isSupportedPlatform(system, architecture)).isEqualTo(runs);
  }
}
