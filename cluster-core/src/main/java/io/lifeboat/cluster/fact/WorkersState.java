package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.WorkerTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The workers that write to the ledger: an immutable fold of facts.
 *
 * @param times null if there are no workers, or if they are the user's own program
 * @param all in the order in which they appeared
 * @param highestToken the highest that any of them has had
 * @param areTokensSetBack whether the latest token of Lifeboat's workers was not above all earlier
 *     ones, as after a restore
 */
public record WorkersState(
    @Nullable LeaseTimes times, List<Worker> all, long highestToken, boolean areTokensSetBack) {
  public static final WorkersState NONE = new WorkersState(null, List.of(), 0, false);

  public WorkersState {
    all = List.copyOf(all);
  }

  /** The same object if the fact changes nothing. */
  public WorkersState next(Fact fact) {
    return switch (fact) {
      case Fact.LeaseTimesSet f -> new WorkersState(f.times(), all, highestToken, areTokensSetBack);
      case Fact.WorkerChanged f -> with(f.worker());
      case Fact.WorkersRemoved _ -> NONE;
      default -> this;
    };
  }

  private WorkersState with(Worker next) {
    Optional<Worker> before = named(next.name());
    List<Worker> changed = new ArrayList<>(all);
    before.ifPresentOrElse(was -> changed.set(all.indexOf(was), next), () -> changed.add(next));
    boolean hasNewToken =
        times != null && next.token() > 0 && next.token() != before.map(Worker::token).orElse(0L);
    return new WorkersState(
        times,
        changed,
        Math.max(highestToken, next.token()),
        hasNewToken ? next.token() <= highestToken : areTokensSetBack);
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  /** Of such workers, only their reports to the ledger are known. */
  public boolean isOwnProgram() {
    return times == null && !isEmpty();
  }

  public List<Worker> working() {
    return all.stream().filter(Worker::works).toList();
  }

  public Optional<Worker> named(String name) {
    return all.stream().filter(worker -> worker.name().equals(name)).findFirst();
  }

  public Optional<Worker> find(WorkerTarget target) {
    return switch (target) {
      case A, B -> named(target.name());
      case ACTIVE ->
          all.stream()
              .filter(each -> each.token() > 0)
              .max(Comparator.comparingLong(Worker::token));
      case STANDBY -> all.stream().filter(each -> each.token() == 0).findFirst();
    };
  }
}
