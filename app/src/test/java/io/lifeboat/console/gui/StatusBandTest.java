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
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.shell.status.Healed;
import java.util.List;
import java.util.Optional;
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
                .matches(
                    "Clients are served.*\\. n. holds a different value for “price”. n., n., n. and"
                        + " n. agree."));
    await("the offer", () -> textOf("headline-offer").startsWith("Repair n"));
    shots("differs");
    click("headline-offer");
    hover("status-leader");
    await(
        "the repair",
        () -> state().detection().difference() == null && state().service().voters() == 5);
    awaitUp();
    assertThat(state().safety().hasViolation()).isFalse();
    shots("repaired");
  }

  @Test
  void electionStandsAboveAlarmForSeconds() throws Exception {
    openOnServingCluster();
    click("quick-kill-leader");
    hover("status-leader");
    await("the alarm", () -> isThere("alarm-banner") && textOf("banner-news").contains("is down"));
    await("the election", () -> largeSentence().contains("was elected after"));
    shots("failover");
    await(
        "what is still wrong",
        () -> largeSentence().matches("Clients are served.* n. is down, 1 more node may fail."));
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
                && textOf("banner-news").startsWith("Critical requests are failing"));
    assertThat(textOf("status-tolerance")).isEqualTo("Tolerance level: Low");
    shots("failing");
    click("heal-all");
    await("the report", () -> largeSentence().endsWith("The tolerance level stays at Low."));
    shots("healed-low");

    cluster.submit(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM));
    await(
        "its end",
        () -> largeSentence().startsWith("Clients are served") && !isThere("status-tolerance"));
    shots("served-again");
  }

  @Test
  void longAlarmTitleShrinksInsteadOfBeingCut() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1080, 640);
    awaitLeader(NodeId.of(1));
    refuseUntilAlarm(scripted);
    Label title = (Label) find("banner-title");
    double usual = onFx(() -> title.getFont().getSize());

    click("freeze-display");
    await("the mark that narrows the banner", () -> isThere("past-mark"));
    awaitFrames();
    await(
        "the longest title",
        () -> {
          scripted.tell(Degradations.figures(400, 0));
          return textOf("banner-title").startsWith("Live: Alarm clearing: Many requests");
        });
    awaitFrames();
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    double afterDrawing =
        onFx(
            () -> {
              console().window().drawNow();
              return title.getFont().getSize();
            });
    assertThat(afterDrawing).isLessThan(usual);
    shot("band-long-title");

    click("freeze-display");
    refuseUntilAlarm(scripted);
    await("the usual size", () -> title.getFont().getSize() == usual);
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void crowdedFirstRowShrinksInsteadOfBeingCut(Language language) throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(9, true);
    open(scripted, 1920, 640);
    awaitLeader(NodeId.of(1));
    language(language);
    awaitFrames();
    Label leader = (Label) find("status-leader");
    double usual = onFx(() -> leader.getFont().getSize());
    scripted.tell(new Fact.WritesCounted(1_000_000, null, 90L, true));
    await("the restore", () -> textOf("status-writes").contains("1,000,000"));

    for (int width : List.of(1000, 1200, 1280, 1440, 1920)) {
      size(width, 640);
      awaitFrames();
      shot("band-crowded-" + language + "-" + width);
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as("at %d", width).isEmpty();
    }
    assertThat(onFx(() -> leader.getFont().getSize())).isEqualTo(usual);
  }

  private void refuseUntilAlarm(ScriptedCluster scripted) {
    await(
        "the alarm",
        () -> {
          scripted.tell(Degradations.figures(0, 40));
          return isThere("alarm-banner") && textOf("banner-news").startsWith("Many requests");
        });
  }

  @Test
  void secondLineOfAlarmShowsOnlyWholeSentences() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1920, 1080);
    awaitLeader(NodeId.of(1));
    scripted.submit(new NemesisCommand.KillNode(NodeId.of(5), 0));
    scripted.submit(new NemesisCommand.IsolateNode(NodeId.of(4), 0));
    scripted.calm(6);
    await("all sentences", () -> isThere("alarm-banner") && textOf("banner-news").contains(". "));
    String all = textOf("banner-news");

    size(1000, 640);

    await("fewer sentences", () -> textOf("banner-news").length() < all.length());
    assertThat(all).startsWith(textOf("banner-news"));
    assertThat(textOf("banner-news")).endsWith(".");
    assertThat(onFx(() -> find("alarm-banner").getAccessibleHelp())).endsWith(all);
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }

  @Test
  void titleThatCannotShrinkEnoughLosesWholeSentences() throws Exception {
    openOnServingCluster();
    click("quick-kill-leader");
    await("the alarm", () -> isThere("alarm-banner") && textOf("banner-news").contains("is down"));
    await("the election", () -> largeSentence().contains("was elected after"));
    Region words = (Region) find("banner-title").getParent();
    onFx(
        () -> {
          words.setMaxWidth(300);
          return null;
        });

    click("replay-slowly");

    await(
        "the start of a longer title",
        () -> {
          String whole = String.valueOf(find("alarm-banner").getAccessibleHelp());
          return whole.startsWith(textOf("banner-title") + " ")
              && textOf("banner-title").endsWith(".")
              && Clipping.in(stage().getScene()).stream().noneMatch(it -> it.contains("title"));
        });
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
    Region label = (Region) find("headline");

    for (double width = label.getWidth();
        onFx(() -> textOf("headline")).contains("Healed: ");
        width -= 30) {
      assertThat(width).isPositive();
      double narrower = width;
      onFx(
          () -> {
            label.setMaxWidth(narrower);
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
    click("headline-offer");
    awaitUp();
    await("the end", () -> largeSentence().matches("Clients are served.*\\. Back to normal\\."));
  }

  @Test
  void lateReturnToNormalIsNotDatedBackToHealAll() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    open(scripted, 1440, 900);
    awaitLeader(NodeId.of(1));
    awaitLeader(scripted.changeLeaderThreeTimes());
    await("the alarm", () -> isThere("alarm-banner"));
    click("heal-all");
    await(
        "the report",
        () -> (textOf("banner-title") + textOf("banner-news")).contains("Not healed"));

    scripted.calm(61);

    await("the end", () -> largeSentence().matches("Clients are served.*\\. Back to normal\\."));
    assertThat(textOf("headline-when")).doesNotContain("min").doesNotMatch("[3-9]\\d s ago");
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

  private String largeSentence() {
    return textOf(isThere("alarm-banner") ? "banner-title" : "headline");
  }

  private void shots(String name) throws Exception {
    shot("band-" + name + "-en");
    language(Language.CHINESE);
    shot("band-" + name + "-zh");
    language(Language.ENGLISH);
  }
}
