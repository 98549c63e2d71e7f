package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand.ChangeState;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.WipeDisk;
import io.lifeboat.cluster.command.OperatorCommand.CompareReplicas;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The way out of several faults, by clicks on a real cluster. */
class PlanWindowTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);
  private static final NodeId N5 = NodeId.of(5);

  private EmbeddedCluster openServing(int nodes) throws Exception {
    EmbeddedCluster cluster = new EmbeddedCluster(ClusterConfig.defaults(106).withSize(nodes));
    open(cluster, 1_280, 640);
    await(
        "all nodes",
        () ->
            state().service().status() == ServiceStatus.UP
                && state().nodes().stream().allMatch(node -> node.status() == NodeStatus.RUNNING));
    return cluster;
  }

  private void take(String step) {
    await(step, () -> textOf("plan-name-1").equals(step));
    await(
        "its button",
        () -> step.startsWith(textOf("plan-action")) && !find("plan-action").isDisabled());
    click("plan-action");
  }

  @Test
  void planOutlastsAlarmsAndLeadsBackToHealth() throws Exception {
    EmbeddedCluster cluster = openServing(5);
    cluster.submit(ChangeState.ofPrice(N5, false)).outcome().toCompletableFuture().get();
    cluster.submit(new CompareReplicas());
    await("the difference", () -> state().detection().isDamaged(N5));
    cluster.submit(new PartitionNodes(Set.of(N1, N2), Set.of(N3, N4, N5), 0));
    cluster.submit(new KillNode(N4, 0));
    await(
        "the reason above the alarm",
        () ->
            textOf("headline")
                .equals(
                    "Clients are not served. Only 2 of 5 nodes can work together, and 3 are"
                        + " needed."));
    click("what-to-do");
    await("the plan", () -> textOf("plan-terminal").equals("lifeboat do start n4"));
    lookAt("plan");
    click("what-to-do");
    await("where the plan is", () -> textOf("message").endsWith("which is open."));

    await(
        "the last alarm",
        () ->
            state().alarms().active().stream()
                .anyMatch(each -> each.key().kind() == AlarmKind.SERVICE_UNAVAILABLE));
    openByPalette("Acknowledge all alarms");
    await("no alarm is left to acknowledge", () -> !isThere("alarm-banner"));
    assertThat(onFx(() -> isThere("what-to-do") && isThere("plan-action"))).isTrue();
    take("Start n4");
    await("the service", () -> state().service().status() != ServiceStatus.DOWN);
    take("End partition");
    take("Repair n5");
    await("the end", () -> isThere("plan-nothing"));
  }

  @Test
  void stepThatLosesDataAsksFirst() throws Exception {
    EmbeddedCluster cluster = openServing(3);
    cluster.submit(new WipeDisk(N2, true)).outcome().toCompletableFuture().get();
    cluster.submit(new WipeDisk(N3, true)).outcome().toCompletableFuture().get();
    click("heal-all");
    click("show-plan");
    await("the step", () -> textOf("plan-name-1").equals("Recover quorum from n1"));
    lookAt("plan-loss");

    take("Recover quorum from n1");
    await("the question", () -> isThere("recover-confirm"));
    assertThat(state().commands()).noneMatch(each -> each.command() instanceof RecoverQuorum);
    click("recover-confirm");
    take("Add n2");
    click("heal-all");
    await("the end", () -> isThere("plan-nothing") && state().service().margin() == 1);
  }

  private void lookAt(String name) throws Exception {
    for (Language each : List.of(Language.CHINESE, Language.ENGLISH)) {
      language(each);
      theme(each == Language.CHINESE ? Theme.DARK : Theme.LIGHT);
      awaitFrames();
      shot(name + "-" + each.tag());
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    }
  }
}
