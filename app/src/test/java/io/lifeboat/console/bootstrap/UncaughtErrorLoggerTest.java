package io.lifeboat.console.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class UncaughtErrorLoggerTest {
  @Test
  void javaFxShutdownHookIsAccessible() throws ReflectiveOperationException {
    assertThat(ToolkitLifecycle.shutdownHookField().getType()).isEqualTo(Thread.class);
  }

  @Test
  void reportsRejectedTaskWhileRunningAndShowsOnlyFirstError() {
    List<Throwable> shown = new ArrayList<>();
    UncaughtErrorLogger errors = new UncaughtErrorLogger(shown::add);
    Throwable first = new RejectedExecutionException("planted");
    errors.uncaughtException(Thread.currentThread(), first);
    errors.uncaughtException(Thread.currentThread(), new IllegalStateException("planted"));
    assertThat(shown).containsExactly(first);
  }
}
