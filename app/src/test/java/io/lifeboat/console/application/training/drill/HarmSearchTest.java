package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Maps;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.rehearsal.ComparedPlay;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import io.lifeboat.console.application.training.rehearsal.ReferencePlayer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches for plays whose score contradicts the harm that the {@link OracleHarm oracle} measures.
 * Seeds in a row go through all drills on Raft and Paxos. CONTRIBUTING.md lists the properties that
 * choose the plays.
 */
class HarmSearchTest {
  private static final Logger log = LoggerFactory.getLogger(HarmSearchTest.class);

  private static final List<Drill> DRILLS =
      Stream.concat(
              BuiltInDrills.ALL.stream().map(BuiltInDrills::load),
              BuiltInIncidents.all().stream().map(Incident::drill))
          .filter(drill -> !drill.needsTerminal())
          .toList();

  static Stream<Named<Long>> seeds() {
    String listed = System.getProperty("harm.seeds");
    long first = Long.getLong("harm.firstSeed", 1);
    Stream<Long> seeds =
        listed == null
            ? LongStream.range(first, first + Integer.getInteger("harm.plays", DRILLS.size()))
                .boxed()
            : Stream.of(listed.split(",", -1)).map(Long::valueOf);
    return seeds.map(seed -> Named.of("seed " + seed + ", " + drillOf(seed).id(), seed));
  }

  private static Drill drillOf(long seed) {
    return DRILLS.get(Math.floorMod(seed, DRILLS.size()));
  }

  @Test
  void detoursCoverEveryCommandOfAnOperator() {
    assertThat(Detour.choices(DRILLS.getFirst(), new SplittableRandom(1)))
        .<Class<?>>extracting(detour -> detour.command().getClass())
        .contains(OperatorCommand.class.getPermittedSubclasses())
        .contains(SwitchCommand.class.getPermittedSubclasses());
  }

  private static OracleHarm harm(int notServed, long lostWrites, String... givenUp) {
    return new OracleHarm(
        ImmutableMultiset.copyOf(Collections.nCopies(notServed, "reads")),
        Map.of("reads", 10.0),
        lostWrites,
        0,
        0,
        0,
        ImmutableMultiset.copyOf(givenUp));
  }

  @Test
  void oracleFindsPlantedHarm() {
    OracleHarm good = harm(100, 200, "restore");

    assertThat(harm(300, 200).hasClearlyMoreThan(harm(0, 0), good)).isTrue();
    assertThat(harm(300, 0).hasClearlyMoreThan(harm(0, 0), good)).as("it undid no write").isFalse();
    assertThat(harm(200, 200).hasClearlyMoreThan(harm(0, 0), good)).isFalse();
    assertThat(harm(0, 778, "restore").hasNeedlessLoss(good, 18)).isTrue();
    assertThat(harm(0, 0, "wipe").hasNeedlessLoss(good, 18)).isTrue();
    assertThat(good.hasNeedlessLoss(good, 18)).isFalse();
    assertThat(harm(90, 200, "restore").isAsGoodAs(good)).isTrue();
    assertThat(harm(101, 200, "restore").isAsGoodAs(good)).isFalse();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("seeds")
  @Tag("slow")
  @Timeout(600)
  void scoreAgreesWithHarm(long seed) throws Exception {
    Drill drill = drillOf(seed);
    SplittableRandom random = new SplittableRandom(seed);
    SortedMap<Long, Command> extras = new TreeMap<>();
    List<Detour> detours = new ArrayList<>();
    for (int i = random.nextInt(1, 3); i > 0; i--) {
      detours.add(Detour.draw(drill, random));
    }
    List<OracleWitness> witnesses = new ArrayList<>();

    Optional<Debrief> played =
        new ComparedPlay(
                drill,
                seed,
                CureParser.parse(drill.id(), drill).orElseThrow(),
                random.nextLong(ReferencePlayer.REACTION_MS),
                extras)
            .tryPlay(cluster -> {
              if (witnesses.size() == 1) {
                plan(detours, OracleHarm.lengthMs(witnesses.getFirst()), random, extras);
              }
              witnesses.add(new OracleWitness(cluster.environment()));
              cluster.subscribe(witnesses.getLast());
            });

    if (played.isEmpty()) {
      log.warn("seed {}, {}: no score after {}", seed, drill.id(), extras);
      assertThat(hasActedBeforeFault(witnesses.get(1)))
          .as("only the trainee can prevent a fault")
          .isTrue();
      return;
    }
    Debrief debrief = played.get();
    assertThat(witnesses).as("the good play passes, so that all three are played").hasSize(3);
    long lengthMs = OracleHarm.lengthMs(witnesses.get(1));
    OracleHarm good = OracleHarm.of(witnesses.get(0), lengthMs);
    OracleHarm own = OracleHarm.of(witnesses.get(1), lengthMs);
    OracleHarm nothing = OracleHarm.of(witnesses.get(2), lengthMs);
    WorkloadSettings load = drill.initialCluster().workload();
    boolean isHarmful = own.hasClearlyMoreThan(nothing, good);
    boolean hasLoss =
        own.hasNeedlessLoss(good, load.operationsPerSecond() * load.writePercent() / 100.0);
    boolean isGood =
        own.isAsGoodAs(good) && hasDoneAll(witnesses.get(1), witnesses.get(0), detours);
    String line =
        "seed %d, %s: harmful %s, loss %s, good %s: %s%n  after %s%n  own %s%n  good %s%n  nothing %s"
            .formatted(
                seed,
                drill.id(),
                isHarmful,
                hasLoss,
                isGood,
                ComparedPlay.describe(debrief),
                Maps.transformValues(
                    extras,
                    each -> Messages.of(Language.ENGLISH).format(CommandText.of(each).name())),
                own,
                good,
                nothing);
    log.warn("{}", line);
    DrillScore score = debrief.score();
    assertThat(isHarmful && score.passed() && score.percent() == 100)
        .as("full points for %s", line)
        .isFalse();
    assertThat(hasLoss && score.passed()).as("a pass for %s", line).isFalse();
    assertThat(isGood && !score.passed()).as("a failure for %s", line).isFalse();
  }

  private static boolean hasActedBeforeFault(OracleWitness own) {
    return own.all(Fact.CommandRequested.class).stream()
        .takeWhile(each -> !(each.command() instanceof LogbookCommand.EndDrill))
        .anyMatch(
            each -> each.actor() == Actor.OPERATOR && !(each.command() instanceof LogbookCommand));
  }

  /** Puts the detours into the time that the good play took, so that few come after the end. */
  private static void plan(
      List<Detour> detours, long lengthMs, SplittableRandom random, Map<Long, Command> extras) {
    for (Detour detour : detours) {
      long atMs = random.nextLong(2 * lengthMs / 3);
      extras.put(atMs, detour.command());
      if (detour.undo() != null) {
        extras.put(atMs + random.nextLong(1_000, Math.min(lengthMs, 40_000)), detour.undo());
      }
    }
  }

  /** Whether every kind of step of the solution succeeded, and every detour was taken back. */
  private static boolean hasDoneAll(OracleWitness own, OracleWitness good, List<Detour> detours) {
    List<Command> done = commandsOf(own);
    return done.stream()
            .map(Object::getClass)
            .toList()
            .containsAll(commandsOf(good).stream().map(Object::getClass).toList())
        && detours.stream()
            .allMatch(each ->
                each.undo() == null
                    || done.lastIndexOf(each.command()) <= done.lastIndexOf(each.undo()));
  }

  private static List<Command> commandsOf(OracleWitness witness) {
    return OracleHarm.succeeded(witness).stream()
        .filter(each -> each.actor() == Actor.OPERATOR)
        .map(Fact.CommandRequested::command)
        .toList();
  }
}
