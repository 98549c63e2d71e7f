package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.text.Language;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first steps, as somebody takes them who has never seen the console. */
class TourTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);

  private static final List<String> RING =
      List.of("overview", "fault-strip", "replay-slowly", "clients");
  private static final List<String> TRAFFIC =
      List.of("flow", "customer-cards", "last-minute", "tolerance-title", "tolerance-choice");

  private ScriptedCluster cluster;

  /** Whether each step is looked at in every size and language. */
  private boolean inspects;

  private void firstStart(int width, int height) throws Exception {
    firstStart = true;
    cluster = new ScriptedCluster(5, true);
    open(cluster, width, height);
    awaitLeader(N1);
    await("the first step", () -> isThere("tour-callout") && step().startsWith("1 of"));
  }

  private String step() {
    return textOf("tour-title").replace("First steps · ", "");
  }

  private void calloutIsWhole(String where) throws Exception {
    awaitFrames();
    assertThat(onFx(() -> isInside(find("tour-callout")))).as("inside: " + where).isTrue();
    assertThat(
            onFx(() -> {
              Node words = find("tour-words");
              Node box = find("tour-callout");
              Bounds inner = words.localToScene(words.getBoundsInLocal());
              return box.localToScene(box.getBoundsInLocal()).contains(inner);
            }))
        .as("not cut: " + where)
        .isTrue();
  }

  private void openRealCluster() throws Exception {
    openRealCluster(EngineKind.ATOMIX);
  }

  private void openRealCluster(EngineKind engine) throws Exception {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty(), "not installed");
    firstStart = true;
    ClusterConfig config =
        ClusterConfig.defaults(7)
            .withEngine(engine)
            .withWorkload(WorkloadSettings.SHOP)
            .withTolerance(ToleranceLevel.MEDIUM)
            .withPolicy(
                BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA));
    open(new EmbeddedCluster(config), 1280, 640);
    await("the first writes", () -> textOf("status-writes").endsWith(" 0 lost"));
  }

  @Test
  @Timeout(400)
  void showsThreeMechanismsByUsersOwnClicks() throws Exception {
    inspects = true;
    openRealCluster();
    takeTour();

    assertThat(isThere("tour-callout")).isFalse();
    assertThat(onFx(() -> console().window().tourSeen().getValue())).isTrue();
    assertThat(state().degradation().tolerance()).isEqualTo(ToleranceLevel.MEDIUM);
  }

  @Test
  @Tag("slow")
  @Timeout(400)
  void leadsThroughPaxos() throws Exception {
    openRealCluster(EngineKind.PAXOS);
    takeTour();

    assertThat(onFx(() -> console().window().tourSeen().getValue())).isTrue();
  }

  @Test
  @Tag("slow")
  @Timeout(400)
  void saysThatEtcdCannotBeDamagedAndGoesOn() throws Exception {
    openRealCluster(EngineKind.ETCD);
    click("tour-next");
    reach(2, "does not let Lifeboat damage", RING);
    click("tour-skip-part");
    takeFailoverAndDegradation();

    assertThat(onFx(() -> console().window().tourSeen().getValue())).isTrue();
  }

  private void takeTour() throws Exception {
    reach(1, "three ways", RING);
    double nextX = onFx(this::rightEdgeOfNext);
    click("tour-next");
    reach(2, "Damage data", RING);
    assertThat(onFx(this::rightEdgeOfNext))
        .as("Back does not take the place of Next")
        .isEqualTo(nextX);
    click("quick-damage-data");
    reach(3, "has found the damage", RING);
    clickRepair();
    reach(4, "the right data again", RING);
    click("tour-next");
    takeFailoverAndDegradation();
  }

  private void takeFailoverAndDegradation() throws Exception {
    boolean steps = ClockState.isControllable(state());
    if (steps) {
      reach(5, "Pause", RING);
      click("clock-pause");
    }
    reach(6, "Kill leader", RING);
    click("quick-kill-leader");
    if (steps) {
      stepThroughElection();
    }
    reach(9, "3 of 5", RING);
    click("tour-next");
    reach(10, "Replay slowly", RING);
    click("replay-slowly");
    await("the replay", () -> step().startsWith("11 of"));
    press(KeyCode.ESCAPE);
    await("the present", () -> !textOf("status-state").startsWith("Down"));
    click("replay-slowly");
    reach(11, "timer runs out", RING);
    click("tour-next");
    reach(12, "Heal all", RING);
    click("heal-all");
    reach(13, "turns the policy off", TRAFFIC);
    click("tolerance-low");
    reach(14, "Overload", RING);
    click("quick-overload");
    reach(15, "critical requests time out", TRAFFIC);
    assertThat(state().degradation().tolerance()).isEqualTo(ToleranceLevel.LOW);
    click("degrade-shed-batch");
    reach(16, "Checkouts succeed again", TRAFFIC);
    click("tolerance-medium");
    reach(16, "hand it to the policy", TRAFFIC);
    click("degrade-shed-batch");
    reach(17, "critical requests are served", TRAFFIC);
    click("heal-all");
    reach(18, "That was the tour", List.of("flow"));
    click("tour-next");
  }

  private void stepThroughElection() throws Exception {
    reach(7, "Next step", RING);
    while (!state().service().leaderReady()) {
      long told = state().lastSequence();
      click("clock-step");
      await("the step", () -> state().lastSequence() > told);
    }
    reach(8, "Resume", RING);
    click("clock-pause");
  }

  private void clickRepair() {
    click(
        "ring-repair-"
            + Objects.requireNonNull(state().detection().replicas().damage()).damage().node());
  }

  /** Follows docs/start.md right after the tour, and lets each fault raise its alarms. */
  @Test
  @Tag("slow")
  @Timeout(600)
  void tourAndManualsWalkRaiseNoAlarmFlood() throws Exception {
    openRealCluster();
    takeTour();
    await("normal", () -> textOf("headline").contains("Back to normal"));

    click("show-cluster");
    click("quick-damage-data");
    awaitAlarm("replica-differs");
    clickRepair();
    await("the repair", () -> state().detection().replicas().damage().repairedMicros() != null);
    click("quick-kill-leader");
    awaitAlarm("node-down");
    heal();
    click("quick-split-network");
    awaitAlarm("replica-lagging");
    heal();
    click("show-degradation");
    click("tolerance-low");
    click("show-cluster");
    click("quick-overload");
    click("show-degradation");
    awaitAlarm("requests-failing");
    click("tolerance-medium");
    awaitAlarm("degraded");
    heal();

    assertThat(state().alarms().flood()).as("if every alarm counted").isTrue();
    await("an empty count for the next experiment", () -> state().visibleAlarms().recent() == 0);
  }

  private void awaitAlarm(String kind) {
    await(
        kind,
        () ->
            state().alarms().active().stream()
                .anyMatch(
                    line -> line.key().kind().id().equals(kind) && line.clearedMicros() == null));
    assertThat(state().visibleAlarms().flood()).as("a flood at " + kind).isFalse();
  }

  private void heal() {
    click("heal-all");
    await("normal", () -> textOf("headline").contains("Back to normal"));
    assertThat(state().visibleAlarms().flood()).isFalse();
  }

  private double rightEdgeOfNext() {
    return boundsOf("tour-next").getMaxX();
  }

  private Bounds boundsOf(String id) {
    return find(id).localToScene(find(id).getLayoutBounds());
  }

  private void reach(int number, String text, List<String> explained) throws Exception {
    await(
        "step " + number,
        () -> step().startsWith(number + " of") && textOf("tour-words").contains(text));
    assertThat(state().visibleAlarms().flood()).as("a flood in step " + number).isFalse();
    if (inspects) {
      inspect(number, 1440, 900, explained);
      inspect(number, 1280, 640, explained);
    }
  }

  private void inspect(int number, int width, int height, List<String> explained) throws Exception {
    size(width, height);
    for (Language language : List.of(Language.CHINESE, Language.ENGLISH)) {
      language(language);
      String where = number + "-" + width + "-" + language;
      // The card finds its place after the page has found its own.
      awaitFrames();
      calloutIsWhole(where);
      shot("tour-" + where);
      assertThat(onFx(() -> covered(explained))).as("covered in " + where).isEmpty();
    }
  }

  private List<String> covered(List<String> explained) {
    return Stream.concat(Stream.of("status-band"), explained.stream())
        .filter(id -> !isThere(id) || boundsOf(id).intersects(boundsOf("tour-callout")))
        .toList();
  }

  @Test
  void eachMechanismCanBeSkipped() throws Exception {
    firstStart(1440, 900);

    skipToDegradation();
    click("tour-skip-part");
    await("the last step", () -> step().startsWith("18 of"));

    assertThat(cluster.asked()).isEmpty();
  }

  private void skipToDegradation() {
    for (int number : List.of(2, 5, 13)) {
      click(number == 2 ? "tour-next" : "tour-skip-part");
      await("step " + number, () -> step().startsWith(number + " of"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tour-skip", "tour-skip-part"})
  void leavingWithoutThePolicyRestoresLevelAndSwitches(String exit) throws Exception {
    firstStart(1440, 900);
    cluster.tell(new Fact.ToleranceChanged(ToleranceLevel.HIGH));
    cluster.tell(new Fact.SwitchChanged(SwitchName.AUTO_REPAIR, true));
    skipToDegradation();
    click("tolerance-low");
    cluster.tell(new Fact.SwitchChanged(SwitchName.AUTO_REPAIR, false));
    await(
        "the reset",
        () -> step().startsWith("14 of") && !state().switchesOn().contains(SwitchName.AUTO_REPAIR));

    click(exit);

    await("three commands", () -> cluster.asked().size() == 3);
    assertThat(cluster.asked())
        .containsExactly(
            new SwitchCommand.SetTolerance(ToleranceLevel.LOW),
            new SwitchCommand.SetTolerance(ToleranceLevel.HIGH),
            new SwitchCommand.SetSwitch(SwitchName.AUTO_REPAIR, true));
  }

  @Test
  void leavingReleasesTheSwitchThatTheTourAskedFor() throws Exception {
    firstStart(1440, 900);
    cluster.tell(new Fact.ToleranceChanged(ToleranceLevel.MEDIUM));
    skipToDegradation();
    cluster.tell(
        new Fact.DegradeSwitchChanged(
            DegradeSwitch.SHED_BATCH,
            SwitchPosition.FORCED_ON,
            false,
            true,
            false,
            "me",
            "",
            null,
            null));
    await("the switch", () -> SwitchFlip.isOn(DegradeSwitch.SHED_BATCH, state()));

    click("tour-skip");

    await("a command", () -> !cluster.asked().isEmpty());
    assertThat(cluster.asked())
        .containsExactly(
            new SwitchCommand.ForceSwitch(
                DegradeSwitch.SHED_BATCH,
                SwitchPosition.AUTO,
                OperatorName.current(),
                "",
                null,
                false));
  }

  @Test
  void enterAdvancesTourWithoutPressingCoveredButton() throws Exception {
    firstStart(1440, 900);
    click("node-n1");
    focus("action-freeze");
    press(KeyCode.ENTER);
    await("the first action", () -> step().startsWith("2 of"));
    focus("action-freeze");
    press(KeyCode.ENTER);
    awaitFrames();
    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void canBeSkippedAndRestarted() throws Exception {
    firstStart(1440, 900);
    press(KeyCode.ESCAPE);
    assertThat(isThere("tour-callout")).isFalse();
    assertThat(onFx(() -> console().window().tourSeen().getValue())).isTrue();

    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("first steps");
    press(KeyCode.ENTER);
    await("from the first step", () -> isThere("tour-callout") && step().startsWith("1 of"));
    click("tour-skip");
    assertThat(isThere("tour-callout")).isFalse();
  }

  @Test
  void staysHiddenForReturningUsers() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1000, 700);
    awaitLeader(N1);
    assertThat(isThere("tour-callout")).isFalse();
  }
}
