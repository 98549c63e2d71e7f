package io.lifeboat.console.application.training.oncall;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.training.drill.file.BlindDrill;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The kinds of cases on call. A plain one is a built-in drill or incident that has a customer's
 * complaint, and a mixed one is a {@link Mixture}.
 */
public enum OnCall {
  /** The plain cases that are solved in the console. */
  IN_CONSOLE(EngineKind.ATOMIX, false, OnCallMsg.TITLE),
  /** The plain cases on an external engine, which are solved with its own tools. */
  IN_TERMINAL(externalEngine(), false, OnCallMsg.TITLE_IN_TERMINAL),
  MIXED_ON_ATOMIX(EngineKind.ATOMIX, true, OnCallMsg.MIXED_ON_ATOMIX),
  MIXED_ON_PAXOS(EngineKind.PAXOS, true, OnCallMsg.MIXED_ON_PAXOS),
  MIXED_IN_TERMINAL(externalEngine(), true, OnCallMsg.MIXED_IN_TERMINAL);

  /** The name on the command line. */
  public static final String NAME = "on-call";

  /** With an external engine, these need signals or a tracer. */
  private static final Set<MalfunctionKind> NOT_ON_EVERY_SYSTEM =
      Set.of(MalfunctionKind.DISK_SLOW, MalfunctionKind.HOST_STARVED, MalfunctionKind.NODE_FROZEN);

  /** A trainee who has passed this many plain cases gets mixed ones. */
  private static final int PASSES_BEFORE_MIXED = 5;

  private static final int SEEDS_TRIED = 2_000;

  private final EngineKind engine;
  private final boolean isMixed;
  private final OnCallMsg title;

  OnCall(EngineKind engine, boolean isMixed, OnCallMsg title) {
    this.title = title;
    this.engine = engine;
    this.isMixed = isMixed;
  }

  private static EngineKind externalEngine() {
    return Stream.of(EngineKind.values()).filter(EngineKind::isExternal).findFirst().orElseThrow();
  }

  public static OnCall of(EngineKind engine, boolean isMixed) {
    return Stream.of(values())
        .filter(each -> each.engine == engine && each.isMixed == isMixed)
        .findFirst()
        .orElse(IN_CONSOLE);
  }

  /** The kind of a case, or of the cases that would follow a drill. */
  public static OnCall of(Drill drill) {
    return of(drill.initialCluster().engine(), drill.isMixed());
  }

  public OnCallMsg title() {
    return title;
  }

  public boolean isMixed() {
    return isMixed;
  }

  public boolean needsTerminal() {
    return engine.isExternal();
  }

  /** Whether the trainee has passed enough of these plain cases to get mixed ones. */
  public boolean isOutgrown(List<DrillHistory.Attempt> history) {
    List<String> passed = passedIn(history);
    return sources().stream().filter(each -> passed.contains(each.idOnCall())).count()
        >= PASSES_BEFORE_MIXED;
  }

  /** The case of a seed, which is the same for every trainee and on every machine. */
  public Drill draw(long seed) {
    return CaseWriter.write(sourceOf(seed), seed);
  }

  /** Whether {@link #draw} made this drill. */
  public static boolean hasDrawn(Drill drill) {
    return drill.isOnCall() && drill.id().startsWith(NAME + "-");
  }

  /** Starts a case of the same kind as the last drill. */
  public static void start(DrillController drills) {
    (drills.isInTerminal() ? IN_TERMINAL : IN_CONSOLE).startSuitable(drills);
  }

  /** Starts a case that suits the trainee's results. */
  public void startSuitable(DrillController drills) {
    List<DrillHistory.Attempt> history = drills.results().done();
    OnCall cases = isOutgrown(history) ? of(engine, true) : this;
    long seed = cases.preferredSeed(DrillController.randomSeed(), history);
    drills.choose(cases.draw(seed), seed);
  }

  /** The command that plays such a case without a window. */
  public String shellCommand() {
    return "lifeboat drill "
        + NAME
        + (needsTerminal() ? " --engine " + engine.word() : "")
        + " --shell";
  }

  /**
   * Returns the first seed from {@code first} on whose case can run on this machine, and the
   * trainee has passed least often, on call or as a drill.
   *
   * @param history the results of this trainee only
   */
  public long preferredSeed(long first, List<DrillHistory.Attempt> history) {
    return preferredSeed(
        first, history, source -> DrillCluster.findObstacle(source, first).isEmpty());
  }

  long preferredSeed(long first, List<DrillHistory.Attempt> history, Predicate<Drill> canRun) {
    List<String> passed = passedIn(history);
    int least =
        sources().stream()
            .filter(canRun)
            .mapToInt(each -> countPasses(each, passed))
            .min()
            .orElse(0);
    return LongStream.iterate(first, seed -> seed + 1)
        .limit(SEEDS_TRIED)
        .filter(seed -> canRun.test(sourceOf(seed)) && countPasses(sourceOf(seed), passed) <= least)
        .findFirst()
        .orElse(first);
  }

  private static List<String> passedIn(List<DrillHistory.Attempt> history) {
    return history.stream()
        .filter(DrillHistory.Attempt::wasPassed)
        .map(DrillHistory.Attempt::drill)
        .toList();
  }

  /** The first seed from {@code first} on whose case runs on every system, as a class needs it. */
  public long portableSeed(long first) {
    return preferredSeed(first, List.of(), OnCall::isPortable);
  }

  /** The same for a seed that is chosen before the kind of case. */
  public static long portableSeedForAll(long first) {
    long seed = IN_TERMINAL.portableSeed(first);
    return isPortable(MIXED_IN_TERMINAL.sourceOf(seed)) ? seed : portableSeedForAll(seed + 1);
  }

  private static boolean isPortable(Drill source) {
    return !source.needsTerminal()
        || source.malfunctions().stream()
            .flatMap(pool -> pool.of().stream())
            .noneMatch(each ->
                NOT_ON_EVERY_SYSTEM.stream()
                    .anyMatch(kind -> each.kind() == kind || each.passesAs(kind)));
  }

  private static int countPasses(Drill source, List<String> passed) {
    return (int) passed.stream().filter(source::wasPlayedAs).count();
  }

  /** The generator is split, because the same seed also draws the case's malfunctions. */
  private Drill sourceOf(long seed) {
    return isMixed
        ? MixtureWriter.write(Mixture.draw(engine, seed), seed)
        : sources().get(new SplittableRandom(seed).split().nextInt(sources().size()));
  }

  /** Empty for mixed cases. */
  List<Drill> sources() {
    return Holder.SOURCES.stream().filter(each -> of(each) == this).toList();
  }

  private static final class Holder {
    static final List<Drill> SOURCES =
        Stream.of(
                BuiltInDrills.ALL.stream().map(BuiltInDrills::load),
                BuiltInIncidents.all().stream().map(Incident::drill),
                Stream.of(BlindDrill.drill()))
            .flatMap(drills -> drills)
            .filter(CaseWriter::hasComplaint)
            .toList();
  }
}
