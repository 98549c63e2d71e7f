package io.lifeboat.console.application.training.authoring;

import com.google.common.util.concurrent.Futures;
import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plays a talk in simulated time with several seeds, as a speaker would who goes on soon after each
 * event.
 *
 * @param failures at most one for each part, in their order
 * @param inherited what each chapter, and the end, get from the parts before them
 */
public record TalkRehearsal(List<Finding> failures, List<Finding> inherited) {
  public static final int SEEDS = 3;
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration START_LIMIT = Duration.ofSeconds(90);
  private static final long PAUSE_MS = 2_000;

  public TalkRehearsal {
    failures = List.copyOf(failures);
    inherited = List.copyOf(inherited);
  }

  /** A remark on the part with this number. */
  public record Finding(int part, Text words) {}

  /** Plays the seeds from this one on, next to each other. Being interrupted ends all of them. */
  public static TalkRehearsal of(
      Demo demo, long firstSeed, Function<ClusterConfig, ? extends Cluster> clusters)
      throws InterruptedException {
    List<Callable<TalkRehearsal>> plays =
        LongStream.range(firstSeed, firstSeed + SEEDS)
            .<Callable<TalkRehearsal>>mapToObj(seed -> () -> play(demo, seed, clusters))
            .toList();
    try (ExecutorService pool =
        Executors.newFixedThreadPool(
            SEEDS, Thread.ofPlatform().daemon().name("rehearsal-", 1).factory())) {
      List<TalkRehearsal> all = pool.invokeAll(plays).stream().map(Futures::getUnchecked).toList();
      return new TalkRehearsal(
          onePerPart(all, TalkRehearsal::failures), onePerPart(all, TalkRehearsal::inherited));
    }
  }

  private static List<Finding> onePerPart(
      List<TalkRehearsal> all, Function<TalkRehearsal, List<Finding>> kind) {
    Map<Integer, Finding> first = new TreeMap<>();
    all.stream()
        .map(kind)
        .flatMap(List::stream)
        .forEach(each -> first.putIfAbsent(each.part, each));
    return List.copyOf(first.values());
  }

  /** Stops at the first failure, because the later parts would only show its consequences. */
  private static TalkRehearsal play(
      Demo demo, long seed, Function<ClusterConfig, ? extends Cluster> clusters)
      throws InterruptedException {
    ClusterConfig config =
        demo.cluster().apply(seed).withAccess(Access.FULL).withTime(TimeMode.SIMULATED);
    DemoRun run = new DemoRun(demo.withAuto(false).from(1), seed);
    List<Finding> inherited = new ArrayList<>();
    try (Cluster cluster = clusters.apply(config);
        ConsoleStore store = ConsoleStore.of(cluster)) {
      Environment environment = cluster.environment();
      CommandService commands = new CommandService(cluster, store::latest);
      environment.join(environment.orTimeout(cluster.start().toCompletableFuture(), START_LIMIT));
      long restedMs = 0;
      for (long nanos = 0; !run.isOver(); nanos += TICK.toNanos()) {
        ConsoleState state = store.latest();
        int before = run.number();
        List<Command> due = run.next(state, nanos);
        if (run.number() != before && before > 0) {
          findInheritance(run, state).ifPresent(inherited::add);
        }
        if (run.hasTimedOut() || (!run.isWaiting() && run.problem() != null)) {
          int number = Math.max(1, run.number());
          return new TalkRehearsal(
              List.of(
                  new Finding(
                      number,
                      Text.of(
                          TalkMsg.FAILED,
                          number,
                          String.valueOf(seed),
                          MissedEvent.explain(run, state)))),
              inherited);
        }
        due.forEach(command -> commands.submit(command, Actor.OPERATOR));
        restedMs = run.isWaiting() || run.number() != before ? 0 : restedMs + TICK.toMillis();
        if (restedMs >= PAUSE_MS) {
          run.skipToNext();
        }
        environment.sleep(TICK);
      }
      List<Text> left = HealingProcedure.describeDeviations(store.latest());
      if (!left.isEmpty()) {
        inherited.add(new Finding(demo.parts().size() + 1, Text.of(TalkMsg.ENDS_WITH, left)));
      }
    }
    return new TalkRehearsal(List.of(), inherited);
  }

  private static Optional<Finding> findInheritance(DemoRun run, ConsoleState state) {
    Demo.Chapter chapter = run.part().chapter();
    List<Text> left = HealingProcedure.describeDeviations(state);
    return chapter == null || left.isEmpty() || run.part().heals() || run.isShowingEarlierPart()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                run.number(), Text.of(TalkMsg.INHERITS, run.number(), chapter.title(), left)));
  }

  /** What a speaker reads: the verdict, and then each finding. */
  public List<Text> lines() {
    return Stream.concat(
            Stream.of(
                failures.isEmpty()
                    ? Text.of(TalkMsg.REHEARSED, SEEDS)
                    : Text.of(TalkMsg.REHEARSAL_FAILED)),
            Stream.concat(failures.stream(), inherited.stream()).map(Finding::words))
        .toList();
  }
}
