package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class LateMachineRetryTest {
  private static final long LATE_MS = 1_000_000;
  private static final long NEVER_LATE_MS = -1_000_000;

  private static int failuresLeft;
  private static int cleanUps;

  @TempDir Path folder;

  @EnabledIf("isPlanted")
  static class Planted {
    static boolean isPlanted(ExtensionContext context) {
      return context.getConfigurationParameter(LateMachineRetry.PLANTED_DELAY).isPresent();
    }

    @AfterEach
    void cleanUp() {
      cleanUps++;
    }

    @NeedsTiming
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void timed(int unused) {
      failIfPlanted();
    }

    @Test
    void untimed() {
      failIfPlanted();
    }

    private static void failIfPlanted() {
      assertThat(failuresLeft--).as("planted").isNotPositive();
    }
  }

  private List<String> failuresOf(String method, int failures, long delayMs) {
    failuresLeft = failures;
    cleanUps = 0;
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(Planted.class.getName() + "#" + method))
                .configurationParameter(LateMachineRetry.PLANTED_DELAY, Long.toString(delayMs))
                .configurationParameter(LateMachineRetry.LIST, folder.resolve("list").toString())
                .build(),
            listener);
    return listener.getSummary().getFailures().stream()
        .map(failure -> failure.getException().getMessage())
        .toList();
  }

  @Test
  void failedCaseOnLateMachineIsRepeatedAndListed() {
    assertThat(failuresOf("timed(int)", 1, LATE_MS)).isEmpty();
    assertThat(cleanUps).isEqualTo(3);
    assertThat(folder.resolve("list")).content().hasLineCount(1).contains("Planted [1]", "late");
  }

  @Test
  void secondFailureSaysThatMachineWasLate() {
    assertThat(failuresOf("timed(int)", 2, LATE_MS))
        .singleElement()
        .asString()
        .contains("Failed twice", "too late for this test");
  }

  @Test
  void failureOnPunctualMachineOrOfOtherTestStands() {
    assertThat(failuresOf("timed(int)", 1, NEVER_LATE_MS))
        .singleElement()
        .asString()
        .contains("planted");
    assertThat(failuresOf("untimed", 1, LATE_MS)).singleElement().asString().contains("planted");
    assertThat(folder.resolve("list")).doesNotExist();
  }
}
