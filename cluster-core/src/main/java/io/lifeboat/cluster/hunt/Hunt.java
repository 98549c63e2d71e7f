package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.scenario.RunLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Draws plans and runs them until its time or its runs are used up, and shrinks what it finds. */
public final class Hunt {
  /** How often a finding is run again to count its reproductions. */
  static final int REPRODUCTIONS = 5;

  /** A command's own longest limit is 45 s, so one without an outcome by then has none. */
  private static final int OUTCOME_FACTOR = 4;

  private static final int RUNS_PER_CORE = 6;

  /** More clusters do not fit into the heap. */
  private static final int MAX_AT_ONCE = 12;

  private static final int MAX_SHRINKING_RUNS = 400;

  /** A plan of this size is not worth repeated runs of each candidate. */
  private static final int SHORT_STEPS = 6;

  private static final long TICK_MS = 100;

  /** Every wait of a run has its own limit. */
  private static final long UNLIMITED_MS = TimeUnit.DAYS.toMillis(1);

  /** A candidate that takes this much longer than the plan that it replaces is given up. */
  private static final long GRACE_MS = 6_000;

  private final HuntSettings settings;
  private final HuntListener listener;
  private final PlanGenerator generator;
  private final TrialPool.Runner runner;
  private final int mostAtOnce;
  private final BooleanSupplier headroom;
  private final LongSupplier nanoTime;
  private final long beganNanos;

  private final Deque<Trial> failed = new ArrayDeque<>();
  private final Set<String> settled = new HashSet<>();
  private final Set<String> retried = new HashSet<>();

  /** The drawn plans whose runs are in progress. */
  private final Set<Plan> drawing = new HashSet<>();

  private int plansDrawn;
  private int runs;
  private int undecided;
  private int findings;
  private int repeats;
  private int extraRuns;
  private int atOnce;

  Hunt(
      HuntSettings settings,
      HuntListener listener,
      TrialPool.Runner runner,
      int mostAtOnce,
      BooleanSupplier headroom,
      LongSupplier nanoTime) {
    this.settings = settings;
    this.listener = listener;
    this.generator = new PlanGenerator(settings.engine(), settings.processes(), settings.nodes());
    this.runner = runner;
    this.mostAtOnce = mostAtOnce;
    this.headroom = headroom;
    this.nanoTime = nanoTime;
    this.beganNanos = nanoTime.getAsLong();
  }

  /**
   * A hunt on this machine. Its time starts now.
   *
   * @param traces receives the stack traces of this process while the hunt runs
   * @param alarms creates a watch for each run
   * @param folder an existing folder for temporary recordings, which the caller removes
   */
  public static Hunt of(
      HuntSettings settings,
      Function<ClusterConfig, ? extends AuditedCluster> clusters,
      RunLimits limits,
      StackTraceCollector traces,
      LossPreview preview,
      Supplier<AlarmWatch> alarms,
      Path folder,
      HuntListener listener) {
    RunLimits patient = limits.withOutcomeMs(OUTCOME_FACTOR * limits.outcomeMs());
    int cores = Runtime.getRuntime().availableProcessors();
    boolean isSimulated = settings.timeMode() == TimeMode.SIMULATED;
    // A simulated run never waits, so it keeps one processor busy.
    int most = isSimulated ? cores : settings.processes() ? cores / 2 : cores * RUNS_PER_CORE;
    return new Hunt(
        settings,
        listener,
        new TrialRunner(clusters, patient, traces, preview, alarms, folder, settings.timeMode()),
        Math.clamp(most, 1, MAX_AT_ONCE),
        isSimulated ? () -> true : CpuHeadroom.ofThisMachine(),
        System::nanoTime);
  }

  /** The figures so far. They stay valid after an interruption. */
  public HuntProgress progress() {
    long elapsedMs = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - beganNanos);
    return new HuntProgress(elapsedMs, runs, undecided, findings, repeats, extraRuns, atOnce);
  }

  /**
   * Hunts on the calling thread. When the time is up, the runs in progress end, and the finding
   * that is shrinking is counted as it is.
   *
   * @throws IOException when a recording or a finding cannot be written
   * @throws InterruptedException when interrupted; all clusters are closed by then
   */
  public void run() throws IOException, InterruptedException {
    try (TrialPool pool = new TrialPool(runner, mostAtOnce, headroom)) {
      while (canGeneratePlan() || !pool.isEmpty() || !failed.isEmpty()) {
        Trial urgent = failed.stream().min(Comparator.comparingInt(Hunt::rank)).orElse(null);
        // A suspicion waits for the other runs that may have caused it.
        if (urgent != null && (pool.isEmpty() || !urgent.symptoms().isEmpty())) {
          failed.remove(urgent);
          examine(pool, urgent);
          continue;
        }
        if (urgent == null && canGeneratePlan() && pool.hasCapacity()) {
          Plan plan = generator.generate(settings.seed() + plansDrawn++).without(settings.off());
          drawing.add(plan);
          pool.start(plan, false, UNLIMITED_MS);
        }
        awaitNextTrial(pool);
      }
    }
  }

  /** The gravest finding is shrunk first, because the time may not last for all. */
  private static int rank(Trial trial) {
    return trial.symptoms().isEmpty()
        ? Integer.MAX_VALUE
        : trial.symptoms().getFirst().kind().ordinal();
  }

  /** Whether a plan gives the same run every time, however long the machine takes for it. */
  private boolean isExact() {
    return settings.timeMode() == TimeMode.SIMULATED;
  }

  private boolean canGeneratePlan() {
    Integer most = settings.runs();
    return hasTime() && (most == null || plansDrawn < most);
  }

  private boolean hasTime() {
    Duration time = settings.time();
    return time == null || progress().elapsedMs() < time.toMillis();
  }

  /** Waits a moment for a run to end. A drawn one is counted, and any other is returned. */
  private @Nullable Trial awaitNextTrial(TrialPool pool) throws IOException, InterruptedException {
    Trial trial = pool.next(TICK_MS);
    atOnce = pool.runningCount();
    if (trial != null && drawing.remove(trial.plan())) {
      recordTrial(trial);
      trial = null;
    }
    listener.onProgress(progress());
    return trial;
  }

  private void recordTrial(Trial trial) throws IOException {
    runs++;
    String doubt = trial.doubt();
    if (doubt != null) {
      undecided++;
      listener.onUndecided(trial.plan().seed(), doubt);
    }
    Symptom fresh = firstNewSymptom(trial.symptoms());
    if (fresh != null) {
      // It is written at once, so that an interruption does not lose it.
      announce(Finding.of(trial, fresh));
      failed.add(trial.with(fresh));
    } else if (!trial.symptoms().isEmpty()) {
      repeats++;
      listener.onFoundAgain(Finding.of(trial, trial.symptoms().getFirst()));
      discard(trial);
    } else if (firstNewSymptom(trial.suspicions()) != null) {
      failed.add(trial);
    } else {
      discard(trial);
    }
  }

  private @Nullable Symptom firstNewSymptom(List<Symptom> symptoms) {
    return symptoms.stream()
        .filter(each -> !settled.contains(each.signature()))
        .findFirst()
        .orElse(null);
  }

  private void announce(Finding finding) throws IOException {
    settled.add(finding.first().signature());
    findings++;
    listener.onFound(finding);
  }

  private void examine(TrialPool pool, Trial trial) throws IOException, InterruptedException {
    if (!trial.symptoms().isEmpty()) {
      new Investigation(pool, trial, trial.symptoms().getFirst(), false).investigate();
      return;
    }
    Symptom suspicion = firstNewSymptom(trial.suspicions());
    if (suspicion == null) {
      discard(trial);
      return;
    }
    // The trace came from one of several runs. Each is run alone; the last one keeps it in any
    // case.
    boolean last =
        failed.stream()
            .flatMap(other -> other.suspicions().stream())
            .noneMatch(suspicion::reproduces);
    Trial alone = runBatch(pool, List.of(trial.plan()), false, true, UNLIMITED_MS).getFirst();
    if (alone.findMatchingSymptom(suspicion).isPresent() || last) {
      Trial culprit = alone.findMatchingSymptom(suspicion).isPresent() ? alone : trial;
      announce(Finding.of(culprit, suspicion));
      new Investigation(pool, culprit, suspicion, true).investigate();
    }
    discard(alone);
    discard(trial);
  }

  /** Runs the plans, and returns their trials in the order in which they ended. */
  private List<Trial> runBatch(
      TrialPool pool, List<Plan> plans, boolean whole, boolean alone, long limitMs)
      throws IOException, InterruptedException {
    Deque<Plan> waiting = new ArrayDeque<>(plans);
    List<Trial> trials = new ArrayList<>();
    while (trials.size() < plans.size()) {
      if (!waiting.isEmpty() && (alone ? pool.isEmpty() : pool.hasCapacity())) {
        pool.start(waiting.removeFirst(), whole, limitMs);
      }
      Trial trial = awaitNextTrial(pool);
      if (trial != null) {
        extraRuns++;
        trials.add(trial);
      }
    }
    return trials;
  }

  private static void discard(Trial trial) throws IOException {
    Path recording = trial.recording();
    if (recording != null) {
      Files.deleteIfExists(recording);
    }
  }

  /** The work on one finding. */
  private final class Investigation implements Shrinker.Oracle {
    private final TrialPool pool;
    private final Trial first;
    private final Symptom sought;
    private final boolean alone;
    private final int extraRunsBefore = extraRuns;
    private final List<Trial> trials = new ArrayList<>();
    private final Map<Plan, Trial> proofs = new HashMap<>();
    private Finding finding;
    private long provenInMs;
    private int tries = 1;

    /**
     * @param alone whether the symptom can only be attributed while no other cluster runs
     */
    Investigation(TrialPool pool, Trial first, Symptom sought, boolean alone) {
      this.pool = pool;
      this.first = first;
      this.sought = sought;
      this.alone = alone;
      this.finding = Finding.of(first, sought);
      this.provenInMs = first.elapsedMs();
      trials.add(first);
    }

    void investigate() throws IOException, InterruptedException {
      Plan smallest = Shrinker.shrink(first.plan(), first.idleSteps(), this);
      int reproduced = reproduce(smallest);
      // A fault that depends on timing survives many a candidate that would have shown it.
      if (reproduced > 0 && reproduced < REPRODUCTIONS && smallest.size() > SHORT_STEPS) {
        tries = reproduced > REPRODUCTIONS / 2 ? 2 : 3;
        Plan smaller = Shrinker.shrink(smallest, Set.of(), this);
        reproduced = smaller.equals(smallest) ? reproduced : reproduce(smaller);
      }
      listener.onFinished(finding.withReproductionCount(reproduced, REPRODUCTIONS));
      // A finding that hardly reproduces gets one more chance with the next run that shows it.
      if (reproduced * 2 < REPRODUCTIONS && retried.add(sought.signature())) {
        settled.remove(sought.signature());
      } else {
        settled.add(finding.symptom().signature());
      }
      for (Trial trial : trials) {
        discard(trial);
      }
    }

    private int reproduce(Plan plan) throws IOException, InterruptedException {
      List<Trial> shown = findReproducingTrials(Collections.nCopies(REPRODUCTIONS, plan), true);
      if (!shown.isEmpty()) {
        finding = finding.withTrial(shown.getFirst());
      }
      return shown.size();
    }

    private List<Trial> findReproducingTrials(List<Plan> plans, boolean whole)
        throws IOException, InterruptedException {
      List<Trial> ended =
          runBatch(
              pool, plans, whole, alone, whole || isExact() ? UNLIMITED_MS : provenInMs + GRACE_MS);
      trials.addAll(ended);
      return ended.stream().filter(trial -> trial.findMatchingSymptom(sought).isPresent()).toList();
    }

    @Override
    public List<Plan> findFailing(List<Plan> candidates) throws IOException, InterruptedException {
      if (!hasTime() || extraRuns - extraRunsBefore >= MAX_SHRINKING_RUNS) {
        return List.of();
      }
      // A batch takes as long as its slowest run, so free places repeat its candidates.
      int spare =
          alone || isExact() || candidates.isEmpty()
              ? 1
              : Math.min(3, mostAtOnce / 2 / candidates.size());
      List<Plan> plans = new ArrayList<>();
      Collections.nCopies(Math.max(tries, spare), candidates).forEach(plans::addAll);
      Set<Plan> failing = new HashSet<>();
      for (Trial trial : findReproducingTrials(plans, false)) {
        proofs.put(trial.plan(), trial);
        failing.add(trial.plan());
      }
      return candidates.stream().filter(failing::contains).toList();
    }

    @Override
    public void onImproved(Plan plan) throws IOException {
      Trial proof = Objects.requireNonNull(proofs.get(plan));
      provenInMs = proof.elapsedMs();
      finding = finding.withTrial(proof);
      listener.onShrunk(finding);
    }
  }
}
