package io.lifeboat.console.application.training;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DynamicTest;

/** Plays in real time mostly wait, so several run at once. Each is reported as its own test. */
public final class ConcurrentPlays implements AutoCloseable {
  /** How many fit on two cores. */
  public static final int USUAL = 3;

  private final ExecutorService pool;
  private final List<DynamicTest> tests = new ArrayList<>();

  /** A play with its assertions. */
  public interface Play {
    void run() throws Exception;
  }

  public ConcurrentPlays(int atOnce) {
    pool = Executors.newFixedThreadPool(atOnce);
  }

  /** The play's test fails with what it throws. */
  public Future<?> start(String name, Play play) {
    Future<?> result =
        pool.submit(() -> {
          play.run();
          return null;
        });
    tests.add(DynamicTest.dynamicTest(name, () -> rethrow(result)));
    return result;
  }

  private static void rethrow(Future<?> result) throws Throwable {
    try {
      result.get();
    } catch (ExecutionException e) {
      throw e.getCause();
    }
  }

  public List<DynamicTest> tests() {
    return List.copyOf(tests);
  }

  /** Waits for all plays, so that they run within the time limit of their test factory. */
  @Override
  public void close() {
    pool.close();
  }
}
