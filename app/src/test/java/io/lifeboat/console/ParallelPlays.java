package io.lifeboat.console;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Runs tests in real time three at once, because they mostly wait. Each has its own result. */
public final class ParallelPlays {
  public static final int AT_ONCE = 3;

  private ParallelPlays() {}

  /** Starts the plays, and returns tests that wait for them. */
  public static Stream<DynamicTest> start(Stream<DynamicTest> plays) {
    ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE);
    List<DynamicTest> started = plays.map(play -> start(play, pool)).toList();
    return started.stream().onClose(pool::close);
  }

  private static DynamicTest start(DynamicTest play, ExecutorService pool) {
    Future<Optional<Throwable>> result = pool.submit(() -> failureOf(play));
    return DynamicTest.dynamicTest(
        play.getDisplayName(),
        () -> {
          Optional<Throwable> failure = result.get();
          if (failure.isPresent()) {
            throw failure.get();
          }
        });
  }

  private static Optional<Throwable> failureOf(DynamicTest play) {
    try {
      play.getExecutable().execute();
      return Optional.empty();
    } catch (Throwable failure) {
      return Optional.of(failure);
    }
  }
}
