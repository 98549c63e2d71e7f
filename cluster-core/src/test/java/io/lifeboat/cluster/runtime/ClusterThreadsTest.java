package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.environment.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ClusterThreadsTest {
  /** Longer than a test may take, so that a thread that waits for itself fails it. */
  private static final long LIMIT_MS = TimeUnit.HOURS.toMillis(1);

  private final ClusterThreads threads = new ClusterThreads(Environment.system());

  @Test
  void stopReturnsAfterAllThreadsHaveEnded() throws Exception {
    List<Thread> all = startAllExceptConductor();
    all.add(threads.conductor.submit(Thread::currentThread).get());

    threads.stopAndJoin(LIMIT_MS);

    assertThat(all).noneMatch(Thread::isAlive);
  }

  @Test
  void stopOnConductorWaitsOnlyForOtherThreads() throws Exception {
    List<Thread> others = startAllExceptConductor();

    var alive =
        threads.conductor.submit(() -> {
          threads.stopAndJoin(LIMIT_MS);
          return others.stream().filter(Thread::isAlive).toList();
        });

    assertThat(alive.get()).isEmpty();
  }

  private List<Thread> startAllExceptConductor() throws Exception {
    List<Thread> started = new ArrayList<>();
    for (ExecutorService executor :
        List.of(threads.workload, threads.network, threads.copies, threads.backups)) {
      started.add(executor.submit(Thread::currentThread).get());
    }
    return started;
  }
}
