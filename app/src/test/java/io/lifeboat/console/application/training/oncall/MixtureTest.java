package io.lifeboat.console.application.training.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import io.lifeboat.console.application.training.rehearsal.DrillCompatibility;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MixtureTest {
  private static List<Mixture> thousand(EngineKind engine) {
    return LongStream.range(0, 1_000).mapToObj(seed -> Mixture.draw(engine, seed)).toList();
  }

  @ParameterizedTest
  @EnumSource
  void thousandSeedsGiveManyCasesAndNoFrequentOne(EngineKind engine) {
    List<Mixture> drawn = thousand(engine);
    Map<Mixture, Long> counts =
        drawn.stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));

    assertThat(counts).hasSizeGreaterThanOrEqualTo(100);
    assertThat(counts.values()).allMatch(count -> count <= 100);
    assertThat(drawn).filteredOn(each -> each.second() != null).hasSizeBetween(280, 380);
    assertThat(drawn).filteredOn(each -> each.distraction() != null).hasSizeBetween(280, 380);
    assertThat(drawn)
        .filteredOn(each -> each.first().fault().startsWith("passing"))
        .hasSizeBetween(70, 130);
  }

  @ParameterizedTest
  @EnumSource
  void everyCaseIsSoundAndLooksLikeTheOthers(EngineKind engine) throws Exception {
    Set<Object> looks = new HashSet<>();
    Set<Mixture> seen = new HashSet<>();
    for (long seed = -5; seed < 300; seed++) {
      Mixture mixture = Mixture.draw(engine, seed);
      if (!seen.add(mixture)) {
        continue;
      }
      Drill drill = OnCall.of(engine, true).draw(seed);
      looks.add(
          List.of(
              drill.titleWhilePlayed(),
              drill.limits(),
              drill.tasks().stream().map(MixtureTest::lookOf).toList()));
      assertThat(drill.isMixed()).isTrue();
      assertThat(drill.initialCluster().engine()).isEqualTo(engine);
      assertThat(drill.selectMalfunctions(seed)).hasSize(mixture.second() == null ? 1 : 2);
      assertThat(drill.text()).doesNotContainPattern("\\bn[XHN]\\b|N[XHN]_|SEVERITY");
      assertThat(drill.story().english()).doesNotContain("A customer writes:");
      assertThat(
              DrillCompatibility.findProblem(
                  drill,
                  CureParser.parse(drill.id(), drill).orElse(List.of()),
                  drill.initialCluster().hosting()))
          .isEmpty();
    }
    assertThat(looks).hasSize(1);
  }

  private static List<Object> lookOf(DrillTask task) {
    return List.of(
        task.cue(), task.points(), task.withinMs(), task.hints(), task.standard().getClass());
  }

  @Test
  void modelAnswerMendsSecondFaultFirstAndNamesNewMembersOnce() {
    Mixture mixture =
        new Mixture(
            EngineKind.ETCD,
            new Mixture.Pick("slow-disk", "n1", "350"),
            new Mixture.Pick("torn", "n3", ""),
            "flag");
    Drill drill = MixtureWriter.write(mixture, 1);

    assertThat(drill.solution().stream().map(line -> line.replaceAll("etcdctl \\S+ | --.*", "")))
        .containsSubsequence(
            "member remove N3_ID",
            "member add n4",
            "move-leader N2_ID",
            "member remove N1_ID",
            "member add n5");
    assertThat(drill.rule().words().english())
        .contains("file of n3", "disk of n1 took 350 ms", "n3 had to come first", "flag of n2");
  }

  @Test
  void followerIsNotCalledHarmlessWhileQuorumNeedsIt() {
    Mixture.Pick slow = new Mixture.Pick("slow-link", "n2", "200");
    Drill alone = MixtureWriter.write(new Mixture(EngineKind.ETCD, slow, null, null), 1);
    Drill needed =
        MixtureWriter.write(
            new Mixture(EngineKind.ETCD, slow, new Mixture.Pick("killed", "n3", ""), null), 1);

    assertThat(alone.rule().words().english()).contains("quick majority");
    assertThat(alone.hasMitigation()).isFalse();
    assertThat(needed.rule().words().english()).doesNotContain("quick majority");
    assertThat(needed.hasMitigation()).isTrue();
  }

  @Test
  void fivePlainCasesOfItsKindAreOutgrown() {
    List<DrillHistory.Attempt> history = new ArrayList<>();
    for (Drill source : OnCall.IN_TERMINAL.sources().subList(0, 5)) {
      history.add(OnCallTest.attempt(source.id(), true));
      history.add(OnCallTest.attempt(source.idOnCall(), false));
      assertThat(OnCall.IN_TERMINAL.isOutgrown(history)).isFalse();
      history.add(OnCallTest.attempt(source.idOnCall(), true));
      history.add(history.getLast());
    }

    assertThat(OnCall.IN_TERMINAL.isOutgrown(history)).isTrue();
    assertThat(OnCall.IN_CONSOLE.isOutgrown(history)).isFalse();
  }

  @Test
  void classGetsNoFaultThatNeedsSignalsOrTracer() {
    for (long first = 0; first < 40; first += 4) {
      long seed = OnCall.portableSeedForAll(first);
      for (OnCall cases : List.of(OnCall.IN_TERMINAL, OnCall.MIXED_IN_TERMINAL)) {
        Drill drill = cases.draw(seed);
        assertThat(drill.text()).doesNotContain("\"freeze\"", "\"slow-disk\"", "\"starve-host\"");
      }
    }
  }
}
