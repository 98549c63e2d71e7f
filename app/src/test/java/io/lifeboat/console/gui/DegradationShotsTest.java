package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.theme.Theme;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pictures of degradation for a person to look at, in target/screenshots. */
@Tag("slow")
class DegradationShotsTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);

  private final ScriptedCluster cluster = new ScriptedCluster(3, true);

  private void degraded(int width, int height) throws Exception {
    open(cluster, width, height);
    awaitLeader(N1);
    cluster.tell(new Fact.ToleranceChanged(ToleranceLevel.HIGH));
    cluster.tell(new Fact.PolicyActivated(Degradations.POLICY, null, Degradations.EPOCH + 60_000));
    cluster.tell(
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.NORMAL), Degradations.health(true, 12)));
    cluster.tell(
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.REDUCED), Degradations.health(true, 210)));
    cluster.pass(3_000);
    for (DegradeSwitch name : DegradeSwitch.values()) {
      cluster.tell(Degradations.turned(name, SwitchPosition.AUTO));
    }
    cluster.tell(
        new Fact.DegradeSwitchChanged(
            DegradeSwitch.STALE_READS,
            SwitchPosition.AUTO,
            true,
            true,
            false,
            null,
            null,
            null,
            null));
    cluster.submit(
        new ForceSwitch(
            DegradeSwitch.SHED_BATCH,
            SwitchPosition.FORCED_ON,
            "Ada",
            "backup window of the other team",
            300_000L,
            true));
    cluster.tell(
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.READ_ONLY), Degradations.health(false, 480)));
    cluster.tell(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.NO_QUORUM));
    cluster.tell(
        new Fact.PolicyFaulted(
            new PolicyFault(
                "conservative",
                2,
                PolicyFault.Kind.RUNTIME,
                "attempt to compare number with nil",
                "if h.p99Millis > limit then"),
            PolicyConsequence.LAST_GOOD));
    cluster.pass(12_000);
    for (int i = 0; i < 20; i++) {
      cluster.pass(250);
      cluster.tell(Degradations.figures(30 + i, i % 7));
    }
    cluster.tell(new Fact.BreakerChanged(Degradations.breaker(BreakerState.OPEN)));
    click("show-degradation");
    await("the panel", () -> isThere("treatments"));
  }

  @Test
  void capturesSwitchboard() throws Exception {
    degraded(1440, 900);
    shot("degradation-en-light-1440x900");
    theme(Theme.DARK);
    language(Language.CHINESE);
    shot("degradation-zh-dark-1440x900");
    size(1000, 700);
    shot("degradation-zh-dark-1000x700");
    language(Language.ENGLISH);
    theme(Theme.LIGHT);
    shot("degradation-en-light-1000x700");
    size(1900, 1060);
    reveal("degrade-read-only");
    click("degrade-read-only-on");
    shot("degradation-form-en-light-1900x1060");
    press(KeyCode.ESCAPE);
    theme(Theme.DARK);
    language(Language.CHINESE);
    shot("degradation-zh-dark-1900x1060");
  }

  @Test
  void capturesBurstOnRealCluster() throws Exception {
    EmbeddedCluster real =
        new EmbeddedCluster(
            ClusterConfig.defaults(7)
                .withTolerance(ToleranceLevel.MEDIUM)
                .withPolicy(BuiltInPolicies.find("conservative").orElseThrow()));
    open(real, 1440, 900);
    await("a leader that is ready", () -> state().service().leaderReady());
    click("show-degradation");
    real.submit(new NemesisCommand.SlowClient(5, 0, 0));
    real.submit(new NemesisCommand.LoadBurst(5_000, 0));
    await("shed batch", () -> textOf("treatment-write-batch").equals("shed"));
    await("the note on unused capacity", () -> isShown(find("treatments-spare")));
    await("five seconds of figures", this::isRefusingForFiveSeconds);
    shot("degradation-burst-en-light-1440x900");
    click("degradation-page-gateway");
    shot("degradation-burst-gateway-en-light-1440x900");
    click("degradation-page-switchboard");
    language(Language.CHINESE);
    shot("degradation-burst-zh-light-1440x900");
  }

  private boolean isRefusingForFiveSeconds() {
    return state().degradation().gateway().recent().stream()
            .filter(at -> at.figures().classes().stream().anyMatch(of -> of.refused() > 0))
            .mapToLong(at -> at.figures().periodMs())
            .sum()
        >= 4_500;
  }

  @Test
  void capturesDegradationPages() throws Exception {
    degraded(1440, 900);
    click("degradation-page-gateway");
    shot("degradation-gateway-en-light-1440x900");
    click("degradation-page-decisions");
    shot("degradation-decisions-en-light-1440x900");
    size(1000, 700);
    shot("degradation-decisions-en-light-1000x700");
    click("degradation-page-gateway");
    language(Language.CHINESE);
    theme(Theme.DARK);
    shot("degradation-gateway-zh-dark-1000x700");
    size(1440, 900);
    cluster.tell(new Fact.NodeKilled(NodeId.of(2)));
    cluster.tell(new Fact.NodeKilled(NodeId.of(3)));
    click("degradation-page-switchboard");
    reveal("degrade-read-only");
    click("degrade-read-only-on");
    shot("degradation-local-zh-dark-1440x900");
    language(Language.ENGLISH);
    theme(Theme.LIGHT);
    shot("degradation-local-en-light-1440x900");
    press(KeyCode.ESCAPE);
    cluster.tell(new Fact.ToleranceChanged(ToleranceLevel.LOW));
    click("degradation-page-gateway");
    shot("degradation-low-en-light-1440x900");
  }
}
