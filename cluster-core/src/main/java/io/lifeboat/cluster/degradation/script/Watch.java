package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.model.PolicyFault;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Lets another thread see how much of its budget a task has used. Measurement starts when the task
 * runs, not when it is queued.
 */
final class Watch {
  /** The limit that was exceeded, in words. */
  record Excess(PolicyFault.Kind kind, String words) {}

  /** The measurement of one thread and one piece of work. */
  private record Begun(Thread thread, SpentTime time, long bytes) {}

  private final Budget budget;
  private volatile @Nullable Begun begun;

  Watch(Budget budget) {
    this.budget = budget;
  }

  <T> T begin(Callable<T> work) throws Exception {
    begun =
        new Begun(
            Thread.currentThread(),
            SpentTime.of(Thread.currentThread(), budget.time()),
            AllocatedBytes.ofThisThread());
    return work.call();
  }

  /** Takes a sample. Empty while no limit is exceeded. */
  Optional<Excess> excess() {
    Begun since = begun;
    if (since == null) {
      return Optional.empty();
    }
    Optional<String> tooLong = since.time().excess();
    if (tooLong.isPresent()) {
      return tooLong.map(words -> new Excess(PolicyFault.Kind.TIME, words));
    }
    return AllocatedBytes.of(since.thread()) - since.bytes() > budget.bytes()
        ? Optional.of(
            new Excess(
                PolicyFault.Kind.MEMORY, "more than " + (budget.bytes() >> 20) + " MiB of memory"))
        : Optional.empty();
  }
}
