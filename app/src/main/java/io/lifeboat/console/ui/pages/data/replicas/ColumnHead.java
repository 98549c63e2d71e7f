package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeScans;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The top of a replica's column.
 *
 * @param note what stands in the place of missing digits
 */
record ColumnHead(
    NodeId node,
    boolean leads,
    ReplicaChecksum checksum,
    Text verdict,
    Text note,
    Text files,
    boolean hasBadFiles) {
  private static final int STORED_DIGITS = 8;

  /** A node that is removed only for its repair keeps its column. */
  static List<ColumnHead> all(ConsoleState state) {
    return state.remainingNodes().stream().map(node -> of(state, node)).toList();
  }

  private static ColumnHead of(ConsoleState state, ObservedNode node) {
    NodeId id = node.node();
    ReplicaChecksum checksum = ReplicaChecksum.of(state, node);
    Text note =
        switch (checksum.standing()) {
          case BEHIND ->
              Text.of(ReplicasMsg.NOT_REACHED, Text.of(ReplicasMsg.INDEX, node.digestIndex()));
          case CHANGED -> Text.of(ReplicasMsg.OUT_OF_DATE);
          default -> Text.of(ReplicasMsg.NO_CHECKSUM);
        };
    Optional<Text> damage = describeDamage(state, id);
    return new ColumnHead(
        id,
        id.equals(state.service().leader()),
        checksum,
        state.isUnderRepair(id) ? Text.of(ReplicasMsg.REPAIRING) : checksum.verdict(),
        note,
        damage.orElseGet(() -> describeScan(state, node)),
        damage.isPresent());
  }

  private static Optional<Text> describeDamage(ConsoleState state, NodeId node) {
    NodeScans files = state.detection().filesOf(node);
    if (files.isDiskEmpty()) {
      return Optional.of(Text.of(ReplicasMsg.FILES_MISSING));
    }
    if (files.isDamaged()) {
      return Optional.of(
          files.findings().stream()
              .findFirst()
              .map(ColumnHead::describe)
              .orElseGet(() -> Text.of(ReplicasMsg.FILE_DAMAGED)));
    }
    return state.ledger().hasDamaged(node, FaultKind.FILES)
            && state.run().engine().has(EngineKind.Trait.READABLE_FILES)
        ? Optional.of(Text.of(ReplicasMsg.FILES_UNNOTICED))
        : Optional.empty();
  }

  private static Text describe(Finding finding) {
    String stored = finding.stored();
    String computed = finding.computed();
    if (finding.kind() == FindingKind.CORRUPT_RECORD && computed == null) {
      return Text.of(ReplicasMsg.FILES_BAD_LENGTH);
    }
    return stored == null || computed == null || !RecoveryFormatter.hasChecksums(finding)
        ? Text.of(ReplicasMsg.FILES_DAMAGED, finding.file())
        : Text.of(ReplicasMsg.FILES_CHECKSUMS, abbreviate(stored), abbreviate(computed));
  }

  /** A whole file has a long hash. */
  private static String abbreviate(String checksum) {
    return checksum.matches("\\p{XDigit}{32,}") ? checksum.substring(0, STORED_DIGITS) : checksum;
  }

  private static Text describeScan(ConsoleState state, ObservedNode node) {
    NodeScans files = state.detection().filesOf(node.node());
    Fact.NodeScrubbed scan = files.scan();
    if (!state.run().engine().has(EngineKind.Trait.READABLE_FILES)) {
      return Text.of(ReplicasMsg.FILES_UNOBSERVED);
    }
    if (scan == null) {
      return Text.of(
          node.canParticipate() ? ReplicasMsg.FILES_NOT_SCANNED : ReplicasMsg.FILES_NOT_WATCHED);
    }
    long seconds = TimeUnit.MICROSECONDS.toSeconds(state.nowMicros() - files.scannedMicros());
    return Text.of(ReplicasMsg.FILES_INTACT, seconds);
  }
}
