package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.training.drill.DrillReducer.Course;
import io.lifeboat.console.application.training.drill.DrillReducer.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the course of a recorded drill, with the same result as {@link DrillReducer}. A score
 * needs less than a window: no event log and few of the levels. It needs the trainee's state only
 * for the acknowledged alarms. A second thread computes that state, in batches, as long as an
 * acknowledgement may follow.
 */
final class CourseReader implements AutoCloseable {
  private static final int BATCH = 1_024;

  /** How many batches the second thread may be behind, so that neither waits for the other. */
  private static final int AHEAD = 4;

  private final ExecutorService second =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("trainee-picture").factory());
  private final Deque<Batch> batches = new ArrayDeque<>();
  private List<FactRecord> waiting = new ArrayList<>(BATCH);
  private boolean waitingNeedAlarms;
  private ConsoleReducer truth = ConsoleReducer.blank();
  private TraineeView filter = TraineeView.START;
  private ConsoleReducer seen = ConsoleReducer.ofTrainee();
  private @Nullable Course course;

  /**
   * Facts with the states around them.
   *
   * @param states the true state before the first fact and after each one
   * @param traineeBefore the trainee's state before each fact
   */
  private record Batch(
      List<FactRecord> facts,
      List<ConsoleState> states,
      CompletableFuture<List<ConsoleState>> traineeBefore) {}

  /**
   * Adds a fact, which may be processed later.
   *
   * @param mayAcknowledge whether this fact or a later one may acknowledge an alarm
   */
  void take(FactRecord record, boolean mayAcknowledge) {
    if (hasEnded()) {
      return;
    }
    waitingNeedAlarms |= mayAcknowledge;
    waiting.add(record);
    if (waiting.size() == BATCH) {
      fold(AHEAD);
    }
  }

  /** The drill after all facts so far, or null before its start. */
  @Nullable Course course() {
    fold(0);
    return course;
  }

  /** Whether the drill has ended. Later facts do not change it. */
  boolean isOver() {
    fold(0);
    return hasEnded();
  }

  private boolean hasEnded() {
    return course != null && course.end() != null;
  }

  /** Processes the waiting facts, and judges all but this many batches. */
  private void fold(int left) {
    if (!waiting.isEmpty() && !hasEnded()) {
      batches.add(states(waiting));
      waiting = new ArrayList<>(BATCH);
      waitingNeedAlarms = false;
    }
    while (batches.size() > left && !hasEnded()) {
      judge(batches.remove());
    }
  }

  private Batch states(List<FactRecord> facts) {
    CompletableFuture<List<ConsoleState>> traineeBefore =
        waitingNeedAlarms
            ? CompletableFuture.supplyAsync(() -> seenBefore(facts), second)
            : CompletableFuture.completedFuture(
                Collections.nCopies(facts.size(), ConsoleState.BLANK_OF_TRAINEE));
    List<ConsoleState> states = new ArrayList<>(facts.size() + 1);
    states.add(truth.state());
    for (FactRecord record : facts) {
      truth = isOnlyShown(record.fact()) ? truth : truth.nextWithoutAlarms(record);
      states.add(truth.state());
    }
    return new Batch(facts, states, traineeBefore);
  }

  /** Whether a fact changes only parts of the true state that no standard of a task examines. */
  private static boolean isOnlyShown(Fact fact) {
    return fact instanceof Fact.LeaderHeard
        || fact instanceof Fact.Replication
        || fact instanceof Fact.ReplicaDigest
        || fact instanceof Fact.ClientTally
        || fact instanceof Fact.WritesCounted
        || fact instanceof Fact.Traffic
        || fact instanceof Fact.Suspicions
        || fact instanceof Fact.OperationHistory;
  }

  private void judge(Batch batch) {
    List<ConsoleState> traineeBefore = batch.traineeBefore.join();
    for (int i = 0; i < batch.facts.size(); i++) {
      Moment moment =
          new Moment(
              batch.facts.get(i),
              batch.states.get(i),
              batch.states.get(i + 1),
              traineeBefore.get(i));
      course = DrillCourseReducer.next(course, moment);
    }
  }

  /** The trainee's state before each of these facts. */
  private List<ConsoleState> seenBefore(List<FactRecord> batch) {
    List<ConsoleState> before = new ArrayList<>(batch.size());
    for (FactRecord record : batch) {
      seen = seen.next(record.atMicros());
      before.add(seen.state());
      TraineeView.Step step = filter.next(record);
      filter = step.view();
      FactRecord visible = step.seen();
      seen = visible == null ? seen : seen.nextWithoutEvents(visible);
    }
    return before;
  }

  @Override
  public void close() {
    second.shutdown();
  }
}
