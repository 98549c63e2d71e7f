package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.model.PolicyFault;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Lets another thread see how much of its budget a task has used. Measurement starts when the task
 * runs, not when it is queued.
 */
final class BudgetMonitor {
  /** The limit that was exceeded, in words. */
  record ExceededLimit(PolicyFault.Kind kind, String words) {}

  /** The measurement of one thread and one piece of work. */
  private record Measurement(Thread thread, TimeMeter time, long bytes) {}

  private final Budget budget;
  private volatile @Nullable Measurement begun;

  BudgetMonitor(Budget budget) {
    this.budget = budget;
  }

  <T> T measure(Callable<T> work) throws Exception {
    begun =
        new Measurement(
            Thread.currentThread(),
            TimeMeter.of(Thread.currentThread(), budget.time()),
            AllocatedBytes.ofThisThread());
    return work.call();
  }

  /** Takes a sample. Empty while no limit is exceeded. */
  Optional<ExceededLimit> exceededLimit() {
    Measurement since = begun;
    if (since == null) {
      return Optional.empty();
    }
    Optional<String> tooLong = since.time().exceededLimit();
    if (tooLong.isPresent()) {
      return tooLong.map(text -> new ExceededLimit(PolicyFault.Kind.TIME, text));
    }
    return AllocatedBytes.of(since.thread()) - since.bytes() > budget.bytes()
        ? Optional.of(
            new ExceededLimit(
                PolicyFault.Kind.MEMORY, "more than " + (budget.bytes() >> 20) + " MiB of memory"))
        : Optional.empty();
  }
}
