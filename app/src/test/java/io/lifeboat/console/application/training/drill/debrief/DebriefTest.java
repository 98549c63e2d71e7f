package io.lifeboat.console.application.training.drill.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.TroubleSign;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DebriefTest {
  private static final NodeId N3 = NodeId.of(3);

  private static DrillRun broken(String kind, NodeId... nodes) {
    return DrillRun.begun().script(new LogbookCommand.BeginMalfunction(kind, List.of(nodes)));
  }

  private static Debrief finish(DrillRun run) {
    run.calm(5).end(LogbookCommand.DrillEnd.FINISHED);
    return Debrief.of(run.fold(), run.course());
  }

  private static long barSeconds(DrillRun run) {
    Debrief.Span bar = finish(run).truth().getFirst();
    return Math.round((bar.toMicros() - bar.fromMicros()) / 1e6);
  }

  @Test
  void stopEndsWhenNodeRunsAgain() {
    assertThat(
            barSeconds(broken("node-stopped", N3).tell(new Fact.NodeStopped(N3)).calm(2).starts(3)))
        .isEqualTo(2);
    assertThat(barSeconds(broken("node-stopped", N3).tell(new Fact.NodeStopped(N3)).calm(2)))
        .isEqualTo(7);
  }

  @Test
  void faultEndsWithRemovalOfItsNode() {
    DrillRun run = broken("link-cut", NodeId.of(2), N3).fault(3, FaultPhase.INJECTING).calm(2);

    assertThat(barSeconds(run.tell(new Fact.NodeRemoved(N3)))).isEqualTo(2);
  }

  @Test
  void laterMalfunctionDoesNotExtendBar() {
    DrillRun run =
        broken("leader-flapping")
            .fault(3, FaultPhase.INJECTING)
            .calm(2)
            .fault(3, FaultPhase.COMPLETED);

    assertThat(barSeconds(run.calm(1).leaderDies())).isEqualTo(2);
  }

  @Test
  void unmetItemComesFirstAndIsNoRecovery() {
    Debrief debrief =
        finish(
            DrillRun.begun()
                .leaderDies()
                .cue("restore")
                .starts(1)
                .calm(3)
                .tell(new Fact.NodeKilled(N3, null)));

    assertThat(Messages.strict(Language.ENGLISH).format(Lesson.of(debrief).getFirst().heading()))
        .isEqualTo("Not met: The cluster can lose one node");
    assertThat(debrief.score().times().restoreMicros()).isNull();
  }

  private static DrillRun served(DrillRun run, long notKnown) {
    return run.requests(
        new RequestCounts(100, 100 - notKnown, 0, 0, 0, notKnown, 0),
        new Latencies(Map.of(400L, 100 - notKnown)));
  }

  private static List<String> english(List<Text> texts) {
    return texts.stream().map(Messages.strict(Language.ENGLISH)::format).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | 10 | Clients without service: 0.0 s; Clients waiting for slow answers: 8.0 s",
        "1 | 10 | Clients without service: 3.0 s; Clients waiting for slow answers: 5.0 s",
        "1 | 1 | Clients without service: 3.0 s; Clients waiting for slow answers: 0.5 s"
      })
  void slowAnswersAreNoTimeWithoutService(long notKnown, int shortGaps, String expected) {
    DrillRun run = broken("disk-slow", N3);
    for (int gap = 0; gap <= shortGaps; gap++) {
      long ms = gap == 0 ? 3_000 : 500;
      run.pause(500).script(new LogbookCommand.WriteNote("a gap starts", false));
      run.tell(new Fact.ServiceUnavailable(run.records().getLast().atMicros()));
      served(run, gap == 0 ? notKnown : 0).pause(ms - 253).tell(new Fact.ServiceAvailable(ms));
    }
    Debrief debrief = finish(run);

    assertThat(english(DrillFormatter.times(debrief.drill(), debrief.score().times())))
        .filteredOn(line -> line.startsWith("Clients"))
        .containsExactly(expected.split("; "));
  }

  @ParameterizedTest
  @CsvSource({
    "panic wait diagnose remove, true",
    "panic wait remove diagnose, true",
    "diagnose panic wait remove, false",
    "panic remove diagnose, false",
    "remove panic diagnose, false"
  })
  void exitThatTraineeCausedIsNoEvidence(String steps, boolean isEvidence) {
    DrillRun run = broken("file-damage", N3);
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "panic" ->
            run.tell(new Fact.OutputSampled(N3, TroubleSign.EXIT_REASON, "grep", List.of("panic")));
        case "diagnose" -> run.diagnosis(MalfunctionKind.FILE_DAMAGE, 3);
        case "remove" -> run.voters(1, 2);
        default -> run.calm(4);
      }
    }

    assertThat(finish(run).reasons().transcript().contains("panic")).isEqualTo(isEvidence);
  }

  @Test
  void fullStoreIsShownByAnyMembersAlarmAndByItsSizeBeforeTheRepair() {
    DrillRun run =
        broken("quota-exceeded", N3)
            .tell(
                new Fact.OutputSampled(
                    NodeId.of(1), TroubleSign.RAISED_ALARM, "list", List.of("NOSPACE")))
            .tell(new Fact.OutputSampled(N3, TroubleSign.STORE_SIZE, "grep", List.of("full")));
    run.diagnosis(MalfunctionKind.QUOTA_EXCEEDED, 3);
    run.tell(new Fact.OutputSampled(N3, TroubleSign.STORE_SIZE, "grep", List.of("empty")));

    assertThat(finish(run).reasons().transcript())
        .containsExactly("$ list", "NOSPACE", "$ grep", "full");
  }

  @ParameterizedTest
  @CsvSource({"0, lacked none of, 没有丢失", "1, lacked one of, 丢失了 1 次", "17, lacked 17 of, 丢失了 17 次"})
  void recoverySaysHowManyWritesWereLost(long lost, String english, String chinese) {
    DrillRun run = served(broken("disk-wiped", N3).calm(1), 0);
    run.tell(new Fact.HistoryRestarted(NodeId.of(1), HistoryOrigin.SURVIVOR));
    assertThat(english(Debrief.of(run.fold(), run.course()).account()))
        .noneMatch(line -> line.contains("lacked"));

    Text last = finish(run.tell(new Fact.HistoryResumed(lost))).account().getLast();
    assertThat(english(List.of(last)).getFirst()).contains(english, "not known");
    assertThat(Messages.strict(Language.CHINESE).format(last)).contains(chinese);
  }
}
