package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.SwitchCommand.ChooseLevel;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.command.SwitchCommand.SetTolerance;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.control.Switch;
import java.util.Map;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The panel of degradation in the real window. */
class DegradationTest extends GuiTest {
  private static final String ME = OperatorName.current();

  private ScriptedCluster cluster;

  @BeforeEach
  void openThePanel() throws Exception {
    cluster = new ScriptedCluster(3, true);
    open(cluster, 1440, 900);
    awaitLeader(NodeId.of(1));
    click("show-degradation");
    await("the page", () -> isThere("degrade-read-only"));
  }

  /** Chooses by place, from 0. */
  private void choose(String box, int place) throws Exception {
    onFx(() -> {
      ((ChoiceBox<?>) find(box)).getSelectionModel().select(place);
      return null;
    });
  }

  private void policyTurns(DegradeSwitch degradeSwitch, boolean on) {
    cluster.tell(
        new Fact.DegradeSwitchChanged(
            degradeSwitch, SwitchPosition.AUTO, on, on, false, null, null, null, null));
  }

  private void awaitAsked(DegradeSwitch degradeSwitch, SwitchPosition position, boolean local) {
    await(
        "asked",
        () ->
            cluster
                .asked()
                .contains(new ForceSwitch(degradeSwitch, position, ME, "", null, local)));
  }

  @Test
  void oneKeyFlipsSwitchAndSecondHandsItBack() throws Exception {
    assertThat(textOf("degrade-stale-reads-line")).isEqualTo("Not known yet");
    policyTurns(DegradeSwitch.STALE_READS, false);

    focus("degrade-stale-reads");
    press(KeyCode.SPACE);

    awaitAsked(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON, false);
    await("on", () -> textOf("degrade-stale-reads-line").startsWith("On by you"));
    assertThat(((Switch) find("degrade-stale-reads")).isSelected()).isTrue();
    language(Language.CHINESE);
    await("Chinese", () -> textOf("degrade-stale-reads-line").startsWith("由您开启"));

    press(KeyCode.SPACE);

    awaitAsked(DegradeSwitch.STALE_READS, SwitchPosition.AUTO, false);
    await("off", () -> !((Switch) find("degrade-stale-reads")).isSelected());
  }

  @Test
  void switchOfPolicyIsForcedOffWithReasonAndDuration() throws Exception {
    policyTurns(DegradeSwitch.SHED_BATCH, true);
    await("on", () -> ((Switch) find("degrade-shed-batch")).isSelected());
    click("flip-options");
    click("flip-reason");
    type("drill");
    choose("flip-duration", 2);

    click("degrade-shed-batch");

    ForceSwitch off =
        new ForceSwitch(
            DegradeSwitch.SHED_BATCH, SwitchPosition.FORCED_OFF, ME, "drill", 300_000L, false);
    await("asked", () -> cluster.asked().contains(off));
    await("said", () -> textOf("degrade-shed-batch-line").matches("Off by you.*“drill”.*min left"));
    click("flip-options");
    click("degrade-shed-batch-auto");
    awaitAsked(DegradeSwitch.SHED_BATCH, SwitchPosition.AUTO, false);
  }

  @Test
  void switchActsLocallyWithoutQuorum() {
    cluster.tell(new Fact.NodeKilled(NodeId.of(2), null));
    cluster.tell(new Fact.NodeKilled(NodeId.of(3), null));
    await("no quorum", () -> state().service().margin() < 0);

    click("degrade-shed-batch");

    awaitAsked(DegradeSwitch.SHED_BATCH, SwitchPosition.FORCED_ON, true);
    await("said", () -> textOf("degrade-shed-batch-line").contains("stored once a quorum returns"));
  }

  @Test
  void shedNormalTakesShedBatchAlongAndGivesItBack() {
    click("degrade-shed-normal");

    await("batch", () -> textOf("degrade-shed-batch-line").equals("On together with Shed normal"));
    await("normal", () -> textOf("degrade-shed-normal-line").startsWith("On by you"));

    click("degrade-shed-normal");

    awaitAsked(DegradeSwitch.SHED_NORMAL, SwitchPosition.AUTO, false);
    awaitAsked(DegradeSwitch.SHED_BATCH, SwitchPosition.AUTO, false);
  }

  @Test
  void searchFlipsSwitchesAsThePageDoes() {
    openByPalette("Force “shed normal” on");

    await("batch", () -> textOf("degrade-shed-batch-line").equals("On together with Shed normal"));
  }

  @Test
  void highAnnouncesTlsBeforeItIsChosen() {
    cluster.tell(new Fact.ToleranceChanged(ToleranceLevel.LOW));
    await("Low", () -> textOf("tolerance-line").endsWith("You flip the switches."));

    hover("tolerance-high");

    await("High", () -> textOf("tolerance-line").startsWith("High turns on TLS"));
    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void usualLoadOffersTheShop() throws Exception {
    assertThat(textOf("customer-title")).isEqualTo("What clients get");
    click("open-usual-load");
    await("the choice", () -> isThere("workload-mix"));

    choose("workload-mix", 0);

    await(
        "asked",
        () ->
            cluster.asked().stream()
                .anyMatch(each ->
                    each instanceof SetWorkload set
                        && set.settings().classes().equals(RequestMix.SHOP)));
    cluster.tell(new Fact.WorkloadChanged(state().workload().withMix(RequestMix.SHOP)));
    await("its shares", () -> textOf("workload-shares").startsWith("Writes are checkouts."));
    await(
        "its cards",
        () -> textOf("customer-title").equals("What a customer sees") && isThere("search-served"));
  }

  @Test
  void oneClickSetsTolerance() {
    cluster.tell(new Fact.ToleranceChanged(ToleranceLevel.LOW));

    click("tolerance-medium");

    await("asked", () -> cluster.asked().contains(new SetTolerance(ToleranceLevel.MEDIUM)));
    await("in force", () -> ((ToggleButton) find("tolerance-medium")).isSelected());
    assertThat(((ToggleButton) find("tolerance-low")).isSelected()).isFalse();
  }

  @Test
  void showsMatrixServiceLevelAndDecisions() throws Exception {
    click("show-policies");
    click("policy-page-in-force");
    await(
        "the tab", () -> textOf("degradation-level").equals("The service level is not known yet"));
    cluster.tell(
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.NORMAL), Degradations.health(true, 12), null));
    cluster.tell(
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.READ_ONLY), Degradations.health(false, 12), null));
    cluster.tell(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.NO_QUORUM));

    await("the level", () -> textOf("degradation-level").equals("Read-only · 0 s · no quorum"));
    assertThat(textOf("treatment-write-critical")).isEqualTo("read-only");
    assertThat(textOf("cause-write-critical")).isEqualTo("no quorum");
    assertThat(textOf("treatment-local-read-batch")).isEqualTo("full");

    cluster.tell(Degradations.figures(50, 0));
    await("the queue", () -> textOf("degradation-gateway").contains("Batch: 12 waiting."));

    click("level-reduced");
    await(
        "asked",
        () -> cluster.asked().contains(new ChooseLevel(ServiceLevel.REDUCED, ME, "", null, false)));
    await("in force", () -> textOf("degradation-level").contains("Reduced was chosen by you"));

    click("show-cluster");
    click("events-page-decisions");
    onFx(() -> {
      console().window().openEvent(state().degradation().trace().getLast().sequence());
      return null;
    });
    await(
        "its reason", () -> textOf("detail-explanation").equals("Clients cannot reach a quorum."));
    assertThat(onFx(() -> ((Labeled) find("occurrence-detail").lookup(".detail-title")).getText()))
        .startsWith("From now on, all writes are refused as read-only");
    assertThat(((ToggleButton) find("events-page-decisions")).isSelected()).isTrue();
  }

  @Test
  void paletteLeadsToTheQueues() {
    click("show-cluster");

    openByPalette("queues");

    await("the gateway", () -> isThere("degradation-gateway"));
  }

  @Test
  void formerPageOfPoliciesLeadsToItsTab() throws Exception {
    click("show-cluster");

    onFx(() -> {
      console().window().layout().selectPanels(Map.of("centre", "policies"));
      return null;
    });

    await(
        "the editor and its effect",
        () -> isThere("policy-code") && isThere("strip-outcome-refused"));
  }
}
