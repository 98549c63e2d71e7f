package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.shell.status.Healed;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The band shows the present. */
@Tag("slow")
class StatusBandTest extends GuiTest {
  private EmbeddedCluster cluster;

  private void openOnServingCluster() throws Exception {
    cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(7)
                .withTolerance(ToleranceLevel.MEDIUM)
                .withSize(5)
                .withPolicy(
                    BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA)));
    open(cluster, 1280, 640);
    awaitUp();
  }

  @Test
  void wrongReplicaTakesBandUntilItsRepair() throws Exception {
    openOnServingCluster();
    click("quick-damage-data");
    await(
        "the difference",
        () ->
            largeSentence()
                .matches("n. holds a different value for “price”. n., n., n. and n. agree."));
    assertThat(textOf("status-quorum")).matches("n. is damaged");
    shots("differs");
    takeFirstStep();
    await(
        "the repair",
        () -> state().detection().difference() == null && state().service().voters() == 5);
    awaitUp();
    assertThat(state().safety().hasViolation()).isFalse();
    shots("repaired");
  }

  @Test
  void restingBarHasOneSentenceAndTwoQuietControls() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1440, 900);
    awaitLeader(NodeId.of(1));
    scripted.calm(3);
    await("rest", () -> textOf("headline").equals("Clients are served.") && isHealAllQuiet());
    assertThat(onFx(this::controls)).containsExactly("heal-all", "freeze-display");
    assertThat(textOf("status-quorum")).isEqualTo("can lose 2 nodes");
    shots("rest");

    scripted.submit(new NemesisCommand.KillNode(NodeId.of(5), 0));
    scripted.calm(12);

    await("the alarm", () -> isThere("alarm-banner") && !isHealAllQuiet());
    assertThat(onFx(this::controls))
        .containsExactly("banner-acknowledge", "what-to-do", "heal-all", "freeze-display");
    assertThat(textOf("status-quorum")).isEqualTo("can lose 1 more node");
    theme(Theme.DARK);
    shots("alarm");
  }

  private List<String> controls() {
    return Clipping.shownIn(find("status-band"))
        .filter(ButtonBase.class::isInstance)
        .map(Node::getId)
        .toList();
  }

  private boolean isHealAllQuiet() {
    PseudoClass idle = PseudoClass.getPseudoClass("idle");
    return find("heal-all").getParent().getPseudoClassStates().contains(idle);
  }

  @Test
  void electionStandsAboveAlarmForSeconds() throws Exception {
    openOnServingCluster();
    click("quick-kill-leader");
    await("the alarm", () -> alarm().contains("is down"));
    await("the election", () -> largeSentence().contains("was elected after"));
    shots("failover");
    await("what is still wrong", () -> largeSentence().matches("n. is down.*"));
    assertThat(state().alarms().find("requests-failing/cluster")).isEmpty();
    shots("after-failover");
  }

  @Test
  void overloadWithoutPolicyRaisesAlarm() throws Exception {
    openOnServingCluster();
    assertThat(isThere("status-tolerance")).isFalse();
    click("quick-overload");
    await("shedding", () -> isThere("alarm-banner") && largeSentence().startsWith("Refused: "));
    shots("shedding");

    cluster.submit(new SwitchCommand.SetTolerance(ToleranceLevel.LOW));

    await(
        "the alarm",
        () ->
            largeSentence().startsWith("Timed out: ")
                && alarm().startsWith("Critical requests are failing"));
    assertThat(textOf("status-tolerance")).isEqualTo("Tolerance level: Low");
    shots("failing");
    click("heal-all");
    await("the report", () -> largeSentence().endsWith("The tolerance level stays at Low."));
    shots("healed-low");

    cluster.submit(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM));
    await(
        "its end", () -> !largeSentence().contains("stays at Low") && !isThere("status-tolerance"));
    shots("served-again");
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void crowdedBarShrinksInsteadOfBeingCut(Language language) throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(9, true);
    open(scripted, 1920, 640);
    awaitLeader(NodeId.of(1));
    language(language);
    awaitFrames();
    Label leader = (Label) find("status-leader");
    double usual = onFx(() -> leader.getFont().getSize());
    scripted.submit(new NemesisCommand.KillNode(NodeId.of(9), 0));
    scripted.submit(new NemesisCommand.IsolateNode(NodeId.of(8), 0));
    scripted.calm(6);
    scripted.tell(new Fact.WritesCounted(1_000_000, null, 90L, true));
    await("all parts", () -> textOf("status-writes").contains(",000") && isThere("alarm-banner"));

    for (int width : List.of(1000, 1200, 1280, 1440, 1920)) {
      size(width, 640);
      awaitFrames();
      shot("band-crowded-" + language + "-" + width);
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as("at %d", width).isEmpty();
      assertThat(onFx(() -> isThere("status-leader") && endsInItsLine("status-writes"))).isTrue();
    }
    assertThat(onFx(() -> leader.getFont().getSize())).isEqualTo(usual);
  }

  private boolean endsInItsLine(String id) {
    return find(id).getBoundsInParent().getMaxX()
        <= find(id).getParent().getLayoutBounds().getWidth() + 1;
  }

  @Test
  void frozenBarKeepsItsSentenceAndMarksNewAlarmAsLive() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1000, 700);
    awaitLeader(NodeId.of(1));
    scripted.calm(3);
    await("rest", () -> largeSentence().equals("Clients are served."));
    click("freeze-display");
    await("the mark", () -> isThere("past-mark"));

    scripted.submit(new NemesisCommand.KillNode(NodeId.of(5), 0));
    scripted.calm(6);

    await("the alarm", () -> alarm().startsWith("Live: n5 is down"));
    assertThat(largeSentence()).isEqualTo("Clients are served.");
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    shots("frozen");
  }

  @Test
  void headlineThatCannotShrinkEnoughLosesWholeSentences() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1440, 900);
    awaitLeader(NodeId.of(1));
    scripted.submit(new NemesisCommand.IsolateNode(NodeId.of(4), 0));
    await("all sentences", () -> largeSentence().contains("n4 is cut off. Its pre-votes"));

    String narrow =
        onFx(() -> {
          headlineBar().setMaxWidth(200);
          assertThat(Clipping.in(stage().getScene())).isEmpty();
          return largeSentence();
        });

    assertThat(narrow).endsWith("n4 is cut off.");
  }

  @Test
  void headlineWithoutRoomKeepsWhatIsNotHealed() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1280, 640);
    awaitLeader(scripted.changeLeaderThreeTimes());
    scripted.submit(new NemesisCommand.KillNode(NodeId.of(5), 0));
    scripted.calm(6);
    click("heal-all");
    scripted.calm(10);
    click("show-alarms");
    click("acknowledge-all");
    await("the report", () -> isThere("headline") && textOf("headline").contains("Healed: "));
    Region bar = headlineBar();

    for (double width = bar.getWidth();
        onFx(() -> textOf("headline")).contains("Healed: ");
        width -= 30) {
      assertThat(width).isPositive();
      double narrower = width;
      onFx(() -> {
        bar.setMaxWidth(narrower);
        return null;
      });
      awaitFrames();
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    }

    assertThat(onFx(() -> textOf("headline"))).contains("Not healed: ");
  }

  @Test
  void healAllOffersWayBackFromPolicy() throws Exception {
    openOnServingCluster();
    String script = "function decide(r, h) return r.kind == 'WRITE' and 'SHED' or 'FULL' end";
    cluster.submit(
        new SwitchCommand.ActivatePolicy(
            PolicySource.of("closed", PolicyLanguage.LUA, script), "Ada"));
    await("the alarm", () -> isThere("alarm-banner") && textOf("status-state").equals("No writes"));
    press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.H);
    await("the report", () -> largeSentence().equals("Not healed: the policy refuses all writes."));
    shots("policy");
    takeFirstStep();
    awaitUp();
    await("the end", () -> largeSentence().endsWith("Back to normal."));
  }

  @Test
  void lateReturnToNormalReplacesReportOfHealAll() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1440, 900);
    awaitLeader(NodeId.of(1));
    awaitLeader(scripted.changeLeaderThreeTimes());
    await("the alarm", () -> isThere("alarm-banner"));
    click("heal-all");
    await("the report", () -> largeSentence().contains("Not healed"));

    scripted.calm(61);

    await("the end", () -> largeSentence().endsWith("Back to normal."));
  }

  @Test
  void bandNamesRestoreAfterHealAll() throws Exception {
    cluster =
        new EmbeddedCluster(ClusterConfig.defaults(7).withDataDirectory(folder.resolve("cluster")));
    open(cluster, 1280, 640);
    awaitUp();
    click("show-data");
    click("show-backups");
    click("backups-back-up");
    await("the backup", () -> restoreButton().isPresent());
    click(onFx(() -> restoreButton().orElseThrow()));
    click("restore-confirm");
    await("the restore", () -> textOf("status-writes").endsWith("backup restored"));

    click("heal-all");

    await("health", () -> Healed.problems(state(), textOf("headline")).isEmpty());
    assertThat(textOf("status-writes")).endsWith("backup restored");
  }

  private Optional<String> restoreButton() {
    return Clipping.shownIn(stage().getScene().getRoot())
        .filter(node -> !node.isDisabled())
        .map(node -> String.valueOf(node.getId()))
        .filter(id -> id.matches("restore-\\d.*"))
        .findFirst();
  }

  private void awaitUp() {
    await(
        "a calm band",
        () ->
            textOf("status-state").equals("Up")
                && textOf("status-writes").endsWith("0 lost")
                && !isThere("alarm-banner"));
  }

  private Region headlineBar() {
    return (Region) find("headline").getParent();
  }

  private String largeSentence() {
    return textOf("headline");
  }

  private String alarm() {
    return isThere("alarm-banner") ? find("banner-acknowledge").getAccessibleHelp() : "";
  }

  private void takeFirstStep() {
    click("what-to-do");
    click("plan-action");
  }

  private void shots(String name) throws Exception {
    shot("band-" + name + "-en");
    language(Language.CHINESE);
    shot("band-" + name + "-zh");
    language(Language.ENGLISH);
  }
}
