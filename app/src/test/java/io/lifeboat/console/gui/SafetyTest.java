package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.linearizability.CheckLimits;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityChecker;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityFacts;
import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.text.Language;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The safety panel in the real window. */
class SafetyTest extends GuiTest {
  private ScriptedCluster cluster;

  @BeforeEach
  void openThePanel() throws Exception {
    cluster = new ScriptedCluster(3, true);
    open(cluster, 1440, 900);
    awaitLeader(NodeId.of(1));
    click("show-safety");
    await("the panel", () -> isThere("safety-summary"));
  }

  @Test
  void checkedPropertiesHoldAndOthersAreUnknown() throws Exception {
    await("one leader a term", () -> textOf("verdict-election-safety").startsWith("Holds"));
    assertThat(textOf("evidence-election-safety")).contains("One term had a leader: 1.");
    assertThat(textOf("verdict-leader-completeness")).isEqualTo("Not known");
    assertThat(textOf("evidence-leader-completeness")).isNotEmpty();
    assertThat(textOf("safety-summary")).contains("not known yet");

    language(Language.CHINESE);
    await("Chinese", () -> textOf("verdict-leader-completeness").equals("未知"));
  }

  @Test
  void twoLeadersInOneTermPermanentlyViolateElectionSafety() {
    cluster.tell(new Fact.LeaderElected(NodeId.of(2), 1));
    await("broken", () -> textOf("verdict-election-safety").startsWith("Broken since"));
    assertThat(textOf("safety-summary")).startsWith("One of the six");
    assertThat(textOf("evidence-election-safety")).contains("n1").contains("n2");
    cluster.calm(1);

    click("moment-election-safety");
    await("the occurrence", () -> isThere("detail-explanation"));
  }

  @Test
  void drawsNonLinearizableOperations() throws Exception {
    cluster.tell(
        LinearizabilityFacts.asFact(
            LinearizabilityChecker.check(
                List.of(
                    operation("c1", ClientAction.WRITE, "v17", null, 1_000_000),
                    operation("c2", ClientAction.WRITE, "v18", null, 2_000_000),
                    operation("c3", ClientAction.READ, null, "v17", 3_000_000)),
                CheckLimits.STANDARD,
                StartingValue.ABSENT),
            0,
            false,
            4_000_000));
    await("broken", () -> textOf("verdict-linearizability").startsWith("Broken since"));
    assertThat(textOf("evidence-linearizability"))
        .contains("returned v17, but v18 had been acknowledged");
    await("the picture", () -> isThere("conflict-picture"));
    reveal("conflict-picture");
    assertThat(textOf("conflict-culprit")).isEqualTo("✗ read v17");
    language(Language.CHINESE);
    await("Chinese", () -> textOf("conflict-culprit").equals("✗ 读 v17"));
  }

  private static ClientOperation operation(
      String client,
      ClientAction action,
      @Nullable String argument,
      @Nullable String result,
      long called) {
    return new ClientOperation(
        client,
        "k",
        action,
        argument,
        null,
        result,
        OperationEnding.OK,
        called,
        called + 5_000,
        null,
        null);
  }

  @Test
  void voteGuardSwitchTogglesAndExplainsState() throws Exception {
    cluster.tell(new Fact.SwitchChanged(SwitchName.VOTE_GUARD, true));
    await("on", () -> textOf("vote-guard-words").startsWith("On:"));
    reveal("vote-guard");
    click("vote-guard");
    await("off", () -> cluster.asked().contains(new SetSwitch(SwitchName.VOTE_GUARD, false)));
    await("what that means", () -> textOf("vote-guard-words").startsWith("Off:"));
  }
}
