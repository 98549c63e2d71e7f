package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.cluster.command.PlayOutcome.Irreversible;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.Harm.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the harms of a play with those of doing nothing and of a good play. Harm is the
 * trainee's own if neither of them had it, and slowness does not explain it.
 */
public final class Harms {
  /** The most harms that a debrief shows. */
  public static final int SHOWN = 3;

  /** Leaves room for an election, and for a restart that takes longer than a simulated one. */
  private static final long TOLERATED_SECONDS = 3;

  private static final long TOLERATED_WITHOUT_RESERVE_SECONDS = 10;

  /** A harm that goes on for this long is taken to last until the operator ends it. */
  private static final int LASTING_SECONDS = 5;

  /** A trainee who is quicker than the good play in one step can be this much slower in another. */
  private static final long SLACK_SECONDS = 30;

  private final DrillProgress progress;
  private final PlayOutcome trainee;
  private final @Nullable ReferencePlays references;

  private Harms(DrillProgress progress) {
    this.progress = progress;
    trainee = PlayOutcomes.of(progress);
    references = progress.references();
  }

  /** The harms that cost points; empty without reference plays. */
  static List<Harm> ownOf(DrillProgress progress) {
    return progress.references() == null
        ? List.of()
        : new Harms(progress).all().stream().filter(Harm::isOwn).toList();
  }

  /** The harms that matter most in this play. If there was none, one of them says so. */
  public static List<Harm> mainOf(DrillProgress progress) {
    Harms harms = new Harms(progress);
    List<Harm> present = harms.all().stream().filter(harm -> harm.largest() > 0).toList();
    if (present.isEmpty()) {
      return List.of(harms.compare(Kind.NOT_SERVED, null, _ -> 0, false));
    }
    List<Harm> unserved = present.stream().filter(harm -> harm.kind() == Kind.NOT_SERVED).toList();
    // Of the requests, the most important kind comes first, and then the kind that was given up.
    Set<Harm> main =
        Stream.of(
                present.stream().filter(Harm::isOwn),
                present.stream().filter(harm -> harm.kind().compareTo(Kind.NOT_SERVED) < 0),
                unserved.stream().limit(1),
                present.stream().filter(harm -> harm.kind() == Kind.WITHOUT_RESERVE),
                unserved.stream().max(Comparator.comparingLong(Harm::trainee)).stream(),
                present.stream())
            .flatMap(each -> each)
            .distinct()
            .limit(SHOWN)
            .collect(Collectors.toSet());
    return present.stream().filter(main::contains).toList();
  }

  /** False without reference plays. */
  static boolean servedMoreThanGoodPlay(DrillProgress progress) {
    ReferencePlays references = progress.references();
    return references != null
        && turnedAway(PlayOutcomes.of(progress)) < turnedAway(references.good());
  }

  private static long turnedAway(PlayOutcome play) {
    return play.withheld()
        + play.seconds().stream().mapToLong(second -> second.counts().notServed()).sum();
  }

  /** The writes of a few seconds, which the commands around a restore may let through. */
  static long toleratedWrites(DrillProgress progress) {
    return TOLERATED_SECONDS * writesPerSecond(progress);
  }

  private static long writesPerSecond(DrillProgress progress) {
    WorkloadSettings load = progress.drill().initialCluster().workload();
    return Math.ceilDiv(load.operationsPerSecond() * load.writePercent(), 100);
  }

  private List<Harm> all() {
    List<Harm> all = new ArrayList<>();
    if (trainee.writesUndone() != null) {
      all.add(writesUndone());
    }
    all.add(wrongValues());
    all.add(staleWrites());
    all.add(withoutWorker());
    Requests due = Requests.sum(PlayOutcomes.requestsBySecond(progress));
    List<RequestGroup> groups = RequestGroup.occurringIn(due);
    groups.forEach(group -> all.add(notServed(group, group.of(due), groups.size() > 1)));
    all.add(withheld());
    all.add(withoutReserve());
    // Latencies depend on the computer, so they cost no points.
    all.add(
        compare(
            Kind.LATE,
            null,
            play -> play.seconds().stream().mapToLong(PlayOutcome.Second::late).sum(),
            false));
    return all;
  }

  private Harm writesUndone() {
    ToLongFunction<PlayOutcome> undone =
        play -> Objects.requireNonNullElse(play.writesUndone(), 0L);
    long needless =
        IrreversibleSteps.taken(progress).stream().mapToLong(HarmTracker.Step::needlessLoss).sum();
    long excess = undone.applyAsLong(trainee) - mostOfReferences(undone);
    boolean isOwn =
        excess > 0 && (mostOfReferences(undone) == 0 || needless > toleratedWrites(progress));
    return compare(Kind.WRITES_UNDONE, null, undone, isOwn);
  }

  private Harm wrongValues() {
    boolean isOwn = trainee.wrongValues() > mostOfReferences(PlayOutcome::wrongValues);
    return compare(Kind.WRONG_VALUES, null, PlayOutcome::wrongValues, isOwn);
  }

  /** The count varies with the timing of a run, so both plays together excuse some. */
  private Harm staleWrites() {
    boolean isOwn = trainee.staleWrites() > sumOfReferences(PlayOutcome::staleWrites);
    return compare(Kind.STALE_WRITES, null, PlayOutcome::staleWrites, isOwn);
  }

  /** A slow trainee has the pauses of doing nothing first, and then those of the good play. */
  private Harm withoutWorker() {
    ToLongFunction<PlayOutcome> seconds = play -> Math.round(play.withoutWorkerMs() / 1e3);
    long excused = sumOfReferences(seconds) + TOLERATED_SECONDS + busySeconds();
    return compare(Kind.WITHOUT_WORKER, null, seconds, seconds.applyAsLong(trainee) > excused);
  }

  private Harm withheld() {
    int usual = progress.left().start().workload().operationsPerSecond();
    long excused = TOLERATED_SECONDS * usual + mostOfReferences(PlayOutcome::withheld);
    if (references != null && references.good().withheld() > 0) {
      PlayOutcome good = references.good();
      long longer = trainee.seconds().size() + SLACK_SECONDS - good.seconds().size();
      excused += Math.max(0, longer) * (usual - lowestLoad(good, usual));
    }
    return compare(Kind.WITHHELD, null, PlayOutcome::withheld, trainee.withheld() > excused);
  }

  private static int lowestLoad(PlayOutcome play, int usual) {
    return play.actions().stream()
        .map(PlayOutcome.Action::command)
        .mapToInt(command ->
            command instanceof OperatorCommand.SetWorkload(WorkloadSettings load)
                ? (load.enabled() ? load.operationsPerSecond() : 0)
                : usual)
        .reduce(usual, Math::min);
  }

  /** Where a reference play was without a reserve too, more of it is slowness. */
  private Harm withoutReserve() {
    ToLongFunction<PlayOutcome> seconds = play -> Math.round(play.withoutReserveMs() / 1e3);
    boolean isOwn =
        mostOfReferences(PlayOutcome::withoutReserveMs) == 0
            && seconds.applyAsLong(trainee) > TOLERATED_WITHOUT_RESERVE_SECONDS + busySeconds();
    return compare(Kind.WITHOUT_RESERVE, null, seconds, isOwn);
  }

  private Harm notServed(RequestGroup group, Requests due, boolean isNamed) {
    long length = trainee.seconds().size();
    long sinceFirstAction =
        commands()
            .limit(1)
            .flatMapToLong(first -> notServed(trainee, group).skip(first.atMs() / 1_000))
            .sum();
    long excused = (TOLERATED_SECONDS + busySeconds()) * due.counts().ended() / length;
    if (references != null) {
      excused +=
          stretch(references.nothing(), group, length)
              + stretch(references.good(), group, length + SLACK_SECONDS);
      // It is no worse to refuse a write than to accept it and undo it. That excuses no read.
      if (references.good().irreversible().contains(Irreversible.RESTORE) && group.hasWrites()) {
        excused +=
            notServed(trainee, group).filter(count -> count > 0).count()
                * writesPerSecond(progress);
      }
    }
    return compare(
        Kind.NOT_SERVED,
        isNamed ? group : null,
        play -> notServed(play, group).sum(),
        sinceFirstAction > excused);
  }

  private static LongStream notServed(PlayOutcome play, RequestGroup group) {
    String name = EnumNames.kebabCase(group);
    return play.seconds().stream().mapToLong(second -> second.notServed().getOrDefault(name, 0L));
  }

  /**
   * What a play would have cost if its worst lasting state had filled the time up to this length.
   */
  private static long stretch(PlayOutcome play, RequestGroup group, long seconds) {
    long lastingRate =
        notServed(play, group)
            .boxed()
            .gather(Gatherers.windowSliding(LASTING_SECONDS))
            .mapToLong(Collections::min)
            .max()
            .orElse(0);
    return notServed(play, group).sum()
        + lastingRate * Math.max(0, seconds - play.seconds().size());
  }

  private Stream<PlayOutcome.Action> commands() {
    return trainee.actions().stream().filter(each -> !(each.command() instanceof LogbookCommand));
  }

  private long busySeconds() {
    return Math.ceilDiv(progress.time().busy().totalMs(), 1_000);
  }

  private long mostOfReferences(ToLongFunction<PlayOutcome> measure) {
    return references == null
        ? 0
        : Math.max(
            measure.applyAsLong(references.nothing()), measure.applyAsLong(references.good()));
  }

  private long sumOfReferences(ToLongFunction<PlayOutcome> measure) {
    return references == null
        ? 0
        : measure.applyAsLong(references.nothing()) + measure.applyAsLong(references.good());
  }

  private Harm compare(
      Kind kind, @Nullable RequestGroup group, ToLongFunction<PlayOutcome> measure, boolean isOwn) {
    long own = measure.applyAsLong(trainee);
    return references == null
        ? new Harm(kind, group, own, null, null, false)
        : new Harm(
            kind,
            group,
            own,
            measure.applyAsLong(references.nothing()),
            measure.applyAsLong(references.good()),
            isOwn && commands().findAny().isPresent());
  }
}
