package io.lifeboat.console.ui.pages.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SegmentSummary;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.data.FilesModel.Condition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the Files tab shows, as plain values. */
class FilesModelTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private final Facts facts = Facts.healthy(3);

  private static String say(Text text) {
    return ENGLISH.format(text);
  }

  private static Finding corrupt(String file, long index, long offset, long hidden) {
    return new Finding(
        FilePart.JOURNAL,
        FindingKind.CORRUPT_RECORD,
        file,
        index,
        offset,
        100,
        "00000001",
        "00000002",
        hidden);
  }

  private static Fact.NodeScrubbed scrubbed(NodeId node, int findings, SegmentSummary... segments) {
    return new Fact.NodeScrubbed(
        node,
        ScanOccasion.ON_DEMAND,
        findings == 0 ? ScanVerdict.SOUND : ScanVerdict.DAMAGED,
        findings,
        30,
        3_000,
        1,
        30,
        0,
        900,
        List.of(segments));
  }

  @Test
  void summaryKeepsReasonOfWaitUntilAutomaticRepairIsOff() {
    Fact found =
        new Fact.DamageFound(
            N2, ScanOccasion.BACKGROUND, List.of(corrupt("n2-1.log", 5, 64, 0)), 1);
    facts
        .add(found)
        .add(new Fact.RepairWaiting(N2, Explanation.REPAIR_NEEDS_QUORUM.of(N2, List.of(N3))))
        .add(found);
    assertThat(summary()).contains("waiting for n3");

    facts.add(new Fact.SwitchChanged(SwitchName.AUTO_REPAIR, false));
    assertThat(summary()).doesNotContain("waiting");
  }

  private String summary() {
    return say(FilesModel.summary(facts.state()));
  }

  private FilesModel files(NodeId node) {
    return new FilesModel(
        facts.state().node(node).orElseThrow(), facts.state().detection().filesOf(node));
  }

  private List<String> lastRepair() {
    return RepairHistory.rows(facts.state(), new I18n(Language.ENGLISH)).getFirst();
  }

  @Test
  void onlyChecksumsAreShownAsChecksums() {
    Finding vote =
        new Finding(
            FilePart.VOTE,
            FindingKind.BAD_VOTE,
            "n2.meta",
            null,
            0,
            0,
            "term 33, no vote",
            "term 1, no vote",
            0);
    facts.add(new Fact.DamageFound(N2, ScanOccasion.BACKGROUND, List.of(vote), 1));
    facts.add(
        new Fact.DamageFound(
            N3, ScanOccasion.BACKGROUND, List.of(corrupt("n3-1.log", 5, 64, 0)), 1));
    assertThat(files(N2).condition(FilePart.VOTE)).isEqualTo(Condition.DAMAGED);
    assertThat(files(N2).mismatch()).isEmpty();
    assertThat(files(N3).mismatch()).isPresent();
  }

  @Test
  void snapshotThatDoesNotExistIsNotTicked() {
    facts.add(scrubbed(N1, 0));
    facts.add(
        new Fact.NodeScrubbed(
            N2,
            ScanOccasion.ON_DEMAND,
            ScanVerdict.SOUND,
            0,
            30,
            3_000,
            1,
            30,
            20,
            900,
            List.of()));
    assertThat(files(N1).condition()).isEqualTo(Condition.INTACT);
    assertThat(files(N1).condition(FilePart.SNAPSHOT)).isEqualTo(Condition.NONE_YET);
    assertThat(files(N2).condition(FilePart.SNAPSHOT)).isEqualTo(Condition.INTACT);
  }

  @Test
  void reportsUnknownBeforeFirstScan() {
    assertThat(files(N1).condition()).isEqualTo(Condition.NOT_KNOWN);
    assertThat(summary()).startsWith("There is no current scan");
    assertThat(say(JournalView.headline(facts.state(), N1))).contains("not been scanned");
  }

  @Test
  void journalWithoutRecordsDoesNotSoundDamaged() {
    List<SegmentSummary> segments = List.of(new SegmentSummary("n1-1.log", 1, 0, 0, 64, 0));
    facts.add(
        new Fact.NodeScrubbed(
            N1, ScanOccasion.ON_DEMAND, ScanVerdict.SOUND, 0, 0, 64, 1, 0, 0, 900, segments));

    assertThat(say(JournalView.headline(facts.state(), N1)))
        .isEqualTo("The journal of n1 had no records when it was scanned just now.");
  }

  @Test
  void cleanScanShowsItsAgeAndWhatIsLeft() {
    facts.add(scrubbed(N1, 0)).pause(7_000).add(scrubbed(N2, 0));
    assertThat(say(files(N1).activity(facts.state()))).isEqualTo("Scanned 7 s ago");
    assertThat(summary()).contains("the files of n3 have no current scan");
    facts.add(scrubbed(N3, 0));
    assertThat(summary()).contains("every file intact");
  }

  @Test
  void damageMarksOnlyItsFileAndHasBothChecksums() {
    Finding damage = corrupt("a.log", 7, 600, 23);
    facts
        .add(new Fact.DamageFound(N2, ScanOccasion.ON_DEMAND, List.of(damage), 1))
        .add(scrubbed(N2, 1));

    assertThat(summary()).isEqualTo("Files are damaged on n2.");
    assertThat(files(N2).condition(FilePart.JOURNAL)).isEqualTo(Condition.DAMAGED);
    assertThat(files(N2).condition(FilePart.VOTE)).isEqualTo(Condition.INTACT);
    assertThat(files(N2).mismatch()).contains(damage);
    assertThat(files(N1).mismatch()).isEmpty();
  }

  @Test
  void everyFileOfWipedDiskIsMissing() {
    Finding empty =
        new Finding(FilePart.JOURNAL, FindingKind.EMPTY_DISK, "", null, 0, 0, null, null, 0);
    facts
        .add(scrubbed(N2, 0))
        .add(new Fact.DamageFound(N2, ScanOccasion.ON_DEMAND, List.of(empty), 1));

    assertThat(FilesModel.parts(facts.state()).stream().map(files(N2)::condition))
        .containsOnly(Condition.MISSING);
    assertThat(summary()).isEqualTo("All files are missing on n2.");
    assertThat(say(JournalView.headline(facts.state(), N2))).isEqualTo("n2 has no journal.");
  }

  @Test
  void replicasThatDifferAreNoDamageToFiles() {
    facts
        .add(scrubbed(N2, 0))
        .add(
            new Fact.ReplicasDiffer(
                40,
                List.of(new DigestGroup("bb", List.of(N2)), new DigestGroup("aa", List.of(N1, N3))),
                List.of(N2)));

    assertThat(FilesModel.of(facts.state())).noneMatch(each -> each.condition().isTrouble());
    assertThat(DataPage.countDamagedNodes(facts.state())).isEqualTo(1);
  }

  @Test
  void runningScanShowsProgress() {
    facts.add(new Fact.ScrubProgress(N3, ScanOccasion.BACKGROUND, 25, 100));

    assertThat(say(files(N3).activity(facts.state()))).isEqualTo("Scanning: 25%");
  }

  @Test
  void derivesDetectionAndRepairTimesFromFacts() {
    facts.requested("c1", new DamageFiles(N2, FileDamage.FLIP_BITS, 0, 1, false)).pause(2_999);
    facts.add(
        new Fact.DamageFound(
            N2, ScanOccasion.BACKGROUND, List.of(corrupt("a.log", 7, 600, 23)), 1));
    long found = facts.state().nowMicros();
    facts
        .add(
            new Fact.RepairChanged(
                N2, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.verbatim("left"), found))
        .pause(3_998)
        .add(
            new Fact.RepairChanged(
                N2, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.verbatim("in"), found));

    assertThat(lastRepair()).endsWith("3.00 s", "4.00 s");
  }

  @Test
  void repairOfUndetectedDamageHasNoDurations() {
    facts.add(
        new Fact.RepairChanged(
            N2, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.verbatim("left"), null));

    assertThat(lastRepair()).endsWith("–", "–");
  }
}
