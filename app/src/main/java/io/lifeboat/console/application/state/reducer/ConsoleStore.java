package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.concurrent.ChangeSignal;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state of a running cluster. It processes facts on a separate thread, {@code
 * console-state}, and publishes the latest state. Views read {@link #latest()} at their own pace.
 * If no facts arrive, the thread wakes up for the next change of an alarm.
 */
public final class ConsoleStore implements AutoCloseable {
  /** More facts than a busy cluster reports in a second. */
  private static final int MAX_LEVELS = 8_192;

  private static final int MAX_EVENTS = 262_144;
  private static final int MAX_ACTIONS = 256;
  private static final int MAX_NOTES = 16;
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  private static final long NANOS_PER_MICRO = 1_000;

  /**
   * The longest time a fact may take to arrive. An alarm that is due waits this long for late
   * facts.
   */
  private static final long LATENESS_MICROS = 50_000;

  private static final Logger log = LoggerFactory.getLogger(ConsoleStore.class);

  private final FactInbox inbox = new FactInbox(MAX_LEVELS, MAX_EVENTS);
  private final BlockingQueue<AlarmAction> actions = new ArrayBlockingQueue<>(MAX_ACTIONS);
  private final Queue<HistoryNote> notes = new ArrayBlockingQueue<>(MAX_NOTES);
  private final FactClock clock;
  private final WakeDetector wakeDetector;
  private final AutoCloseable subscription;
  private final Consumer<ConsoleState> listener;
  private final Environment environment;
  private final SerialExecutor thread;
  private final Runnable updateSoon;
  private final RecentFacts recent = new RecentFacts();
  private final ChangeSignal changed;
  private volatile ConsoleState latest;

  // Confined to the thread
  private ConsoleReducer reducer;
  private @Nullable Future<?> alarmTimer;

  private ConsoleStore(
      Cluster cluster, ConsoleReducer first, FactClock clock, Consumer<ConsoleState> listener) {
    this.reducer = first;
    this.latest = first.state();
    this.clock = clock;
    this.listener = listener;
    this.environment = cluster.environment();
    this.wakeDetector = new WakeDetector(environment.nanoTime());
    this.changed = new ChangeSignal(environment);
    this.thread = environment.newExecutor("console-state");
    this.updateSoon = thread.trigger(this::update);
    this.subscription = cluster.subscribe(this::onFact);
  }

  private void onFact(FactRecord record) {
    inbox.offer(record);
    updateSoon.run();
  }

  /** Subscribes to this cluster. Do this before it starts, or the first facts will be missed. */
  public static ConsoleStore of(Cluster cluster) {
    return of(cluster, state -> {});
  }

  /** Subscribes for a trainee, whose facts do not show other actors' faults. */
  public static ConsoleStore ofTrainee(Cluster cluster) {
    return new ConsoleStore(
        cluster,
        ConsoleReducer.ofTrainee(),
        new FactClock(cluster.environment()::nanoTime),
        state -> {});
  }

  /**
   * Subscribes like {@link #of(Cluster)}, and reports each new state.
   *
   * @param listener called on this store's thread; it must neither block nor throw
   */
  public static ConsoleStore of(Cluster cluster, Consumer<ConsoleState> listener) {
    return of(cluster, new FactClock(cluster.environment()::nanoTime), listener);
  }

  static ConsoleStore of(Cluster cluster, FactClock clock, Consumer<ConsoleState> listener) {
    return new ConsoleStore(cluster, ConsoleReducer.initial(), clock, listener);
  }

  /** The latest state. Thread-safe. */
  public ConsoleState latest() {
    return latest;
  }

  /** Blocks until the latest state meets the condition or the limit has passed. */
  public void await(Predicate<ConsoleState> condition, Duration limit) {
    changed.awaitQuietly(() -> condition.test(latest), limit);
  }

  /** The latest facts, for replaying a moment. */
  public RecentFacts recentFacts() {
    return recent;
  }

  /**
   * Acknowledges or shelves alarms. Returns at once; a later state shows the effect. Thread-safe.
   *
   * @return false when it has no effect, because the store is closed or too many responses are
   *     waiting
   */
  public boolean submit(AlarmAction action) {
    boolean taken = !thread.isShutdown() && actions.offer(action);
    updateSoon.run();
    return taken;
  }

  /**
   * Shows a note of the run's recording in the event log, or a gap if too many are waiting.
   * Thread-safe.
   */
  public void show(HistoryNote note) {
    if (!notes.offer(note)) {
      inbox.countDropped();
    }
    updateSoon.run();
  }

  @SuppressWarnings("ReferenceEquality") // An unchanged state is the same object.
  private void update() {
    FactInbox.Batch batch = inbox.take();
    for (FactRecord record : batch.facts()) {
      clock.observe(record.atMicros());
      recent.add(reducer, record);
      reducer = next(reducer, record);
    }
    if (batch.dropped() > 0) {
      log.warn("The console fell behind: {} facts are missing", batch.dropped());
      reducer = reducer.afterGap(batch.dropped());
    }
    for (HistoryNote note = notes.poll(); note != null; note = notes.poll()) {
      reducer = reducer.next(note);
    }
    reducer = withActionsAndTime(reducer);
    if (reducer.state() != latest) {
      latest = reducer.state();
      listener.accept(latest);
      changed.signal();
    }
    planNextAlarmChange();
  }

  private void planNextAlarmChange() {
    long due = reducer.nextDueMicros();
    long untilDue =
        due == Long.MAX_VALUE
            ? Long.MAX_VALUE
            : Math.max(0, due + LATENESS_MICROS - clock.nowMicros()) * NANOS_PER_MICRO;
    long wait = wakeDetector.planWait(untilDue);
    if (alarmTimer != null) {
      alarmTimer.cancel(false);
    }
    alarmTimer =
        wait == Long.MAX_VALUE ? null : thread.schedule(updateSoon, wait, TimeUnit.NANOSECONDS);
  }

  /** Processes the operator's responses and the passing of time. */
  private ConsoleReducer withActionsAndTime(ConsoleReducer reducer) {
    ConsoleReducer attended = reducer;
    for (AlarmAction action = actions.poll(); action != null; action = actions.poll()) {
      attended = attended.next(action, clock.nowMicros());
    }
    long now = clock.nowMicros();
    return wakeDetector.isWaking(environment.nanoTime())
        ? attended
        : attended.next(now - LATENESS_MICROS);
  }

  /**
   * A fact that causes an error must not stop the updates, because the console would then look
   * healthy. The error is logged and the gap is shown.
   */
  private static ConsoleReducer next(ConsoleReducer reducer, FactRecord record) {
    try {
      return reducer.next(record);
    } catch (RuntimeException e) {
      log.error("Fact {} could not be folded in: {}", record.sequence(), record.fact(), e);
      return reducer.afterGap(1);
    }
  }

  /** Processes the remaining facts, then stops the thread. */
  @Override
  public void close() {
    try {
      subscription.close();
    } catch (Exception e) {
      throw new IllegalStateException("the cluster did not end the subscription", e);
    } finally {
      if (!thread.finishWith(this::update, CLOSE_LIMIT)) {
        thread.shutdownNow();
      }
    }
  }
}
