package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alarms in the real window: the banner, the list, and what an operator does about them. */
class AlarmsTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);

  private ScriptedCluster cluster;

  @BeforeEach
  void openOnAHealthyCluster() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    await("a card for each node", () -> isThere("node-n5"));
  }

  /** Two of five are gone: no further one may be lost. */
  private void loseTwo() {
    cluster.submit(new KillNode(NodeId.of(4), 0));
    cluster.submit(new KillNode(NodeId.of(5), 0));
    cluster.calm(12);
    await("the alarm", () -> line(AlarmKind.QUORUM_MARGIN_ZERO).isPresent());
  }

  @Test
  void bannerShowsOnAlarmAndHidesOnAcknowledgement() {
    assertThat(isThere("alarm-banner")).isFalse();
    loseTwo();
    await("the banner", () -> isThere("alarm-banner"));
    await("its words", () -> textOf("headline").equals("The cluster cannot lose another node."));
    assertThat(banner()).contains("Priority: Urgent");
    click("show-alarms");
    await(
        "the same name in the list",
        () ->
            stage().getScene().getRoot().lookupAll(".alarm-cell-priority").stream()
                .anyMatch(label -> ((Labeled) label).getText().equals("Urgent")));

    click("banner-acknowledge");

    await("no banner", () -> !isThere("alarm-banner"));
    assertThat(line(AlarmKind.QUORUM_MARGIN_ZERO).orElseThrow().state())
        .isEqualTo(AlarmState.ACKNOWLEDGED);
  }

  @Test
  void shortcutAcknowledgesHighestAlarmOrReportsNone() {
    press(KeyCode.A);
    await("why nothing happens", () -> textOf("message").startsWith("There is no alarm"));
    loseTwo();
    cluster.tell(new Fact.NodeQuarantined(NodeId.of(3), Phrase.verbatim("damaged")));
    cluster.calm(3);
    await("both alarms", () -> line(AlarmKind.QUORUM_LOST).isPresent());
    await("one more", () -> banner().contains("more alarm"));
    pastTheGrace();
    AlarmKey highest = state().visibleAlarms().banner().orElseThrow().key();
    assertThat(highest.kind().priority()).isEqualTo(AlarmPriority.CRITICAL);

    press(KeyCode.A);

    await("another banner", () -> !banner().startsWith(title(highest)));
    assertThat(isWaiting(highest)).isFalse();
  }

  @Test
  void guidanceOpensAndLinksToRelevantView() throws Exception {
    cluster.submit(new IsolateNode(N1, 0));
    for (int other = 2; other <= 5; other++) {
      cluster.tell(new Fact.LinkHealed(N1, NodeId.of(other)));
      cluster.tell(new Fact.LinkHealed(NodeId.of(other), N1));
    }
    cluster.elect(NodeId.of(2));
    cluster.calm(3);
    await("the alarm", () -> line(AlarmKind.STALE_LEADER).isPresent());
    press(KeyCode.DIGIT3);
    click("show-faults");
    await("its banner", () -> banner().startsWith("n1 still believes it leads an old term"));

    click("show-alarms");
    select(0);
    await(
        "guidance",
        () -> textOf("alarm-detail-guidance").startsWith("Do not read from this node."));
    reveal("alarm-detail-open-display");
    click("alarm-detail-open-display");

    await("the node", () -> textOf("face-name").equals("n1"));
  }

  @Test
  void listShelvesAndUnshelvesAlarm() {
    loseTwo();
    click("show-alarms");
    await("a line for it", () -> rows() == 1);
    select(0);
    await("the guidance", () -> textOf("alarm-detail-guidance").startsWith("Bring a missing"));

    click("shelve-15");

    await("an empty list", () -> rows() == 0);
    click("alarms-shelved");
    await("on the shelf", () -> rows() == 1);
    select(0);
    click("alarm-unshelve");
    await("back again", () -> isThere("alarm-banner"));
    click("alarms-history");
    await("what happened to it", () -> rows() >= 3);
  }

  @Test
  void acknowledgeAllIsAvailableInListAndPalette() {
    loseTwo();
    cluster.submit(new KillNode(NodeId.of(3), 0));
    cluster.calm(3);
    await("two alarms", () -> state().alarms().unacknowledgedCount() >= 2);
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("acknowledge all");
    press(KeyCode.ENTER);

    await("none waits", () -> state().alarms().unacknowledgedCount() == 0);
    click("show-alarms");
    await("all listed", () -> rows() == state().visibleAlarms().active().size());
    assertThat(find("acknowledge-all").isDisabled()).isTrue();
  }

  @Tag("slow")
  @Test
  void alarmsAreNotClippedInAnyLanguageThemeOrSize() throws Exception {
    click("show-alarms");
    assertUnclipped("alarms-empty-en-light-1440x900");
    cluster.submit(new IsolateNode(N1, 0));
    cluster.elect(NodeId.of(2));
    cluster.submit(new KillNode(NodeId.of(5), 0));
    cluster.calm(4);
    await("the alarms", () -> state().alarms().active().size() >= 2);
    select(0);
    click("what-to-do");
    assertUnclipped("alarms-en-light-1440x900");
    language(Language.CHINESE);
    size(1000, 700);
    assertUnclipped("alarms-zh-light-1000x700");
    theme(Theme.DARK);
    size(1900, 1060);
    assertUnclipped("alarms-zh-dark-1900x1060");
    language(Language.ENGLISH);
    size(1000, 700);
    press(KeyCode.ESCAPE);
    press(KeyCode.ESCAPE);
    cluster.submit(new KillNode(NodeId.of(3), 0));
    cluster.calm(4);
    await("quorum lost", () -> line(AlarmKind.QUORUM_LOST).isPresent());
    assertUnclipped("alarms-en-dark-1000x700");
  }

  private void assertUnclipped(String picture) throws Exception {
    awaitFrames();
    shot(picture);
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).as(picture).isEmpty();
  }

  private String title(AlarmKey key) {
    return console().i18n().text(key.kind().title(key.subject()));
  }

  private boolean isWaiting(AlarmKey key) {
    return state().alarms().active().stream()
        .anyMatch(l -> l.key().equals(key) && l.state().needsAcknowledgement());
  }

  private Optional<AlarmLine> line(AlarmKind kind) {
    return state().alarms().active().stream().filter(l -> l.key().kind() == kind).findFirst();
  }

  /** A click just after another alarm took the place of the one before is not taken for it. */
  private void pastTheGrace() {
    await("the banner settles", () -> !find("banner-acknowledge").isDisabled());
  }

  private String banner() {
    return isThere("alarm-banner") ? find("banner-acknowledge").getAccessibleHelp() : "";
  }

  private int rows() {
    return list().getItems().size();
  }

  private ListView<?> list() {
    Node node = find("alarm-rows");
    return (ListView<?>) node;
  }

  private void select(int index) {
    await(
        "a line to select",
        () -> {
          list().getSelectionModel().select(index);
          return !list().getSelectionModel().getSelectedIndices().isEmpty();
        });
  }
}
