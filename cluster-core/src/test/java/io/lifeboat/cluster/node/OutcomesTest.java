package io.lifeboat.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class OutcomesTest {
  @Test
  void detectsTimeoutThroughChainedFutures() {
    AtomicReference<Throwable> seen = new AtomicReference<>();
    CompletableFuture.failedFuture(new TimeoutException("no answer"))
        .thenRun(() -> {})
        .thenRun(() -> {})
        .whenComplete((done, error) -> seen.set(error));

    assertThat(seen.get()).isInstanceOf(CompletionException.class);
    assertThat(Outcomes.isTimeout(seen.get())).isTrue();
    assertThat(Outcomes.isTimeout(new TimeoutException("no answer"))).isTrue();
    assertThat(Outcomes.isTimeout(new IllegalStateException("refused"))).isFalse();
  }

  @Test
  void timeoutMessageOmitsExceptionClass() {
    assertThat(Outcomes.ofError(new CompletionException(new TimeoutException())).detail())
        .isEqualTo("no answer from the node: the time limit expired");
  }
}
