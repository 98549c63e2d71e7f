package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.OperatorCommand.BackUp;
import io.lifeboat.cluster.command.OperatorCommand.InspectRecords;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.command.OperatorCommand.VerifyBackup;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.side.faults.FaultType;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.shape.Rectangle;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Data page in the real window. */
class DataPageTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private ScriptedCluster cluster;

  @BeforeEach
  void openThePanel() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    click("show-data");
    click("show-files");
  }

  @Test
  void showsUseOfQuotaOnceItIsKnown() throws Exception {
    size(1280, 640);
    assertThat(onFx(() -> isThere("store-use"))).isFalse();
    cluster.tell(new Fact.QuotaUsed(3 << 19, 68 << 20));
    await("the use", () -> isThere("store-use"));
    assertThat(textOf("store-use")).isEqualTo("Store: 1.5 of 68 MiB");
    language(Language.CHINESE);
    await("Chinese", () -> textOf("store-use").equals("存储：1.5 / 68 MiB"));
  }

  @Test
  void scanFindsDamageAndRepairClearsIt() throws Exception {
    cluster.submit(new DamageFiles(N2, FileDamage.FLIP_BITS, 0, 1, false));
    awaitFrames();
    assertThat(onFx(() -> isThere("files-repair-n2"))).as("before it is found").isFalse();

    click("files-scan-n2");
    await("found", () -> textOf("files-n2").equals("Damaged"));
    assertThat(textOf("stored-n2")).matches("[0-9a-f]{8}").isNotEqualTo(textOf("computed-n2"));
    assertThat(textOf("files-n1")).isEqualTo("Not known");
    click("files-scan-all");
    await("all", () -> textOf("files-n5").equals("Intact"));
    assertThat(onFx(() -> isThere("files-repair-n1"))).isFalse();

    click("files-repair-n2");
    await("asked", () -> cluster.asked().contains(new RebuildNode(N2)));
    await("no damage", () -> !isThere("stored-n2") && !isThere("files-repair-n2"));
    click("open-repairs");
    await("its history", () -> textOf("repairs-0-2").equals("done"));
    language(Language.CHINESE);
    await("Chinese", () -> textOf("files-n1").equals("完好"));
  }

  @Test
  void comparingCorruptRecordWithCopyLocatesBadByte() throws Exception {
    cluster.submit(new DamageFiles(N2, FileDamage.FLIP_BITS, 1_912, 1, false));
    cluster.submit(new ScrubNode(N2));
    await("found", () -> isThere("stored-n2"));
    click("files-inspect-n2");
    click("look-1912");

    await("asked", () -> cluster.asked().contains(new InspectRecords(N2, 1_912, 20)));
    await("read", () -> textOf("record-facts").contains("Damaged."));
    assertThat(textOf("record-facts")).contains("Compare");
    reveal("compare-record");
    click("compare-record");
    await("the other copy", () -> cluster.asked().contains(new InspectRecords(N1, 1_912, 1)));
    await("the byte", () -> textOf("record-facts").contains("One byte differs"));
    shot("data-record-en-light-1440x900");

    assertThat(isThere("records-live")).isFalse();
    click("freeze-display");
    await("the records are marked as live", () -> isThere("records-live"));

    cluster.tell(new Fact.JournalRecords(N2, List.of()));
    Label placeholder = (Label) ((ListView<?>) find("record-list")).getPlaceholder();
    await("the empty answer", () -> placeholder.getText().equals("No records at this index."));
  }

  @ParameterizedTest
  @ValueSource(ints = {1000, 1280})
  void recordFitsIntoSmallWindow(int width) throws Exception {
    cluster.submit(new DamageFiles(N2, FileDamage.FLIP_BITS, 1_912, 1, false));
    cluster.submit(new ScrubNode(N2));
    await("found", () -> isThere("stored-n2"));
    click("files-inspect-n2");
    click("look-1912");
    await("read", () -> textOf("record-facts").contains("Damaged."));

    press(KeyCode.SHORTCUT, KeyCode.B);
    await("the side panel", () -> isThere("show-faults"));
    size(width, 640);

    for (Language language : Language.values()) {
      language(language);
      awaitFrames();
      reveal("hex-dump");
      shot("data-record-" + language + "-" + width);
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    }
  }

  @Test
  void readsNoRecordsFromInvalidIndex() throws Exception {
    click("files-inspect-n2");
    await("the index", () -> isThere("record-index"));
    focus("record-index");

    type("x");
    press(KeyCode.ENTER);
    assertThat(onFx(() -> find("read-records").isDisabled())).isTrue();
    assertThat(cluster.asked()).noneMatch(InspectRecords.class::isInstance);

    press(KeyCode.BACK_SPACE);
    press(KeyCode.ENTER);
    assertThat(cluster.asked())
        .last()
        .isInstanceOfSatisfying(InspectRecords.class, read -> assertThat(read.fromIndex()).isOne());
  }

  @Test
  void fileNamesAreWholeOnNarrowCards() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.B);
    await("the side panel", () -> isThere("show-faults"));
    // Five cards just fit into one row.
    for (int width = 1460; width >= 1400; width -= 5) {
      size(width, 900);
      awaitFrames();
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as("at %d", width).isEmpty();
    }
  }

  @Test
  void findsPlantedHiddenLine() throws Exception {
    await("the file", () -> isThere("part-n1-seals"));
    awaitFrames();
    assertThat(
            onFx(() -> {
              Label file = (Label) find("part-n1-seals");
              assertThat(Clipping.in(stage().getScene())).isEmpty();
              file.getChildrenUnmodifiable().getLast().setClip(new Rectangle(100, 1));
              return Clipping.in(stage().getScene());
            }))
        .anyMatch(line -> line.endsWith("hides a line"));
  }

  @Test
  void widestChecksumIsWholeAtEveryWidth() throws Exception {
    click("show-replicas");
    for (int node = 1; node <= 5; node++) {
      cluster.tell(new Fact.ReplicaDigest(NodeId.of(node), 9_000, "b".repeat(16)));
    }
    await("the checksum", () -> textOf("checksum-n5").equals("bbbb"));

    for (int width = 1280; width <= 1520; width += 20) {
      size(width, 900);
      awaitFrames();
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as("at %d", width).isEmpty();
    }
  }

  @Test
  void switchesThatAreOnAndOffContrastInEveryTheme() throws Exception {
    cluster.tell(new Fact.SwitchChanged(SwitchName.SCRUBBING, true));
    click("open-automatic");
    for (Theme theme : Theme.values()) {
      theme(theme);
      awaitFrames();
      double sign = theme.isDark() ? 1 : -1;
      await(
          "only the switch that is on is filled in " + theme,
          () -> sign * (brightness("switch-scrubbing") - brightness("switch-auto-repair")) > 0.5);
    }
  }

  private double brightness(String toggle) {
    Region track = (Region) find(toggle).lookup(".thumb-area");
    return ((Color) track.getBackground().getFills().getLast().getFill()).getBrightness();
  }

  @Test
  void filesAreKeyboardAccessible() throws Exception {
    while (!onFx(() -> find("files-scan-n2").isFocused())) {
      press(KeyCode.TAB);
      assertThat(onFx(() -> find("deck-data").isFocusWithin())).isTrue();
    }
    press(KeyCode.SPACE);
    await("asked", () -> cluster.asked().contains(new ScrubNode(N2)));
  }

  @Test
  void alarmAboutFilesLeadsToTheirTab() throws Exception {
    click("show-lab");
    click("show-cluster");
    cluster.submit(new DamageFiles(N2, FileDamage.FLIP_BITS, 0, 1, false));
    cluster.submit(new ScrubNode(N2));

    await("the alarm", () -> isThere("alarm-banner"));
    click("show-alarms");
    focus("alarm-rows");
    press(KeyCode.DOWN);
    reveal("alarm-detail-open-display");
    click("alarm-detail-open-display");

    await("the damaged node", () -> textOf("files-n2").equals("Damaged"));
  }

  @Test
  void switchDescribesCurrentSetting() throws Exception {
    click("open-automatic");
    assertThat(textOf("words-auto-repair")).isEqualTo("Repairs must be started by an operator.");
    click("switch-auto-repair");
    SetSwitch on = new SetSwitch(SwitchName.AUTO_REPAIR, true);
    await("asked", () -> cluster.asked().contains(on));
    await("what it means", () -> textOf("words-auto-repair").startsWith("Damaged replicas"));
  }

  @Test
  void writesAndVerifiesBackup() {
    click("show-backups");
    click("backups-back-up");
    await("asked", () -> cluster.asked().contains(new BackUp()));
    await("the backup", () -> isThere("verify-backup-1"));
    click("verify-backup-1");
    await("verified", () -> cluster.asked().contains(new VerifyBackup("backup-1")));
  }

  @Test
  void labOpensOnExampleThatWeakChecksumsMiss() {
    click("show-lab");
    awaitVerdicts("Missed", "Missed", "Detected", "Detected");
    click("lab-flip-two");
    awaitVerdicts("Missed", "Detected", "Detected", "Detected");
    click("lab-flip-one");
    awaitVerdicts("Detected", "Detected", "Detected", "Detected");

    click("open-trials");
    await("parity misses all double flips", () -> textOf("lab-table-0-2").equals("100,000"));
    assertThat(textOf("lab-table-4-2")).as("CRC32").isEqualTo("0");
  }

  @Test
  void labMarksTheExampleThatItShows() {
    click("show-lab");
    awaitExamples("lab-swap");
    click("lab-flip-one");
    awaitExamples("lab-flip-one");
    click("lab-flip-one");
    awaitExamples("lab-flip-one");

    click("lab-read");
    type("7");
    awaitExamples();
  }

  private void awaitExamples(String... selected) {
    await(
        "the selected example",
        () ->
            Stream.of("lab-flip-one", "lab-flip-two", "lab-swap")
                .filter(id -> ((ToggleButton) find(id)).isSelected())
                .toList()
                .equals(List.of(selected)));
  }

  private void awaitVerdicts(String... words) {
    await(
        "the verdicts",
        () ->
            Stream.of(1, 8, 32, 256)
                .map(bits -> textOf("lab-verdict-" + bits))
                .toList()
                .equals(List.of(words)));
  }

  @Test
  void damagingLastMajorityRequiresConfirmation() throws Exception {
    click("show-cluster");
    click("show-faults");
    chooseFault(
        console()
            .i18n()
            .text(
                FaultType.ALL.stream()
                    .filter(type ->
                        type.kind().description().type() == NemesisCommand.DamageFiles.class)
                    .findFirst()
                    .orElseThrow()
                    .message()));
    reveal("even-if-last");
    click("target-n2");
    await("its name", () -> textOf("inject").contains("n2"));
    assertThat(isThere("fault-confirm")).isFalse();
    click("even-if-last");
    click("inject");

    await("the question", () -> isThere("fault-confirm"));
    press(KeyCode.SPACE);
    await("Cancel has the keyboard", () -> !isThere("fault-confirm"));
    assertThat(cluster.asked()).isEmpty();
    click("inject");
    click("fault-confirm");
    DamageFiles damage = new DamageFiles(N2, FileDamage.FLIP_BITS, 0, 1, true);
    await("asked", () -> cluster.asked().contains(damage));
  }
}
