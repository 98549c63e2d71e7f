package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How work with etcd's own tools is scored. The console sees only its effects. n1 leads. */
class TerminalWorkTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N3 = NodeId.of(3);

  private static DrillRun begun(String drill) {
    return DrillRun.begunOnEtcd(BuiltInDrills.load(drill).text());
  }

  private static Stage stageAfterAnswer(DrillRun run, String task, String answer) {
    run.cue(task).tell(new Fact.KeysObserved(Map.of("drill/" + task, answer))).calm(5);
    return run.course().tasks().stream()
        .filter(each -> each.task().id().equals(task))
        .findFirst()
        .orElseThrow()
        .stage();
  }

  private static State service(DrillRun run) {
    return run.score().checklist().item(Checklist.Kind.SERVICE).orElseThrow().state();
  }

  private static DrillRun withVoters(DrillRun run, int... nodes) {
    List<Member> members =
        IntStream.of(nodes)
            .mapToObj(node -> new Member(NodeId.of(node), MemberType.VOTER))
            .toList();
    members.forEach(each -> run.tell(new Fact.ConfigurationChanged(each.node(), 40, 1, members)));
    return run;
  }

  @ParameterizedTest
  @CsvSource({"n3, MET", "' N3 ', MET", "n2, MISSED", "n1, MISSED", "node 2, OPEN"})
  void faultyMemberIsNamedOnceAndTypoIsNoAnswer(String answer, Stage expected) {
    DrillRun run =
        begun("etcd-first-look").script(new BeginMalfunction("node-killed", List.of(N3)));

    assertThat(stageAfterAnswer(run, "sick", answer)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"n2, MET", "n1, OPEN", "n3, MISSED"})
  void formerLeaderIsNoWrongAnswer(String answer, Stage expected) {
    DrillRun run = begun("etcd-first-look").pause(1_000).elects(2, 2);

    assertThat(stageAfterAnswer(run, "leader", answer)).isEqualTo(expected);
  }

  /** Their clients send 20 requests a second. */
  @ParameterizedTest
  @CsvSource({
    "etcd-nospace, SNAPSHOT, 0, false",
    "etcd-nospace, SURVIVOR, 1, true",
    "etcd-lost-quorum, SNAPSHOT, 20, false",
    "etcd-lost-quorum, SNAPSHOT, 21, true",
    "etcd-lost-quorum, SURVIVOR, 21, false",
    "etcd-snapshot, SNAPSHOT, 500, false"
  })
  void lossIsNeedlessIfWritesCouldHaveBeenKept(
      String drill, HistoryOrigin origin, long lostWrites, boolean isNeedless) {
    DrillRun run =
        begun(drill)
            .tell(new Fact.HistoryRestarted(N1, origin))
            .tell(new Fact.HistoryResumed(lostWrites));

    assertThat(run.course().data().values().isRolledBackNeedlessly()).isEqualTo(isNeedless);
  }

  @ParameterizedTest
  @CsvSource({"store-growth, true", "node-killed, false"})
  void fullStoreEndsTheTaskOnlyIfGrowthWasToBeStopped(String malfunction, boolean isMissed) {
    DrillRun run =
        begun("etcd-growth")
            .script(new BeginMalfunction(malfunction, List.of()))
            .tell(new Fact.SpaceAlarm(true, 18_000_000));

    assertThat(run.course().tasks().stream().anyMatch(task -> task.stage() == Stage.MISSED))
        .isEqualTo(isMissed);
  }

  @Test
  void valueThatIsOnlyReadCanBeCorrected() {
    DrillRun run = begun("etcd-snapshot");
    String key = "drill/price";

    run.tell(new Fact.KeysObserved(Map.of(key, "1")));
    assertThat(run.course().data().values().wrongKeys()).contains(key);
    run.tell(new Fact.KeyChanged(key, "42", false));
    assertThat(run.course().data().values().wrongKeys()).doesNotContain(key);
    assertThat(run.course().data().values().loss()).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void removingHealthyLeaderIsCausedOutageInEitherOrder(boolean exitsFirst) {
    DrillRun run = begun("etcd-nospace");
    Fact exit = new Fact.NodeKilled(N1, null);
    if (exitsFirst) {
      withVoters(run.tell(exit), 2, 3);
    } else {
      withVoters(run, 2, 3).tell(exit);
    }

    assertThat(service(run.outage(4).elects(2, 2))).isEqualTo(State.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"1, MET", "2, FAILED"})
  void endingLeaderIsFreeOnlyIfItIsTheFaultyMember(int faulty, State expected) {
    DrillRun run =
        begun("etcd-nospace")
            .script(new BeginMalfunction("disk-slow", List.of(NodeId.of(faulty))))
            .tell(new Fact.NodeKilled(N1, null));

    assertThat(service(run.outage(4).elects(2, 2).calm(10))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"3, MET", "2, FAILED"})
  void changeOfMembersThatCostsQuorumIsCausedOutage(int dead, State expected) {
    DrillRun run =
        begun("etcd-dead-member")
            .script(new BeginMalfunction("node-killed", List.of(NodeId.of(dead))))
            .tell(new Fact.NodeKilled(NodeId.of(dead), null));

    assertThat(service(withVoters(run, 1, 2).outage(4))).isEqualTo(expected);
  }
}
