package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConfigurationChangeGateTest {
  private final ConfigurationChangeGate gate = new ConfigurationChangeGate();

  private CompletableFuture<String> change(CompletableFuture<String> answer) {
    return gate.runExclusively(() -> answer, () -> "refused");
  }

  @Test
  void rejectsSecondChangeUntilFirstCompletes() {
    CompletableFuture<String> first = new CompletableFuture<>();
    CompletableFuture<String> passed = change(first);
    assertThat(change(new CompletableFuture<>())).isCompletedWithValue("refused");
    first.complete("done");
    assertThat(passed).isCompletedWithValue("done");
    assertThat(change(CompletableFuture.completedFuture("next"))).isCompletedWithValue("next");
  }

  @Test
  void failedChangeReleasesGate() {
    assertThat(change(CompletableFuture.failedFuture(new IllegalStateException())))
        .isCompletedExceptionally();
    assertThatThrownBy(() ->
            gate.runExclusively(
                () -> {
                  throw new IllegalStateException("at once");
                },
                () -> "refused"))
        .hasMessage("at once");
    assertThat(change(CompletableFuture.completedFuture("next"))).isCompletedWithValue("next");
  }

  @Test
  void isOpenWhenCallerGetsAnswer() {
    ConfigurationChangeGate changes = new ConfigurationChangeGate();
    CompletableFuture<String> earlier = new CompletableFuture<>();
    CompletableFuture<String> next =
        changes
            .runExclusively(() -> earlier, () -> "refused")
            .thenCompose(_ ->
                changes.runExclusively(
                    () -> CompletableFuture.completedFuture("done"), () -> "refused"));

    earlier.complete("done");

    assertThat(next).isCompletedWithValue("done");
  }
}
