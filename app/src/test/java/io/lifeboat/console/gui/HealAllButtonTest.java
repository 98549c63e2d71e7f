package io.lifeboat.console.gui;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealAllButtonTest extends GuiTest {
  @Test
  void secondHealAllRevertsFaultThatCameDuringTheFirst() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1440, 900);
    awaitLeader(NodeId.of(1));
    // The scripted cluster never ends this fault, so the first healing goes on.
    scripted.tell(
        new Fact.FaultChanged(
            "stuck",
            FaultKind.FREEZE,
            List.of(NodeId.of(5)),
            FaultPhase.INJECTING,
            null,
            Phrase.EMPTY));
    await("the fault", () -> state().faults().size() == 1);
    click("heal-all");
    await("the first healing", () -> state().areFaultsLocked());
    scripted.submit(new NemesisCommand.KillNode(NodeId.of(4), 0));
    await("the second fault", () -> state().faults().size() == 2);

    click("heal-all");

    await(
        "a second command",
        () ->
            scripted.asked().stream().filter(NemesisCommand.HealAll.class::isInstance).count()
                == 2);
  }

  @Test
  void messageOfRepeatedClickEndsWithHealing() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1440, 900);
    awaitLeader(NodeId.of(1));
    List<NodeId> nodes = List.of(NodeId.of(5));
    scripted.tell(
        new Fact.FaultChanged(
            "slow", FaultKind.FREEZE, nodes, FaultPhase.INJECTING, null, Phrase.EMPTY));
    await("the fault", () -> state().faults().size() == 1);
    click("heal-all");
    await("the healing", () -> textOf("headline").startsWith("Healing: a fault"));
    click("heal-all");
    await("its echo", () -> textOf("message").startsWith("Healing"));

    scripted.tell(
        new Fact.FaultChanged(
            "slow", FaultKind.FREEZE, nodes, FaultPhase.COMPLETED, null, Phrase.EMPTY));
    scripted.calm(10);

    await("the result", () -> textOf("message").startsWith("Back to normal"));
  }

  @Test
  void showsResultThatAlarmDoesNotExplain() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1000, 640);
    awaitLeader(scripted.changeLeaderThreeTimes());
    await("the alarm", () -> isThere("alarm-banner"));

    click("heal-all");

    await("the report", () -> textOf("headline").contains("Not healed"));
    await("the result", () -> textOf("message").startsWith("Not healed: a leader was elected"));
    scripted.calm(61);
    await("its correction", () -> textOf("message").equals("Back to normal."));
  }

  @Test
  void newFaultEndsHealingAndItsMessage() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1440, 900);
    awaitLeader(NodeId.of(1));
    scripted.submit(new NemesisCommand.KillNode(NodeId.of(4), 0));
    // This node never joins, and no command changes that, so the healing goes on.
    scripted.tell(new Fact.NodeStarting(NodeId.of(5)));
    await("the fault", () -> state().faults().size() == 1);
    click("heal-all");
    await("the wait for n5", () -> textOf("headline").startsWith("Healing: n5 has not joined"));
    click("heal-all");
    await("its echo", () -> textOf("message").startsWith("Healing"));

    scripted.submit(new NemesisCommand.IsolateNode(NodeId.of(3), 0));

    await("the end", () -> textOf("message").startsWith("Heal all has stopped"));
  }
}
