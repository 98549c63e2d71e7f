package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first tab of the Data page, by clicks, on a real cluster under load. */
class ReplicasWindowTest extends GuiTest {
  private static final NodeId N5 = NodeId.of(5);

  private final EmbeddedCluster cluster = new EmbeddedCluster(ClusterConfig.defaults(48));

  @BeforeEach
  void openPage() throws Exception {
    open(cluster, 1_440, 900);
    await("a leader", () -> state().service().leaderReady());
    give(new OperatorCommand.TransferLeadership(NodeId.of(3)));
    click("show-data");
    awaitAgreement();
  }

  private void give(Command command) {
    var _ = cluster.submit(command).outcome().toCompletableFuture().join();
  }

  private List<String> row(String id) {
    return IntStream.rangeClosed(1, 5).mapToObj(node -> textOf(id.formatted(node))).toList();
  }

  private void awaitAgreement() {
    await(
        "equal checksums",
        () ->
            row("verdict-n%d").stream().allMatch("agrees"::equals)
                && Set.copyOf(row("checksum-n%d")).size() == 1);
  }

  private void awaitText(String id, String part) {
    await(id + ": " + part, () -> textOf(id).contains(part));
  }

  private void enter(String id, String text) {
    click(id);
    press(KeyCode.SHORTCUT, KeyCode.A);
    type(text);
    press(KeyCode.ENTER);
  }

  private void choose(String id, int place) throws Exception {
    onFx(() -> {
      ((ChoiceBox<?>) find(id)).getSelectionModel().select(place);
      return null;
    });
  }

  @Test
  @Tag("smoke")
  void changedValueIsFoundOutvotedAndRepaired() throws Exception {
    choose("break-victim", 4);
    click("break-change-value");
    awaitText("value-n4-0", "900");
    awaitText("step-outvoted", " to 1");
    awaitText("verdict-n4", "differs");
    await(
        "two checksums",
        () -> Set.copyOf(row("checksum-n%d")).size() == 2 && textOf("value-n1-0").equals("100"));
    shot("replicas-wrong");
    size(1_280, 640);
    theme(Theme.DARK);
    language(Language.CHINESE);
    shot("replicas-wrong-zh-dark-1280x640");
    size(1_000, 700);
    language(Language.ENGLISH);
    shot("replicas-wrong-dark-1000x700");
    size(1_920, 1_080);
    shot("replicas-wrong-dark-1920x1080");
    size(1_440, 900);
    theme(Theme.LIGHT);

    click("mend-n4");
    awaitText("step-repaired", "after");
    awaitAgreement();
    await("the right value", () -> row("value-n%d-0").stream().allMatch("100"::equals));
    await("no difference", () -> state().detection().difference() == null);
    shot("replicas-repaired");
  }

  @Test
  void wrongValueIsTheLargestTextInTheConsoleAndOnTheStage() throws Exception {
    give(new OperatorCommand.ClientWrite("currency", "EUR"));
    give(new OperatorCommand.ClientWrite("stock", "25"));
    choose("break-victim", 4);
    click("break-change-value");
    awaitText("verdict-n4", "differs");
    awaitText("value-n4-0", "900");
    assertWrongValueIsLargest("replica-view");

    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the stage", () -> isThere("stage-figures"));
    press(KeyCode.TAB);
    await("the replicas", () -> isThere("stage-replicas"));
    assertWrongValueIsLargest("stage-replicas");
  }

  private void assertWrongValueIsLargest(String table) throws Exception {
    for (int width : List.of(1_000, 1_280, 1_920)) {
      size(width, width == 1_920 ? 1_080 : width == 1_280 ? 640 : 700);
      for (Language language : List.of(Language.CHINESE, Language.ENGLISH)) {
        language(language);
        theme(language == Language.CHINESE ? Theme.DARK : Theme.LIGHT);
        awaitFrames();
        awaitFrames();
        shot(table + "-" + width + "-" + language);
        List<Label> bySize =
            onFx(() ->
                Clipping.shownIn(find(table))
                    .filter(Label.class::isInstance)
                    .map(Label.class::cast)
                    .sorted(Comparator.comparingDouble(label -> label.getFont().getSize()))
                    .toList());
        assertThat(bySize.getLast().getText()).as(table + " at " + width).isEqualTo("900");
        assertThat(bySize.getLast().getFont().getSize())
            .isGreaterThan(bySize.get(bySize.size() - 2).getFont().getSize());
        assertThat(bySize).noneMatch(label -> label.getText().startsWith("run-"));
      }
    }
  }

  @Test
  void loadKeysUnfoldByKeyboard() throws Exception {
    give(new OperatorCommand.ClientWrite("stock", "25"));
    await("one row", () -> textOf("key-0").equals("stock") && !isThere("key-1"));
    focus("fold-load-keys");
    press(KeyCode.SPACE);
    await("the load", () -> isThere("key-1") && textOf("key-1").startsWith("run-"));
    shot("replicas-unfolded");
    press(KeyCode.SPACE);
    await("one row again", () -> !isThere("key-1"));
  }

  @Test
  void longValueIsShownWhole() throws Exception {
    size(1_280, 640);
    enter("write-value", "9".repeat(20));
    await("the value", () -> row("value-n%d-0").stream().allMatch("9".repeat(20)::equals));
    awaitFrames();
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    assertThat(onFx(() -> ((Region) find("value-n1-0")).getHeight()))
        .isCloseTo(onFx(() -> ((Region) find("key-0")).getHeight()), within(1.0));
    shot("replicas-long-value");
  }

  @Test
  void linkBelowTheRingLeadsToTheWrongValue() {
    click("show-files");
    click("show-cluster");
    click("quick-damage-data");
    click("open-replicas");
    await(
        "900 next to 100",
        () -> row("value-n%d-0").stream().filter(value -> value.startsWith("900")).count() == 1);
    click("heal-all");
    awaitAgreement();
    awaitText("status-state", "Up");
    awaitText("status-writes", "0 lost");
  }

  @Test
  void secondWrongReplicaIsOutvotedAndAWriteEndsTheDifference() {
    click("break-change-value");
    awaitText("step-outvoted", " to 1");
    click("break-change-value");
    awaitText("step-outvoted", "3 to 2");
    enter("write-key", "price");
    click("write-once");
    awaitText("hand-details", "Enter a value");
    enter("write-value", "700");
    await("no difference", () -> state().detection().difference() == null);

    give(new OperatorCommand.BackUp());
    give(new OperatorCommand.RestoreBackup(OperatorCommand.LATEST_BACKUP, null));
    await("no answer about replaced data", () -> textOf("hand-answer").isEmpty());
  }

  @Test
  void emptyValueNeedsSecondPressAndKeyKeepsItsSpaces() {
    enter("write-key", " a ");
    awaitText("hand-answer", "No such key");
    click("write-once");
    awaitText("hand-details", "press Write again");
    click("write-once");

    await(
        "the write",
        () ->
            state().commands().stream()
                .anyMatch(each ->
                    each.command().equals(new OperatorCommand.ClientWrite(" a ", ""))
                        && each.outcome() instanceof Outcome.Ok));
  }

  @Test
  void writeReachesTheOtherSideOfAPartitionWhenItHeals() throws Exception {
    enter("write-key", "colour");
    awaitText("hand-answer", "No such key: colour");
    awaitText("hand-details", "answered as the leader");
    enter("write-value", "red");
    awaitText("hand-details", "Arrived on n1, n2, n3, n4 and n5.");
    shot("replicas-healthy");

    give(
        new NemesisCommand.PartitionNodes(
            Set.of(N5), Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(3), NodeId.of(4)), 0));
    enter("write-value", "blue");
    awaitText("hand-details", "Not yet on n5.");
    awaitText("verdict-n5", "behind");
    assertThat(onFx(() -> textOf("checksum-n5"))).startsWith("not yet at index");
    shot("replicas-behind");
    choose("read-from", 5);
    click("read-once");
    awaitText("hand-answer", "colour = red (may be stale)");
    awaitText("hand-details", "n5 answered from its own replica");

    click("heal-all");
    awaitText("value-n5-0", "blue");
    awaitAgreement();
    enter("find-key", "k9");
    awaitText("key-0", "/k9");
    enter("find-key", "nothing");
    awaitText("more-keys", "No key starts with");
    enter("write-key", "lifeboat/x");
    click("write-once");
    awaitText("hand-answer", "refused");
  }

  @Test
  void restoreUndoesAsManyWritesAsItAnnounced() throws Exception {
    give(new OperatorCommand.SetWorkload(state().workload().withEnabled(false)));
    give(new OperatorCommand.ClientWrite("a", "1"));
    await("the end of the load", () -> state().client().inFlight() == 0);
    give(new OperatorCommand.BackUp());
    give(new OperatorCommand.ClientWrite("a", "2"));
    give(new OperatorCommand.ClientWrite("b", "3"));
    await("the backup", () -> !state().detection().backups().isEmpty());
    String name = state().detection().backups().getFirst().backup().name();
    await(
        "the count",
        () -> {
          Fact.BackupsCounted counted = state().detection().backupCounts();
          Fact.WritesCounted writes = state().client().writes();
          Long missing = counted.missingWrites().get(name);
          return writes != null
              && missing != null
              && missing + writes.acknowledged() - counted.acknowledged() == 2;
        });

    click("show-backups");
    click("restore-" + name);
    awaitText("restore-question", "This undoes 2 acknowledged writes.");
    click("restore-confirm");
    awaitText("last-command", "2 writes undone");
  }

  @Test
  void gatewayHandlesARequestByItsPriority() throws Exception {
    give(
        new SwitchCommand.ForceSwitch(
            DegradeSwitch.SHED_NORMAL, SwitchPosition.FORCED_ON, "Ada", "", null, true));
    click("write-once");
    awaitText("hand-details", "this kind and priority");
    choose("hand-priority", 0);
    click("write-once");
    awaitText("hand-details", "Arrived on");
    click("read-once");
    awaitText("hand-answer", "greeting = hello");
    shot("replicas-priority");
    choose("hand-priority", 1);
    click("read-once");
    awaitText("hand-answer", "refused");
  }

  @Test
  void damagedFileShowsBothChecksumsAndWipedDiskIsMissing() throws Exception {
    choose("break-victim", 2);
    click("break-damage-file");
    awaitText("verdict-n2", "file damaged");
    give(new OperatorCommand.ScrubNode(NodeId.of(2)));
    await("the finding", () -> !state().detection().filesOf(NodeId.of(2)).findings().isEmpty());
    Finding found = state().detection().filesOf(NodeId.of(2)).findings().getFirst();
    // The bit may hit the record's length, without which there is nothing to compute.
    awaitText(
        "files-of-n2",
        found.computed() == null
            ? "bad record length"
            : "stored " + found.stored() + "\ncomputed " + found.computed());
    shot("replicas-file");

    choose("break-victim", 5);
    click("break-wipe-disk");
    awaitText("files-of-n5", "missing");
    shot("replicas-wiped");
    click("mend-n5");
    awaitText("step-repaired", "after");
    click("mend-n2");
    awaitAgreement();
  }
}
