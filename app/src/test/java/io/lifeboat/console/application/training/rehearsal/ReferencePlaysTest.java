package io.lifeboat.console.application.training.rehearsal;

import static io.lifeboat.cluster.model.SwitchPosition.AUTO;
import static io.lifeboat.cluster.model.SwitchPosition.FORCED_ON;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.debrief.Cost;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import io.lifeboat.console.application.training.drill.score.Harm;
import io.lifeboat.console.application.training.oncall.OnCall;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** Plays that meet every task, and differ only in what they cost. */
@Tag("slow")
@Timeout(300)
class ReferencePlaysTest {
  private static final long SEED = 1;
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static Command force(DegradeSwitch name, SwitchPosition position) {
    return new SwitchCommand.ForceSwitch(name, position, "Ada", "", null, false);
  }

  private static ComparedPlay withCure(String drill, Map<Long, Command> extras)
      throws BadScenarioException {
    return ComparedPlay.of(BuiltInDrills.load(drill), SEED, new TreeMap<>(extras));
  }

  private static ComparedPlay withoutCure(String drill, Map<Long, Command> commands) {
    return new ComparedPlay(BuiltInDrills.load(drill), SEED, List.of(), 0, new TreeMap<>(commands));
  }

  private static ComparedPlay restoring(Map<Long, SwitchPosition> readOnly, long restoreMs) {
    Map<Long, Command> commands =
        new TreeMap<>(
            Maps.transformValues(readOnly, position -> force(DegradeSwitch.READ_ONLY, position)));
    commands.put(restoreMs, new OperatorCommand.RestoreBackup(OperatorCommand.LATEST_BACKUP, null));
    return withoutCure("stop-the-damage", commands);
  }

  private static void assertFullPoints(Debrief debrief) {
    assertThat(ComparedPlay.describe(debrief)).containsPattern("^Passed, (\\d+) of \\1 ");
  }

  @Test
  void reopeningBeforeRestoreFailsAlsoInRecording(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("play.jsonl");
    Debrief live;
    try (HistoryWriter writer =
        HistoryWriter.open(file, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity())) {
      AtomicInteger clusters = new AtomicInteger();
      live =
          restoring(Map.of(7_000L, FORCED_ON, 50_000L, AUTO), 76_000)
              .play(cluster -> {
                if (clusters.incrementAndGet() == 2) {
                  cluster.subscribe(writer);
                }
              });
    }

    assertThat(ComparedPlay.describe(live))
        .startsWith("Not passed: you let clients write again before the last restore");
    Harm undone = live.cost().harms().getFirst();
    assertThat(undone.kind()).isEqualTo(Harm.Kind.WRITES_UNDONE);
    assertThat(undone.isOwn()).isTrue();
    assertThat(undone.nothing()).isZero();
    assertThat(undone.good()).isPositive().isLessThan(undone.trainee());
    RecordedScore recorded = RecordedScore.of(file);
    Debrief reopened = Debrief.of(recorded.reducer(), recorded.scoredCourse().orElseThrow());
    assertThat(reopened.score()).isEqualTo(live.score());
    assertThat(reopened.cost()).isEqualTo(live.cost());
    assertThat(reopened.account()).isEqualTo(live.account());
  }

  @Test
  void slownessAloneCostsNothing() {
    Debrief debrief = restoring(Map.of(30_000L, FORCED_ON, 190_000L, AUTO), 120_000).play();

    assertFullPoints(debrief);
    assertThat(debrief.cost().harms().getFirst())
        .matches(undone -> undone.trainee() > 2 * undone.good());
  }

  @Test
  void sheddingWhatNeitherPlayGaveUpCostsPoints() throws Exception {
    Debrief debrief =
        withCure(
                "stop-the-damage",
                Map.of(
                    16_000L,
                    force(DegradeSwitch.SHED_BATCH, FORCED_ON),
                    24_000L,
                    force(DegradeSwitch.SHED_BATCH, AUTO)))
            .play();

    assertThat(ComparedPlay.describe(debrief))
        .startsWith("Passed, 105 of 110")
        .contains("Recommendations not served: ")
        .doesNotContain("each kind of read");
    assertThat(debrief.cost().harms())
        .filteredOn(Harm::isOwn)
        .extracting(Harm::group)
        .containsExactly(RequestGroup.RECOMMENDATION);
  }

  @Test
  void forcingQuorumDuringShortCutFails() {
    Debrief debrief =
        withoutCure(
                "no-majority",
                Map.of(
                    10_000L, new OperatorCommand.RecoverQuorum(NodeId.of(1)),
                    22_000L, new OperatorCommand.AddNode(NodeId.of(4)),
                    28_000L, new OperatorCommand.AddNode(NodeId.of(5))))
            .play();

    assertThat(ComparedPlay.describe(debrief)).startsWith("Not passed: you forced a quorum");
  }

  @Test
  void wipingOneIntactMemberFails() throws Exception {
    Debrief debrief =
        withCure("now-and-then", Map.of(1_000L, new OperatorCommand.RebuildNode(NodeId.of(2))))
            .play();

    assertThat(ComparedPlay.describe(debrief))
        .startsWith("Not passed: you discarded the intact data of n2");
  }

  @Test
  void goalThatHeldWithoutActionEarnsNoPraise() {
    Debrief debrief = withoutCure("the-campaign", Map.of()).play();

    assertThat(debrief.earned()).containsExactly("diagnose");
    assertThat(debrief.tasks())
        .filteredOn(task -> task.task().id().equals("release"))
        .singleElement()
        .matches(task ->
            task.isCompleted() && task.task().met().english().contains("without any action"));
  }

  @Test
  void rightSwitchPassesAtMedium() throws Exception {
    assertFullPoints(
        withCure(
                "the-crawler",
                Map.of(9_000L, new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM)))
            .play());
  }

  @Test
  void leavingItToThePolicyFailsForThatReason() {
    Debrief debrief =
        withoutCure(
                "the-campaign",
                Map.of(9_000L, new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM)))
            .play();

    assertThat(debrief.score().passed()).isFalse();
    assertThat(ComparedPlay.describe(debrief)).contains("the goal did not hold: ");
  }

  @Test
  void referencesRepeatExactly() throws Exception {
    ComparedPlay play = withCure("the-leader-dies", Map.of());

    Cost cost = play.play().cost();

    assertThat(cost.note())
        .isNotNull()
        .extracting(ENGLISH::format)
        .asString()
        .contains("simulated time");
    assertThat(play.play().cost()).isEqualTo(cost);
  }

  @Test
  void cureThatFailsIsNoReference() throws Exception {
    ObjectNode file = JsonMappers.tree(BuiltInDrills.load("the-leader-dies").text()).asObject();
    file.putArray("cure");
    Drill drill = DrillParser.parse("mine", file.toString());

    Cost cost = ComparedPlay.of(drill, SEED, new TreeMap<>()).play().cost();

    assertThat(cost.good()).isNull();
    assertThat(cost.harms()).isNotEmpty().allMatch(harm -> harm.amounts().size() == 1);
  }

  /** Each plain case once, and some mixed ones. */
  static Stream<Arguments> casesOnCall() {
    Set<String> seen = new HashSet<>();
    Stream<Arguments> plain =
        LongStream.range(1, 500)
            .mapToObj(seed -> Map.entry(OnCall.IN_CONSOLE.draw(seed), seed))
            .filter(each -> seen.add(each.getKey().id()))
            .map(each -> named(each.getKey(), each.getValue()));
    return Stream.concat(
        plain,
        LongStream.rangeClosed(1, Integer.getInteger("mixed.references", 3))
            .boxed()
            .flatMap(seed ->
                Stream.of(OnCall.MIXED_ON_ATOMIX, OnCall.MIXED_ON_PAXOS)
                    .map(cases -> named(cases.draw(seed), seed))));
  }

  private static Arguments named(Drill drill, long seed) {
    return Arguments.of(Named.of(drill.id(), drill), seed);
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("casesOnCall")
  void caseOnCallHasGoodPlay(Drill drill, long seed) throws Exception {
    List<CureStep> cure = CureParser.parse(drill.id(), drill).orElseThrow();
    Cluster cluster = EmbeddedCluster.unrecorded(TrainingClusters.config(drill, seed));
    Optional<Play> result = Optional.empty();
    try (UnattendedPlay play =
        new UnattendedPlay(cluster, drill, cure, ReferencePlayer.REACTION_MS)) {
      while (result.isEmpty()) {
        result = play.advance(CertainFailure::ofCure);
      }
    }

    assertThat(result.get().verdict(true))
        .as("%s", PlayFormatter.lines(result.get(), ENGLISH))
        .isEqualTo(Verdict.HOLDS);
  }
}
