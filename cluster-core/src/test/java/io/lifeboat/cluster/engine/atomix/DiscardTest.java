package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("integration")
class DiscardTest {
  @TempDir Path directory;

  private static <T> T part(AtomixNode node, String name, Class<T> type)
      throws ReflectiveOperationException {
    Field field = AtomixNode.class.getDeclaredField(name);
    field.setAccessible(true);
    return type.cast(field.get(node));
  }

  /** Keeps the Raft thread as busy as the engine's own tasks do at their worst. */
  private static void keepReading(GuardedContext engine, AtomicInteger foundClosed) {
    engine
        .getThreadContext()
        .execute(() -> {
          foundClosed.addAndGet(engine.getLog().isOpen() ? 0 : 1);
          keepReading(engine, foundClosed);
        });
  }

  @Test
  void skipsTasksAndFailsRequestsAfterLogCloses() throws Exception {
    AtomicInteger foundClosed = new AtomicInteger();
    GuardedContext engine;
    CompletableFuture<Void> request;
    try (LoneFollower follower = new LoneFollower(directory)) {
      engine = part(follower.node, "context", GuardedContext.class);
      request =
          part(follower.node, "thread", RaftThread.class)
              .callWithTimeout(Duration.ofDays(1), CompletableFuture::new);
      keepReading(engine, foundClosed);
      follower.report();
    }
    assertThat(engine.getLog().isOpen()).isFalse();
    assertThat(foundClosed).hasValue(0);
    assertThat(request.exceptionNow())
        .as("it was started, so it is not refused")
        .isInstanceOf(IOException.class);
  }
}
