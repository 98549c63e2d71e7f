package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageRun;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is known of damage, fact by fact. */
@Tag("integration")
class DetectionReducerTest {
  private static final NodeId N1 = DamageRun.N1;
  private static final NodeId N2 = DamageRun.N2;
  private static final NodeId N3 = DamageRun.N3;

  private static DetectionState after(Fact... facts) {
    Facts all = Facts.healthy(3);
    for (Fact fact : facts) {
      all.add(fact);
    }
    return all.state().detection();
  }

  @Test
  void integrityIsUnknownBeforeScan() {
    DetectionState detection = after();

    assertThat(detection.filesOf(N2).scan()).isNull();
    assertThat(detection.filesOf(N2).findings()).isEmpty();
    assertThat(detection.stateOf(N2).integrity()).isEqualTo(Integrity.NOT_KNOWN);
    assertThat(detection.isDamaged(N2)).isFalse();
  }

  @Test
  void scanMarksOnePartCorruptAndOthersIntact() {
    DetectionState detection =
        after(
            DamageRun.damage(ScanOccasion.ON_DEMAND),
            DamageRun.scrubbed(2, ScanOccasion.ON_DEMAND, 1));

    assertThat(detection.filesOf(N2).scan()).isNotNull();
    assertThat(detection.filesOf(N2).findings())
        .extracting(Finding::part)
        .containsOnly(FilePart.JOURNAL);
    assertThat(List.of(N1, N2, N3)).filteredOn(detection::isDamaged).containsExactly(N2);
    assertThat(detection.filesOf(N2).verdict().foundMicros()).isNotNull();
  }

  @Test
  void cleanScanClearsEarlierFindings() {
    DetectionState detection =
        after(
            DamageRun.damage(ScanOccasion.ON_DEMAND),
            DamageRun.scrubbed(2, ScanOccasion.ON_DEMAND, 1),
            DamageRun.scrubbed(2, ScanOccasion.ON_DEMAND, 0));

    assertThat(detection.isDamaged(N2)).isFalse();
    assertThat(detection.filesOf(N2).findings()).isEmpty();
  }

  @Test
  void nodeStatusShowsQuarantine() {
    ConsoleState state = DamageRun.facts().state();

    assertThat(state.node(N2)).map(ObservedNode::status).hasValue(NodeStatus.QUARANTINED);
  }

  @Test
  void blamesDivergentReplicaOnlyWithMajority() {
    DetectionState majority = after(DamageRun.differ(600, List.of(N3)));
    DetectionState none = after(DamageRun.differ(700, List.of()));

    assertThat(majority.stateOf(N3).integrity()).isEqualTo(Integrity.DAMAGED);
    assertThat(majority.stateOf(N1).integrity()).isEqualTo(Integrity.INTACT);
    assertThat(none.stateOf(N1).integrity()).isEqualTo(Integrity.NOT_KNOWN);
    assertThat(none.isDamaged(N1)).isFalse();
  }

  @Test
  void laterAgreementClearsDivergence() {
    DetectionState detection =
        after(
            DamageRun.differ(600, List.of(N3)),
            new Fact.ReplicasAgree(720, "00ff", List.of(N1, N2, N3)));

    assertThat(detection.difference()).isNull();
    assertThat(detection.isDamaged(N3)).isFalse();
    assertThat(detection.stateOf(N3).index()).isEqualTo(720);
  }

  @Test
  void differenceLastsWhileTwoStatesRemain() {
    Facts facts = Facts.healthy(3).add(DamageRun.differ(600, List.of()));

    assertThat(facts.add(new Fact.NodeRemoved(N3)).state().detection().difference().groups())
        .hasSize(2);
    assertThat(facts.add(new Fact.NodeRemoved(N2)).state().detection().difference()).isNull();
  }

  @Test
  void failedRepairEndsWhenOperatorRemovesNode() {
    Facts facts = failedRepair();

    assertThat(isOutstanding(facts.add(new Fact.NodeRemoved(N3), "c1")))
        .as("removed by the rebuild")
        .isTrue();
    assertThat(isOutstanding(facts.add(new Fact.NodeRemoved(N3)))).as("not added again").isTrue();
    assertThat(isOutstanding(facts.add(new Fact.NodeRemoved(N3), "c2"))).isFalse();
  }

  @Test
  void failedRepairEndsWhenNodeIsFoundIntact() {
    Facts facts =
        failedRepair()
            .add(DamageRun.scrubbed(3, ScanOccasion.ON_DEMAND, 0))
            .add(new Fact.ReplicasAgree(700, "00ff", List.of(N1, N2)));
    assertThat(isOutstanding(facts)).isTrue();

    facts.add(new Fact.ReplicasAgree(720, "00ff", List.of(N1, N2, N3)));
    assertThat(isOutstanding(facts)).isFalse();

    facts.add(rebuild(RepairPhase.STARTED), "c2").add(rebuild(RepairPhase.FAILED), "c2");
    assertThat(isOutstanding(facts)).as("another failure").isTrue();
  }

  private static Facts failedRepair() {
    return Facts.healthy(3)
        .add(DamageRun.differ(600, List.of(N3)))
        .add(rebuild(RepairPhase.STARTED), "c1")
        .add(rebuild(RepairPhase.FAILED), "c1");
  }

  private static Fact rebuild(RepairPhase phase) {
    return new Fact.RepairChanged(
        N3, RepairKind.REBUILD, phase, Phrase.verbatim("no leader"), null);
  }

  private static boolean isOutstanding(Facts facts) {
    return facts.state().detection().repairs().get(N3).isOutstanding();
  }

  @Test
  void waitForRepairEndsWithDamage() {
    Fact damage = DamageRun.damage(ScanOccasion.ON_DEMAND);
    Fact wait = new Fact.RepairWaiting(N2, Explanation.REPAIR_NEEDS_LEADER.of());

    assertThat(after(damage, wait, damage).waits()).containsOnlyKeys(N2);
    assertThat(after(damage, wait, new Fact.NodeRemoved(N2)).waits()).isEmpty();
    assertThat(after(damage, wait, DamageRun.scrubbed(2, ScanOccasion.ON_DEMAND, 0)).waits())
        .isEmpty();
  }

  @Test
  void memoryCorruptionPersistsUntilRestartDespiteMatchingDigests() {
    Fact.DamageFound changed = changedValue();
    DetectionState detection =
        after(changed, new Fact.ReplicasAgree(720, "00ff", List.of(N1, N2, N3)));

    assertThat(detection.stateOf(N3).integrity()).isEqualTo(Integrity.DAMAGED);
    assertThat(detection.stateOf(N3).changedKey()).isEqualTo("k7");
    assertThat(detection.filesOf(N3).findings()).as("its files are intact").isEmpty();
    assertThat(after(changed, new Fact.NodeStarting(N3)).isDamaged(N3)).isFalse();
  }

  @Test
  void reportsCorruptValueWithNodeAndKey() {
    Facts all = Facts.healthy(3);
    all.add(changedValue());

    assertThat(all.state().events())
        .extracting(each -> Messages.strict(Language.ENGLISH).format(each.title()))
        .anyMatch(title -> title.startsWith("In n3’s memory, the value of k7 "));
  }

  private static Fact.DamageFound changedValue() {
    Finding finding =
        new Finding(
            FilePart.STATE, FindingKind.CHANGED_VALUE, "k7", null, 0, 0, "0a0b0c0d", "0a0b0c0e", 0);
    return new Fact.DamageFound(N3, ScanOccasion.READ, List.of(finding), 1);
  }

  @Test
  void keepsJournalRecordsPerNode() {
    DetectionState detection =
        after(
            new Fact.JournalRecords(N2, List.of(DamageRun.record())),
            new Fact.JournalRecords(N1, List.of()));

    assertThat(detection.records()).containsOnlyKeys(N1, N2);
    assertThat(detection.records().get(N2).records()).containsExactly(DamageRun.record());
  }

  @Test
  void marksBackupCorruptAfterFailedCheck() {
    BackupInfo backup = new BackupInfo("b1", 600, 214, 18_912, "2026-07-01T10:00:00Z");
    DetectionState detection =
        after(
            new Fact.BackupWritten(backup, 31_000),
            new Fact.BackupChecked("b1", "state.bin: SHA-256 differs"));

    assertThat(detection.backups()).hasSize(1);
    assertThat(detection.backups().getFirst().damage()).contains("SHA-256");
  }

  @Test
  void marksOnlyBackupThatRestoreWrote() {
    BackupInfo asked = new BackupInfo("b1", 600, 214, 18_912, "2026-07-01T10:00:00Z");
    BackupInfo saved = new BackupInfo("b2", 900, 214, 18_912, "2026-07-01T10:01:00Z");

    Facts facts =
        Facts.healthy(3)
            .requested("c1", new OperatorCommand.BackUp())
            .add(new Fact.BackupWritten(asked, 1), "c1")
            .requested("c2", new OperatorCommand.RestoreBackup("b1", true))
            .add(new Fact.BackupWritten(saved, 1), "c2")
            .add(new Fact.BackupChecked("b2", null));

    assertThat(facts.state().detection().backups())
        .extracting(DetectionState.BackupState::beforeRestore)
        .containsExactly(false, true);
  }

  @Test
  void listAddsAndRemovesBackupsAndKeepsKnownDamage() {
    BackupInfo earlier = new BackupInfo("earlier", 900, 2, 90, "2026-07-01T10:00:00Z");
    BackupInfo pruned = new BackupInfo("pruned", 5, 2, 90, earlier.createdAt());
    BackupInfo last = new BackupInfo("last", 8, 2, 90, earlier.createdAt());

    DetectionState detection =
        after(
            new Fact.BackupWritten(pruned, 1),
            new Fact.BackupWritten(last, 1),
            new Fact.BackupChecked("last", "cut off"),
            new Fact.BackupsListed(List.of(earlier, last), List.of(), Map.of()));

    assertThat(detection.backups())
        .map(DetectionState.BackupState::backup)
        .containsExactly(earlier, last);
    assertThat(detection.backups().getLast().damage()).isEqualTo("cut off");
  }

  @Test
  void keepsOnlyLatestSuspicions() {
    LinkSuspicion early = new LinkSuspicion(N1, N2, 80, 0.4);
    LinkSuspicion late = new LinkSuspicion(N1, N2, 900, 6.1);

    assertThat(
            after(new Fact.Suspicions(List.of(early)), new Fact.Suspicions(List.of(late)))
                .suspicions())
        .containsExactly(late);
  }
}
