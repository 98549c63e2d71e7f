package io.lifeboat.console.application.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanStepTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  @Test
  void newClusterLosesData() {
    assertThat(stepsThatLoseData(wiped(Facts.healthy(3), 1, 2, 3)))
        .containsExactly("Start a new cluster");
  }

  @Test
  void recoveryInTerminalLosesData() {
    assertThat(stepsThatLoseData(wiped(etcd(), 2, 3)))
        .containsExactly("Recover quorum from n1 in a terminal");
  }

  @Test
  void repairLosesNoData() {
    Facts facts = wiped(Facts.healthy(3), 2);

    assertThat(steps(facts)).isNotEmpty().noneMatch(PlanStep::losesData);
  }

  @Test
  void nameDoesNotDecideLossOfData() {
    PlanStep step =
        PlanStep.note(PlanMsg.NEW_CLUSTER, PlanMsg.NO_WAY_BACK, Text.of(PlanMsg.SIGN_NO_LEADER));

    assertThat(step.losesData()).isFalse();
    assertThat(step.withDataLoss().losesData()).isTrue();
  }

  @Test
  void recoveryLosesDataAfterFailureButNotOnceItIsBlocked() {
    PlanStep recovery = steps(wiped(Facts.healthy(3), 2, 3)).getLast();
    Text reason = Text.of(PlanMsg.SIGN_NO_LEADER);

    assertThat(recovery.afterFailure(reason).losesData()).isTrue();
    assertThat(recovery.blockedBy(reason).losesData()).isFalse();
  }

  private static List<PlanStep> steps(Facts facts) {
    return RecoveryPlan.of(facts.state()).steps();
  }

  private static List<String> stepsThatLoseData(Facts facts) {
    return steps(facts).stream()
        .filter(PlanStep::losesData)
        .map(step -> ENGLISH.format(step.name()))
        .toList();
  }

  private static Facts wiped(Facts facts, int... nodes) {
    for (int node : nodes) {
      facts
          .killed(node)
          .fault("w" + node, FaultKind.WIPED_DISK, node, FaultPhase.VERIFIED, null, "done", "c1");
    }
    return facts;
  }

  private static Facts etcd() {
    List<MemberSettings> members =
        NodeId.ALL.stream()
            .map(node ->
                new MemberSettings(
                    node,
                    "a" + node.number(),
                    "http://127.0.0.1:2000" + node.number(),
                    "http://127.0.0.1:2001" + node.number(),
                    node.value(),
                    List.of()))
            .toList();
    return Facts.healthyEtcd(3).add(new Fact.MembersSetUp("3.4.23", "/etcd", members));
  }
}
