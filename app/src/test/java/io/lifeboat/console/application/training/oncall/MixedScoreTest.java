package io.lifeboat.console.application.training.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.Outstanding;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.Complaint;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MixedScoreTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static DrillRun struck(EngineKind engine, String fault, String role, String kind) {
    Mixture mixture = new Mixture(engine, new Mixture.Pick(fault, role, "200"), null, null);
    Drill drill = CaseWriter.write(MixtureWriter.write(mixture, 7), 7);
    return (engine.isExternal()
            ? DrillRun.begunOnEtcd(drill.text())
            : DrillRun.begun(drill.id(), drill.text(), 7))
        .cue("data")
        .script(new BeginMalfunction(kind, List.of(NodeId.of(2))))
        .cue("mitigate")
        .cue("diagnose");
  }

  /** Of ten requests in each quarter of a second, so many are answered, and the others fail. */
  private static DrillRun answer(DrillRun run, int seconds, int answered, long ms) {
    for (int i = 0; i < 4 * seconds; i++) {
      run.requests(
          new RequestCounts(10, answered, 0, 0, 10 - answered, 0, 0),
          answered == 0 ? Latencies.NONE : new Latencies(Map.of(ms, (long) answered)));
    }
    return run;
  }

  @ParameterizedTest
  @CsvSource({
    "10, 10, 5, NONE",
    "10, 10, 400, SLOW",
    "10, 7, 5, ERRORS",
    "10, 0, 5, NO_ANSWERS",
    "0, 10, 5, HICCUP"
  })
  void complaintFollowsFromWhatClientsGot(int atFirst, int then, long ms, Complaint expected) {
    DrillRun run = answer(struck(EngineKind.ATOMIX, "killed", "n2", "node-killed"), 2, atFirst, 5);
    assertThat(run.course().complaint()).isNull();

    answer(answer(run, 7, then, ms), 5, 10, 5);

    assertThat(run.course().complaint()).isEqualTo(expected);
    assertThat(Outstanding.seenBy(run.fold().traineeState(), run.course(), false).complaint())
        .isEqualTo(expected == Complaint.NONE ? null : expected.describe(7));
    run.end(DrillEnd.GIVEN_UP);
    assertThat(Debrief.of(run.fold(), run.course()).account()).contains(expected.describe(7));
  }

  @Test
  void lossOfOneRareRequestIsNoticed() {
    DrillRun run =
        struck(EngineKind.ATOMIX, "searches-off", "n2", "forgotten-switch")
            .shop(
                9,
                request ->
                    request == ShopRequest.SEARCH
                        ? new RequestCounts(1, 0, 0, 1, 0, 0, 0)
                        : new RequestCounts(20, 20, 0, 0, 0, 0, 0));

    assertThat(run.course().complaint()).isEqualTo(Complaint.ERRORS);
  }

  @ParameterizedTest
  @CsvSource({"5, DIFFERENT_VALUES", "4,"})
  void memberThatIsOnlyBehindGivesNoWrongValue(long version, Complaint expected) {
    KeySample price =
        new KeySample(
            "drill/price",
            List.of(
                new KeySample.Held("100", 5, List.of(NodeId.of(1), NodeId.of(3))),
                new KeySample.Held("900", version, List.of(NodeId.of(2)))));
    DrillRun run =
        struck(EngineKind.ETCD, "corrupt", "n2", "file-damage")
            .tell(new Fact.ValuesSampled(9, List.of(), List.of(), 1, "", List.of(price)));

    assertThat(run.course().complaint()).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void complaintHasSeveralWordings(Complaint complaint) {
    for (Language language : Language.values()) {
      assertThat(
              LongStream.range(0, 30)
                  .mapToObj(seed -> Messages.strict(language).format(complaint.describe(seed)))
                  .distinct())
          .hasSize(3);
    }
  }

  @ParameterizedTest
  @CsvSource({"n1, 25", "n2, 0"})
  void mitigationIsDroppedOnlyAtTheEndAndWhereNothingHelps(String role, int counted) {
    DrillRun run = answer(struck(EngineKind.ATOMIX, "slow-link", role, "link-slow"), 10, 10, 5);
    assertThat(mitigation(run).points()).isEqualTo(25);

    run.end(DrillEnd.TIME_OVER);

    assertThat(mitigation(run).points()).isEqualTo(counted);
    assertThat(mitigation(run).of()).isEqualTo(counted);
    assertThat(Debrief.of(run.fold(), run.course()).tasks()).hasSize(counted == 0 ? 4 : 5);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 16, true, true",
    "2, 10, true, false",
    "3, 16, true, false",
    "2, 16, false, false"
  })
  void leavingLeadershipWithSlowFollowerFails(
      int next, int seconds, boolean isHandover, boolean fails) {
    DrillRun run =
        struck(EngineKind.ETCD, "slow-disk", "n2", "disk-slow").fault(2, FaultPhase.INJECTING);
    answer(isHandover ? run.handsOver(1, next, 2) : run.elects(next, 2), seconds, 10, 400)
        .elects(1, 3);

    assertThat(
            run.score().checklist().item(Checklist.Kind.SERVICE).orElseThrow().state()
                == Checklist.State.FAILED)
        .isEqualTo(fails);
  }

  private static DrillScore.Line mitigation(DrillRun run) {
    return run.score().lines().stream()
        .filter(line -> line.subject().equals("mitigate"))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "passing-disk, nothing-lasting, NOTHING_LASTING, 2, RIGHT",
    "passing-disk, nothing-lasting, DISK_SLOW, 2, INCOMPLETE",
    "passing-disk, nothing-lasting, DISK_SLOW, 3, WRONG",
    "passing-disk, nothing-lasting, NODE_FROZEN, 2, WRONG",
    "slow-disk, disk-slow, NOTHING_LASTING, 2, WRONG"
  })
  void passingFaultMayBeNamedButIsNotTheAnswer(
      String fault, String kind, MalfunctionKind said, int node, Diagnosis.Verdict verdict) {
    DrillRun run = struck(EngineKind.ETCD, fault, "n2", kind).diagnosis(said, node);

    assertThat(run.course().response().diagnoses().getLast().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"passing-disk, NOTHING_LASTING, FAILED", "slow-disk, DISK_SLOW, MET"})
  void replacingMemberAfterTroubleHasPassedFails(
      String fault, MalfunctionKind kind, Checklist.State state) {
    DrillRun run =
        struck(EngineKind.ETCD, fault, "n2", kind.word()).diagnosis(kind, 2).voters(1, 3);
    Checklist.Item cause = run.score().checklist().item(Checklist.Kind.CAUSE).orElseThrow();

    assertThat(cause.state()).isEqualTo(state);
    assertThat(ENGLISH.format(cause.detail()).contains("had passed"))
        .isEqualTo(state == Checklist.State.FAILED);
  }
}
