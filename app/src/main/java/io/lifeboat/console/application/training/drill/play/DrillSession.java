package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.concurrent.ChangeSignal;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillStatus.Phase;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one drill on a cluster, on its own thread, {@code drill}. It waits for the initial state,
 * starts the malfunctions, gives the tasks and checks the limits. The caller starts and closes the
 * cluster. Everything that counts is in the logbook, and the score is computed from the facts.
 *
 * <p>Its queue of facts is bounded. When it is full, new facts are dropped and counted, and the
 * score says so.
 */
public final class DrillSession implements PlayableDrill, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DrillSession.class);
  private static final int QUEUE = 65_536;
  private static final int BATCH = 2_048;
  private static final long TICK_MS = 50;
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  private static final long NANOS_PER_MICRO = 1_000;

  /**
   * The longest time a fact may take to arrive. An alarm that is due waits this long for late
   * facts.
   */
  private static final long LATENESS_MICROS = 50_000;

  /** A cluster that serves no client this long after the drill starts is unlikely to recover. */
  private static final long READY_LIMIT_MICROS = 90_000_000;

  /** The preparation ends this long after the outcome of its last command. */
  private static final long REST_MICROS = 1_500_000;

  private static final long ANSWER_LIMIT_MICROS = 30_000_000;
  private static final int WRITE_RETRIES = 5;
  private static final long RETRY_MS = 1_000;

  private final Cluster cluster;
  private final Drill drill;
  private final long seed;
  private final LongSupplier nanoTime;
  private final DrillDirector director;
  private final AutoCloseable subscription;
  private final SerialExecutor thread;
  private final Runnable advanceSoon;
  private final BlockingQueue<FactRecord> inbox = new ArrayBlockingQueue<>(QUEUE);
  private final AtomicLong dropped = new AtomicLong();
  private final AtomicInteger unanswered = new AtomicInteger();
  private final AtomicReference<@Nullable String> trainee = new AtomicReference<>();
  private final ChangeSignal changes;
  private final DrillClock clock;

  private final DrillStatusFactory statuses;
  private volatile boolean isBriefing;
  private volatile boolean isWatched = true;
  private volatile boolean hasInjectedAll;

  private volatile Runnable onChange = () -> {};
  private volatile DrillStatus status;
  private volatile DrillReducer reducer = DrillReducer.initial();

  /** The state at the drill's end, which is also all that its recording shows of the cluster. */
  private volatile @Nullable DrillReducer atEnd;

  private volatile @Nullable ReferenceSource references;

  // Used on the drill's thread
  private Phase phase = Phase.WAITING;
  private @Nullable Text obstacle;
  private long openedNanos;
  private long heardMicros;
  private long heardNanos;
  private long awakeNanos;
  private long shownNanos;
  private boolean hasNews;
  private boolean hasFirstWrite;
  private long restSince;
  private long answersUntil;
  private boolean planned;
  private CompletableFuture<Optional<ReferencePlays>> comparison =
      CompletableFuture.completedFuture(Optional.empty());
  private @Nullable DrillScore result;

  private DrillSession(
      Cluster cluster, Drill drill, long seed, LongSupplier nanoTime, boolean isBriefing) {
    this.cluster = cluster;
    this.drill = drill;
    this.seed = seed;
    this.nanoTime = nanoTime;
    this.isBriefing = isBriefing;
    this.clock = new DrillClock(isBriefing && drill.isOnCall());
    this.statuses = new DrillStatusFactory(drill, seed);
    this.director = new DrillDirector(drill, seed, this::submit);
    this.status = createView(reducer, 0);
    this.openedNanos = nanoTime.getAsLong();
    this.heardNanos = openedNanos;
    this.awakeNanos = cluster.environment().nanoTime();
    this.changes = new ChangeSignal(cluster.environment());
    this.thread = cluster.environment().newExecutor("drill");
    this.advanceSoon = thread.trigger(this::advance);
    clock.setOnRequest(advanceSoon);
    this.subscription =
        cluster.subscribe(record -> {
          if (!inbox.offer(record)) {
            dropped.incrementAndGet();
          }
          advanceSoon.run();
        });
  }

  /** Opens a drill. Do this before the cluster starts, or the first facts will be missed. */
  public static DrillSession of(Cluster cluster, Drill drill, long seed) {
    return of(cluster, drill, seed, cluster.environment()::nanoTime, false);
  }

  /** Like {@link #of}, but the status changes only with commands and phases, which is faster. */
  public static DrillSession unattended(Cluster cluster, Drill drill, long seed) {
    DrillSession session = of(cluster, drill, seed);
    session.isWatched = false;
    return session;
  }

  /** Like {@link #of}, but the drill waits for {@link #begin}. */
  public static DrillSession withBriefing(Cluster cluster, Drill drill, long seed) {
    return of(cluster, drill, seed, cluster.environment()::nanoTime, true);
  }

  public static DrillSession of(
      Cluster cluster, Drill drill, long seed, LongSupplier nanoTime, boolean isBriefing) {
    DrillSession session = new DrillSession(cluster, drill, seed, nanoTime, isBriefing);
    session.thread.scheduleWithFixedDelay(
        session.advanceSoon, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    return session;
  }

  public Drill drill() {
    return drill;
  }

  public long seed() {
    return seed;
  }

  /** The state of the drill as the trainee may see it. Thread-safe. */
  @Override
  public DrillStatus status() {
    return status;
  }

  /** The complete state. Thread-safe. */
  public DrillReducer reducer() {
    return reducer;
  }

  /** Empty until the drill is over with a score. Thread-safe. */
  public Optional<Debrief> debrief() {
    return Optional.of(status)
        .filter(now -> now.phase() == Phase.OVER)
        .map(_ -> atEnd)
        .map(ended -> Debrief.of(ended, Objects.requireNonNull(ended.progress())));
  }

  /** Has the result wait for these plays, and judges the trainee's play by them. */
  public void compareWith(ReferenceSource source) {
    references = source;
  }

  /**
   * Sets a listener that is called on the drill's thread after every change. It must neither block
   * nor throw.
   */
  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /**
   * Waits for a condition, which is tested at every tick. False after the limit or an interrupt.
   */
  public boolean await(BooleanSupplier condition, Duration limit) {
    changes.awaitQuietly(condition, limit);
    return condition.getAsBoolean();
  }

  // Actions of the trainee

  /** Ends the briefing. The drill starts as soon as its cluster is ready. */
  public void begin() {
    isBriefing = false;
  }

  /** Shows the next hint for a task, if there is one. */
  @Override
  public void takeHint(String task) {
    takeHint(task, null);
  }

  /** Takes a hint for a named member of a team. */
  public void takeHint(String task, @Nullable String name) {
    DrillProgress progress = reducer.progress();
    if (progress == null) {
      return;
    }
    progress.tasks().stream()
        .filter(each -> each.task().id().equals(task) && each.stage() != Stage.WAITING)
        .filter(each -> each.hints() < each.task().hints().size())
        .findFirst()
        .ifPresent(
            each -> submitLogbookEntry(new LogbookCommand.TakeHint(task, each.hints() + 1), name));
  }

  /** Submits a diagnosis. */
  @Override
  public void diagnose(MalfunctionKind kind, List<NodeId> nodes) {
    diagnose(kind, nodes, null);
  }

  /** Submits the diagnosis of a named member of a team. */
  public void diagnose(MalfunctionKind kind, List<NodeId> nodes, @Nullable String name) {
    if (status.phase() == Phase.RUNNING) {
      submitLogbookEntry(
          new LogbookCommand.Diagnose(kind.word(), kind.isNodeSpecific() ? nodes : List.of()),
          name);
    }
  }

  @Override
  public void postpone(MalfunctionKind kind, List<NodeId> nodes) {
    postpone(kind, nodes, null);
  }

  /** Postpones the change for a named member of a team. */
  public void postpone(MalfunctionKind kind, List<NodeId> nodes, @Nullable String name) {
    if (status.mayPostpone()) {
      diagnose(kind, nodes, name);
      submitLogbookEntry(new LogbookCommand.EndDrill(DrillEnd.POSTPONED), name);
    }
  }

  /** Has the cluster judged as it is. Before the last malfunction, that ends the drill early. */
  @Override
  public void giveUp() {
    giveUp(null);
  }

  /** Ends the drill for a named member of a team. */
  public void giveUp(@Nullable String name) {
    if (status.phase() == Phase.RUNNING) {
      submitLogbookEntry(
          new LogbookCommand.EndDrill(hasInjectedAll ? DrillEnd.FINISHED : DrillEnd.GIVEN_UP),
          name);
    }
  }

  @Override
  public void setTrainee(String name) {
    trainee.set(name);
  }

  /** Whether every malfunction has done all that it will do. Thread-safe. */
  public boolean hasInjectedAll() {
    return hasInjectedAll;
  }

  public DrillClock clock() {
    return clock;
  }

  /** The cluster accepts entries only after it has started. */
  private void submitPendingEntries() {
    String name = trainee.getAndSet(null);
    if (name != null && !name.isBlank()) {
      submitLogbookEntry(new LogbookCommand.Attend(name, true), null);
    }
    clock.takeRequest().ifPresent(this::submit);
  }

  private void submitLogbookEntry(LogbookCommand entry, @Nullable String name) {
    cluster
        .submit(entry, Actor.OPERATOR, name)
        .outcome()
        .whenComplete((outcome, error) -> log.debug("{}: {}", entry, outcome, error));
  }

  private CommandId submit(Command command) {
    return submit(command, phase == Phase.PREPARING ? WRITE_RETRIES : 0);
  }

  /** A busy machine may fail a prepared write, and a malfunction would then find no value. */
  private CommandId submit(Command command, int retries) {
    unanswered.incrementAndGet();
    // The actor tells an instructor's hold from the trainee's pause, which a class forbids.
    boolean isInstructors = command instanceof LogbookCommand.Hold && !clock.mayPause();
    Submission submission =
        cluster.submit(command, isInstructors ? Actor.INSTRUCTOR : Actor.SCRIPT);
    submission
        .outcome()
        .whenComplete((outcome, error) -> {
          if (retries > 0
              && command instanceof OperatorCommand.ClientWrite
              && !(outcome instanceof Outcome.Ok)) {
            thread.schedule(() -> retry(command, retries - 1), RETRY_MS, TimeUnit.MILLISECONDS);
          } else {
            unanswered.decrementAndGet();
          }
          log.debug("{} {}: {}", submission.id(), command, outcome, error);
        });
    return submission.id();
  }

  private void retry(Command command, int retries) {
    submit(command, retries);
    unanswered.decrementAndGet();
  }

  // The drill's thread

  private void advance() {
    List<FactRecord> batch = new ArrayList<>();
    inbox.drainTo(batch, BATCH);
    try {
      batch.forEach(this::onFact);
      tick(nowMicros());
      if (!inbox.isEmpty()) {
        advanceSoon.run();
      }
    } catch (RuntimeException e) {
      log.error("LB-007: the drill cannot go on", e);
      obstacle = Text.of(DrillMsg.OBSTACLE_FAULT, e.toString());
      phase = Phase.FAILED;
      thread.shutdownNow();
      updateView(reducer, nowMicros());
    }
  }

  private void onFact(FactRecord record) {
    heardMicros = Math.max(heardMicros, record.atMicros());
    heardNanos = nanoTime.getAsLong();
    hasFirstWrite = hasFirstWrite || record.fact() instanceof Fact.FirstWriteAcknowledged;
    hasNews |=
        record.fact() instanceof Fact.CommandRequested
            || record.fact() instanceof Fact.CommandCompleted;
    director.accept(record);
    clock.accept(record.fact());
    reducer = reducer.next(record);
    DrillProgress progress = reducer.progress();
    if (atEnd == null && progress != null && progress.end() != null) {
      atEnd = reducer;
    }
    if (atEnd == null && isImprovised(record.fact())) {
      references = null;
    }
  }

  /** After an instructor's change, the case is no longer the one in the file. */
  private static boolean isImprovised(Fact fact) {
    return fact instanceof Fact.CommandRequested request
        && request.actor() == Actor.INSTRUCTOR
        && !(request.command() instanceof LogbookCommand)
        && LoggedCommand.isMutating(request.command());
  }

  private long nowMicros() {
    // After a sleep the time is not estimated: the facts say first that the machine slept.
    long gapNanos = cluster.environment().nanoTime() - awakeNanos;
    awakeNanos += gapNanos;
    if (gapNanos >= TimeUnit.MILLISECONDS.toNanos(Fact.MachinePaused.SLEEP_MS)) {
      heardNanos = nanoTime.getAsLong();
      openedNanos += gapNanos;
    }
    return heardMicros + (nanoTime.getAsLong() - heardNanos) / NANOS_PER_MICRO;
  }

  private void tick(long now) {
    Phase before = phase;
    long lost = dropped.getAndSet(0);
    if (lost > 0) {
      log.warn("The drill fell behind: {} facts are missing", lost);
      reducer = reducer.afterGap(lost);
    }
    DrillReducer due = reducer.advanceTo(now - LATENESS_MICROS);
    if (phase == Phase.PREPARING || phase == Phase.RUNNING) {
      submitPendingEntries();
    } else if (phase != Phase.WAITING && reducer.isHeld()) {
      clock.takeRequest().ifPresent(this::submit); // The cluster outlives the drill.
    }
    switch (phase) {
      case WAITING -> checkReadiness(now);
      case PREPARING -> prepare(now);
      case RUNNING -> advanceDrill(due, now);
      case COMPARING -> settleScore();
      case BRIEFING, OVER, FAILED -> {}
    }
    // Under load, facts come much more often than anyone looks.
    boolean isStale =
        isWatched && awakeNanos - shownNanos >= TimeUnit.MILLISECONDS.toNanos(TICK_MS);
    if (isStale || hasNews || phase != before) {
      shownNanos = awakeNanos;
      hasNews = false;
      updateView(due, now);
    }
  }

  private void checkReadiness(long now) {
    boolean writes = drill.initialCluster().workload().enabled();
    boolean served = reducer.actualState().service().leaderReady() && (hasFirstWrite || !writes);
    obstacle = DrillReadiness.unsupportedStepReason(drill, seed, cluster.config());
    if (obstacle != null) {
      phase = Phase.FAILED;
    } else if (isBriefing && DrillReadiness.preparesBackup(drill)) {
      openedNanos = nanoTime.getAsLong();
    } else if (served) {
      phase = Phase.PREPARING;
      director.schedulePreparation(now);
      restSince = now;
      answersUntil = Long.MAX_VALUE;
    } else {
      failOnTimeout();
    }
  }

  private void failOnTimeout() {
    if ((nanoTime.getAsLong() - openedNanos) / NANOS_PER_MICRO > READY_LIMIT_MICROS) {
      phase = Phase.FAILED;
      obstacle = Text.of(DrillMsg.OBSTACLE_NOT_READY);
      log.warn(
          "The cluster was not ready for a drill in time: {}, alarms {}",
          reducer.actualState().service(),
          reducer.actualState().alarms().active());
    }
  }

  private void prepare(long now) {
    director.runDue(now);
    if (director.stepsLeft() > 0) {
      restSince = now;
      return;
    }
    answersUntil = Math.min(answersUntil, now + ANSWER_LIMIT_MICROS);
    boolean answered = unanswered.get() == 0 || now >= answersUntil;
    boolean calm = DrillReadiness.isCalm(reducer.actualState());
    if (!answered || !calm) {
      restSince = now;
      failOnTimeout();
    } else if (reducer.isHeld() || isBriefing) {
      openedNanos = nanoTime.getAsLong();
    } else if (now - restSince >= REST_MICROS) {
      phase = Phase.RUNNING;
      submit(new LogbookCommand.ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));
      submit(new LogbookCommand.BeginDrill(drill.id(), seed, drill.text(), null));
    }
  }

  private void advanceDrill(DrillReducer due, long now) {
    DrillProgress progress = reducer.progress();
    if (progress == null) {
      return; // The drill is still starting.
    }
    if (!planned) {
      findFaultsStart(progress)
          .ifPresent(from -> {
            planned = true;
            director.scheduleMalfunctions(drill.selectMalfunctions(seed), from);
          });
    }
    ReferenceSource source = references;
    long elapsedMs = progress.time().elapsedMicros(progress.time().nowMicros()) / 1_000;
    if (progress.end() != null) {
      phase = Phase.COMPARING;
      if (source != null && !progress.isVoid()) {
        comparison = source.finish(elapsedMs);
        comparison.thenRun(advanceSoon);
      }
      settleScore();
      return;
    }
    if (source != null) {
      source.follow(elapsedMs);
    }
    if (!progress.time().holds().isHeld()) {
      director.runDue(DrillDirector.agendaMicros(progress, now));
      director.advance(due, now, inbox.isEmpty());
      hasInjectedAll = director.hasInjectedAll();
    }
  }

  /** The moment from which the faults' times count, on the agenda's clock. */
  private Optional<Long> findFaultsStart(DrillProgress progress) {
    if (!drill.waitsForProgram()) {
      return Optional.of(progress.time().begunMicros());
    }
    return progress.response().actions().stream()
        .filter(each ->
            each.command() instanceof OperatorCommand.ConfirmProgram
                && each.outcome() instanceof Outcome.Ok)
        .findFirst()
        .map(each -> DrillDirector.agendaMicros(progress, each.atMicros()));
  }

  private void settleScore() {
    if (!comparison.isDone()) {
      return;
    }
    comparison
        .resultNow()
        .ifPresent(plays -> {
          submit(plays);
          reducer = reducer.withReferences(plays);
          atEnd = Objects.requireNonNull(atEnd).withReferences(plays);
        });
    phase = Phase.OVER;
    DrillProgress progress = Objects.requireNonNull(reducer.progress());
    result = ScoreCalculator.of(progress);
    // Where facts were dropped, the recording knows better.
    if (!progress.isVoid() && progress.missing() == 0) {
      submit(result.toFinalScore());
    }
  }

  private void updateView(DrillReducer due, long now) {
    status = createView(due, now);
    onChange.run();
    changes.signal();
  }

  private DrillStatus createView(DrillReducer due, long now) {
    DrillProgress progress = reducer.progress();
    DrillScore score = result != null || progress == null ? result : ScoreCalculator.of(progress);
    ReferenceSource source = references;
    Phase shown = visiblePhase(progress);
    return statuses.create(
        due.traineeState(),
        progress,
        now,
        new DrillStatusFactory.Run(
            shown,
            obstacle,
            score,
            shown == Phase.COMPARING && source != null ? source.percentDone() : 0,
            director.awaitsChecklist()));
  }

  private Phase visiblePhase(@Nullable DrillProgress progress) {
    if (progress != null && progress.end() != null) {
      return progress.isVoid() ? Phase.FAILED : phase == Phase.COMPARING ? phase : Phase.OVER;
    }
    if (progress != null || phase == Phase.FAILED) {
      return phase;
    }
    return isBriefing ? Phase.BRIEFING : phase == Phase.RUNNING ? Phase.PREPARING : phase;
  }

  /** Stops the thread. The cluster keeps running. Idempotent. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      subscription.close();
    } catch (Exception e) {
      throw new IllegalStateException("the cluster did not end the subscription", e);
    }
    if (!thread.awaitEnd(CLOSE_LIMIT)) {
      thread.shutdownNow();
    }
  }
}
