package io.lifeboat.cluster.hunt;

import static io.lifeboat.cluster.hunt.DrawnStep.DURATION;
import static io.lifeboat.cluster.hunt.Moves.TARGET;

import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.scenario.Check;
import io.lifeboat.cluster.scenario.EventKind;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws plans by swarm testing (Groce et al., 2012): each plan uses a random subset of the moves.
 * The same seed gives the same plan.
 */
public final class PlanGenerator {
  static final String WRITES_READABLE = "acknowledged-writes-readable";

  private static final int THREAD_TIMEOUT_MS = 300;
  private static final int PROCESS_TIMEOUT_MS = 600;

  /** A recovery may take this many election timeouts, and a client's timeout on top. */
  private static final int RECOVERY_TIMEOUTS = 20;

  private static final int CLIENT_TIMEOUT_MS = 5_000;

  private final EngineKind engine;
  private final Placement placement;
  private final @Nullable Integer nodes;
  private final int timeoutMs;

  /** The moves that a cluster offers, by its number of nodes. */
  private final Map<Integer, List<Move>> offers = new ConcurrentHashMap<>();

  /**
   * @param processes whether each node is a separate process
   * @param nodes null for a number that each plan draws
   */
  public PlanGenerator(EngineKind engine, boolean processes, @Nullable Integer nodes) {
    this.engine = engine;
    this.placement = processes ? Placement.PROCESSES : Placement.THREADS;
    this.nodes = nodes;
    this.timeoutMs = processes || engine.isExternal() ? PROCESS_TIMEOUT_MS : THREAD_TIMEOUT_MS;
  }

  /** The plan of this seed, with all guards on. */
  public Plan generate(long seed) {
    Dice dice = new Dice(seed);
    int size = nodes == null ? dice.oneOf(List.of(3, 3, 3, 3, 3, 4, 4, 5)) : nodes;
    List<Move> swarm = pickMoves(dice, size);
    Set<Move.Family> families = swarm.stream().map(Move::family).collect(Collectors.toSet());
    boolean damages =
        Stream.of(Move.Family.DAMAGE, Move.Family.MEMORY, Move.Family.REPAIRS)
            .anyMatch(families::contains);
    boolean needsSnapshots =
        families.contains(Move.Family.MEMORY) || families.contains(Move.Family.RECOVERIES);
    boolean compacts =
        families.contains(Move.Family.COMPACTION) || dice.chance(needsSnapshots ? 60 : 10);
    // Separate dice, so that the other choices of a seed do not depend on these.
    Dice links = new Dice(~seed);
    boolean isHeavy = compacts && links.chance(30);
    // Large values fill a segment in a second, so that logs are compacted and snapshots are sent.
    int valueBytes =
        !compacts ? 16 : engine == EngineKind.PAXOS ? 32_768 : isHeavy ? 32_000 : 4_096;
    Map<String, Object> cluster = clusterSettings(dice, size, families, compacts, valueBytes);
    PlanDraft draft = new PlanDraft(dice, size, damages, compacts, timeoutMs);
    if (isHeavy) {
      thinOutLinks(draft, links);
    }
    boolean repairsEarly = damages && dice.chance(50);
    if (repairsEarly) {
      repairAutomatically(draft);
    }
    WorkerMoves workers = new WorkerMoves(draft, seed);
    workers.start();
    addOutages(draft, swarm, workers);
    workers.end();
    draft.addStep("heal-all");
    draft.addStep("start", TARGET, "all-stopped");
    if (damages && (!repairsEarly || families.contains(Move.Family.SWITCHES))) {
      repairAutomatically(draft);
    }
    List<DrawnStep> steps = draft.steps().stream().map(this::withLimit).toList();
    return toRunnablePlan(new Plan(seed, cluster, steps, checks(steps), Set.of()));
  }

  /** The load writes up to 0.9 MB a second, so little is left for a node that has to catch up. */
  private void thinOutLinks(PlanDraft draft, Dice dice) {
    draft.addStep(
        "disturb-links",
        "from",
        "all",
        "bytesPerSecond",
        dice.between(10, 30) * 100_000,
        DURATION,
        dice.between(10, 30) * timeoutMs);
  }

  private static void repairAutomatically(PlanDraft draft) {
    draft.addStep("switch", "name", "auto-repair", "on", true);
  }

  /** Some moves of one to three families. */
  private List<Move> pickMoves(Dice dice, int size) {
    List<Move> offered =
        offers.computeIfAbsent(
            size, _ -> Moves.ALL.stream().filter(move -> isOffered(move, size)).toList());
    List<Move.Family> families = offered.stream().map(Move::family).distinct().toList();
    List<Move> swarm = new ArrayList<>();
    for (Move.Family family :
        dice.pickDistinct(families, dice.between(1, 3), Move.Family::weight)) {
      List<Move> moves = offered.stream().filter(move -> move.family() == family).toList();
      swarm.addAll(dice.pickDistinct(moves, dice.between(1, moves.size()), Move::weight));
    }
    // A certificate that is issued by a wrong clock stays invalid after the clock is corrected.
    if (swarm.stream().anyMatch(move -> move.word().equals("skew-clock"))) {
      swarm.removeIf(move -> move.word().equals("renew-certificates"));
    }
    return swarm;
  }

  private Map<String, Object> clusterSettings(
      Dice dice, int size, Set<Move.Family> families, boolean compacts, int valueBytes) {
    Map<String, Object> cluster = baseSettings(size);
    cluster.put("segmentKb", 64);
    cluster.put(
        "tolerance",
        families.contains(Move.Family.SURROUNDINGS) ? "high" : dice.chance(12) ? "medium" : "low");

    cluster.put(
        "workload",
        Json.fields(
            "operationsPerSecond",
            30,
            "writePercent",
            dice.oneOf(List.of(50, 70, 90)),
            "keys",
            compacts ? 10 : dice.oneOf(List.of(5, 50, 200)),
            "valueBytes",
            valueBytes));
    cluster.put("settleMs", 5_000);
    return cluster;
  }

  private Map<String, Object> baseSettings(int size) {
    Map<String, Object> settings =
        Json.fields(
            "nodes",
            size,
            "algorithm",
            engine.algorithm(),
            "processes",
            placement == Placement.PROCESSES,
            "electionTimeoutMs",
            timeoutMs);
    if (!engine.isImplied()) {
      settings.put("engine", engine);
    }
    return settings;
  }

  // Steps

  private static void addOutages(PlanDraft draft, List<Move> moves, WorkerMoves workers) {
    Dice dice = draft.dice;
    List<Move> swarm =
        moves.stream().filter(move -> move.family() != Move.Family.RECOVERIES).toList();
    boolean recovers = swarm.size() < moves.size();
    boolean compares = swarm.stream().anyMatch(move -> move.family() == Move.Family.MEMORY);
    int size = Math.min(3, draft.size());
    List<NodeOutage.Cause> ways =
        dice.pickDistinct(List.of(NodeOutage.Cause.values()), 2, NodeOutage.Cause::weight);
    // A recovery takes as long as two other episodes.
    int episodes = recovers ? 2 : dice.between(3, 4);
    int recovery = dice.between(1, episodes);
    for (int left = episodes; left > 0; left--) {
      workers.disturb();
      if (recovers && (left == recovery || swarm.isEmpty())) {
        MajorityLoss.draw(draft, () -> addMoves(draft, swarm, swarm.isEmpty() ? 0 : 1));
      } else if (dice.chance(compares ? 50 : 75)) {
        NodeOutage.draw(
            draft,
            dice.pickWeighted(ways, NodeOutage.Cause::weight),
            () -> addMoves(draft, swarm, dice.chance(70) ? 1 : 2));
      } else {
        if (dice.chance(50)) {
          draft.knownLeader();
        }
        addMoves(draft, swarm, dice.between(1, 4));
        draft.forgetLeader();
      }
      draft.advanceTime(50, 150);
      if (compares) {
        // The cluster's own comparisons are too rare for a short run.
        draft.awaitCommands();
        draft.addStep("compare");
      }
      if (left > 1 && draft.size() < size) {
        // Few faults are possible in a cluster that has dwindled.
        Moves.add(draft);
      }
      // Some faults vanish with the next one, and the next episode needs a working cluster.
      if (left > 1 && dice.chance(85) && !endsWith(draft, "start")) {
        draft.addStep("await-recovery");
      }
    }
  }

  private static boolean endsWith(PlanDraft draft, String word) {
    return !draft.steps().isEmpty() && draft.steps().getLast().word().equals(word);
  }

  private static void addMoves(PlanDraft draft, List<Move> swarm, int count) {
    Dice dice = draft.dice;
    List<Move.Family> families = swarm.stream().map(Move::family).distinct().toList();
    for (int i = 0; i < count; i++) {
      if (i > 0) {
        draft.advanceTime(0, 150);
      }
      Move.Family family = dice.oneOf(families);
      Move move =
          dice.pickWeighted(
              swarm.stream().filter(each -> each.family() == family).toList(), Move::weight);
      move.draw().accept(draft);
      boolean savesData = family == Move.Family.REPAIRS || family == Move.Family.BACKUPS;
      if (!move.causes().isEmpty() && dice.chance(savesData ? 50 : 25)) {
        addFaultOnEvent(draft, dice.oneOf(move.causes()));
      }
    }
  }

  /** A fault at an event, in a window that a drawn time would almost never hit. */
  private static void addFaultOnEvent(PlanDraft draft, EventKind event) {
    draft.await(event);
    if (event == EventKind.RESTORE_STARTED && draft.dice.chance(40)) {
      Moves.write(draft);
    } else if (draft.damages() && draft.dice.chance(45)) {
      String node = draft.dice.chance(50) ? draft.leader() : draft.pickFollower();
      if (draft.dice.chance(50)) {
        Moves.wipe(draft, node);
      } else {
        Moves.damage(draft, node);
      }
    } else {
      String word = draft.dice.oneOf(List.of("kill", "kill", "isolate", "freeze"));
      // The node of the event depends on the others, too.
      String node = draft.dice.chance(75) ? draft.pickTarget() : "random";
      draft.addStep(word, TARGET, node, DURATION, draft.randomMs(10, 400));
    }
  }

  private DrawnStep withLimit(DrawnStep step) {
    if (!step.word().equals("await-recovery")) {
      return step;
    }
    Map<String, Object> fields = Json.fields("ms", recoveryMs());
    fields.putAll(step.fields());
    return new DrawnStep(step.id(), step.atMs(), step.word(), fields);
  }

  private int recoveryMs() {
    return RECOVERY_TIMEOUTS * timeoutMs + CLIENT_TIMEOUT_MS;
  }

  /** All checks, except those that a drawn wrong state breaks before anything can repair it. */
  private List<Map<String, Object>> checks(List<DrawnStep> steps) {
    Set<String> words = steps.stream().map(DrawnStep::word).collect(Collectors.toSet());
    boolean appliesWrongly = words.contains("apply-wrongly");
    boolean statesDiffer =
        appliesWrongly || words.contains("change-state") || words.contains("corrupt-store");
    List<String> names = new ArrayList<>();
    Stream.of(SafetyProperty.values())
        .map(property -> property.forAlgorithm(engine.algorithm()))
        .distinct()
        .filter(property -> property.isObservableOn(engine))
        .filter(property -> !statesDiffer || property != SafetyProperty.STATE_MACHINE_SAFETY)
        .forEach(property -> names.add(property.checkName()));
    if (!appliesWrongly) {
      names.addAll(List.of(WRITES_READABLE, LinearizabilityResult.CHECK_NAME));
    }
    if (!statesDiffer) {
      names.add(DigestAgreement.NAME);
    }
    List<Map<String, Object>> checks = new ArrayList<>();
    names.forEach(name -> checks.add(Json.fields("name", name)));
    checks.add(Json.fields("name", Check.Recovers.NAME, "ms", recoveryMs()));
    return checks;
  }

  // What this cluster offers

  private boolean isOffered(Move move, int size) {
    PlanDraft sample = new PlanDraft(new Dice(0), size, false, false, timeoutMs);
    move.draw().accept(sample);
    List<Map<String, Object>> anyCheck = List.of(Json.fields("name", Check.Recovers.NAME));
    return toRunnablePlan(new Plan(0, baseSettings(size), sample.steps(), anyCheck, Set.of()))
        .steps()
        .stream()
        .anyMatch(step -> step.word().equals(move.word()));
  }

  /** The plan without the steps that make no sense for its size, or that are not offered. */
  private Plan toRunnablePlan(Plan plan) {
    if (isRunnable(plan)) {
      return plan;
    }
    List<DrawnStep> kept = new ArrayList<>();
    for (DrawnStep step : plan.steps()) {
      kept.add(step);
      if (!isRunnable(plan.withSteps(kept))) {
        kept.removeLast();
      }
    }
    return plan.withSteps(kept);
  }

  private boolean isRunnable(Plan plan) {
    return plan.validScenario().filter(this::isOffered).isPresent();
  }

  private boolean isOffered(Scenario scenario) {
    return scenario.steps().stream()
        .map(step ->
            new Step(
                step.atMs(), step.word(), step.action(), Step.Expectation.OK, null, step.when()))
        .flatMap(step -> step.notOfferedBy(engine, placement).stream())
        // No hunt has hosts, so it can only check that such a step is refused without effect.
        .allMatch(reason -> reason == Explanation.NEEDS_HOSTS);
  }
}
