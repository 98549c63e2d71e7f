package io.lifeboat.console.ui.data;

import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand.RepairRecords;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionView;
import io.lifeboat.console.application.state.DetectionView.Integrity;
import io.lifeboat.console.application.state.DetectionView.RepairView;
import io.lifeboat.console.application.state.DetectionView.StateVerdict;
import io.lifeboat.console.application.state.FilesView;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.i18n.DetectionPanelMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The content of the matrix, with a row for each member and the status of each of its parts.
 *
 * @param summary a one-sentence summary
 * @param switches the detection and recovery switches that are on
 */
record DetectionModel(List<Row> rows, Text summary, boolean trouble, Set<SwitchName> switches) {

  /**
   * One part of a node.
   *
   * @param detail the last index that was read, or null when that is not known
   * @param age the time since the scan, or null if there was none
   */
  record Cell(Integrity soundness, @Nullable Long detail, @Nullable Text age) {}

  /**
   * One node.
   *
   * @param progress the scan's progress, from 0 to 1, or null if no scan is running
   * @param suspicion the highest suspicion that another node reports, or null if unknown
   */
  record Row(
      NodeId node,
      Map<FilePart, Cell> cells,
      Text verdict,
      boolean damaged,
      @Nullable Double progress,
      @Nullable LinkSuspicion suspicion) {}

  static DetectionModel of(ConsoleState state) {
    List<Row> rows =
        state.nodes().stream()
            .filter(node -> node.status() != NodeStatus.REMOVED)
            .map(node -> row(state, node))
            .toList();
    Set<SwitchName> on = new TreeSet<>(state.switchesOn());
    on.retainAll(SwitchList.NAMES);
    DetectionView view = state.detection();
    boolean trouble = view.difference() != null || rows.stream().anyMatch(Row::damaged);
    Text summary = summary(rows, view);
    for (Row row : rows) {
      Fact.RepairWaiting wait = view.waits().get(row.node());
      if (wait != null && row.damaged()) {
        summary = Wording.joinSentences(summary, RecoveryFormatter.of(wait));
      }
    }
    return new DetectionModel(rows, summary, trouble, Set.copyOf(on));
  }

  /** Whether single records can be read and repaired. */
  static boolean hasRecordAccess(ConsoleState state) {
    return NotOffered.by(state.run().engine(), new RepairRecords(NodeId.of(1))).isEmpty();
  }

  /** A Paxos node keeps its snapshot and its promise in its journal, and has no configuration. */
  static List<FilePart> parts(ConsoleState state) {
    return state.run().algorithm() == Algorithm.PAXOS
        ? List.of(FilePart.JOURNAL, FilePart.STATE, FilePart.SEALS)
        : List.of(FilePart.values());
  }

  /** A damaged node, if this one is not damaged itself. */
  Optional<NodeId> findOtherDamagedNode(NodeId node) {
    List<NodeId> damaged = nodes(rows.stream().filter(Row::damaged).toList());
    return damaged.contains(node) ? Optional.empty() : damaged.stream().findFirst();
  }

  // Rows

  private static Row row(ConsoleState state, NodeView node) {
    DetectionView view = state.detection();
    NodeId id = node.node();
    FilesView files = view.filesOf(id);
    Map<FilePart, Cell> cells = new EnumMap<>(FilePart.class);
    for (FilePart part : parts(state)) {
      cells.put(part, cell(view, id, part, state.nowMicros()));
    }
    Fact.ScrubProgress scan = files.progress();
    boolean damaged = view.isDamaged(id);
    return new Row(
        id,
        Map.copyOf(cells),
        verdict(view, node),
        damaged || node.status() == NodeStatus.QUARANTINED,
        scan == null || scan.bytesTotal() == 0
            ? null
            : (double) scan.bytesDone() / scan.bytesTotal(),
        highestSuspicion(view, id).orElse(null));
  }

  private static Cell cell(DetectionView view, NodeId node, FilePart part, long now) {
    Integrity soundness = view.integrity(node, part);
    if (part == FilePart.STATE) {
      StateVerdict state = view.stateOf(node);
      if (state.index() == 0 && state.changedKey() != null) {
        return new Cell(soundness, null, AgeFormatter.format(state.atMicros(), now));
      }
      return state.index() == 0
          ? new Cell(soundness, null, null)
          : new Cell(soundness, state.index(), AgeFormatter.formatShort(state.atMicros(), now));
    }
    FilesView files = view.filesOf(node);
    Fact.NodeScrubbed scan = files.scan();
    if (scan == null) {
      Long found = files.foundMicros();
      return new Cell(soundness, null, found == null ? null : AgeFormatter.format(found, now));
    }
    Long detail =
        switch (part) {
          case JOURNAL -> indexOrNull(scan.lastIndex());
          case SNAPSHOT -> indexOrNull(scan.snapshotIndex());
          case VOTE, CONFIGURATION, STATE, SEALS -> null;
        };
    long at = files.scannedMicros();
    return new Cell(
        soundness,
        detail,
        detail == null ? AgeFormatter.format(at, now) : AgeFormatter.formatShort(at, now));
  }

  private static @Nullable Long indexOrNull(long index) {
    return index == 0 ? null : index;
  }

  /** The highest suspicion of this node that any other node reports. */
  static Optional<LinkSuspicion> highestSuspicion(DetectionView view, NodeId node) {
    return view.suspicions().stream()
        .filter(link -> link.of().equals(node))
        .max(Comparator.comparingDouble(LinkSuspicion::phi));
  }

  private static Text verdict(DetectionView view, NodeView node) {
    NodeId id = node.node();
    FilesView files = view.filesOf(id);
    RepairView repair = view.repairs().get(id);
    if (repair != null && repair.last().phase() == RepairPhase.STARTED) {
      return Text.of(DetectionPanelMsg.VERDICT_REPAIRING);
    }
    Finding first =
        files.findings().stream()
            .filter(f -> f.kind() != FindingKind.TORN_TAIL)
            .findFirst()
            .orElse(null);
    if (node.status() == NodeStatus.QUARANTINED) {
      return first == null
          ? Text.of(DetectionPanelMsg.VERDICT_QUARANTINED)
          : Text.of(DetectionPanelMsg.VERDICT_QUARANTINED_FOR, RecoveryFormatter.of(first.part()));
    }
    if (first != null) {
      return Text.of(
          DetectionPanelMsg.VERDICT_DAMAGED, RecoveryFormatter.of(first.part()), files.total());
    }
    StateVerdict state = view.stateOf(id);
    String changedKey = state.changedKey();
    if (changedKey != null) {
      return Text.of(DetectionPanelMsg.VERDICT_CHANGED, changedKey);
    }
    if (state.soundness() == Integrity.DAMAGED) {
      return Text.of(DetectionPanelMsg.VERDICT_DIFFERS, state.index());
    }
    if (state.index() > 0 && state.soundness() == Integrity.NOT_KNOWN) {
      return Text.of(DetectionPanelMsg.VERDICT_CANNOT_TELL, state.index());
    }
    boolean scanned = files.scan() != null;
    boolean compared = state.soundness() == Integrity.SOUND;
    if (scanned && files.findings().stream().anyMatch(f -> f.kind() == FindingKind.TORN_TAIL)) {
      return Text.of(DetectionPanelMsg.VERDICT_TORN);
    }
    if (scanned && compared) {
      return Text.of(DetectionPanelMsg.VERDICT_SOUND);
    }
    return Text.of(
        scanned
            ? DetectionPanelMsg.VERDICT_FILES_SOUND
            : compared
                ? DetectionPanelMsg.VERDICT_STATE_SOUND
                : DetectionPanelMsg.VERDICT_NOT_KNOWN);
  }

  // Summary

  private static Text summary(List<Row> rows, DetectionView view) {
    Fact.ReplicasDiffer difference = view.difference();
    List<NodeId> damaged = nodes(rows.stream().filter(Row::damaged).toList());
    if (!damaged.isEmpty()) {
      return Text.of(
          DetectionPanelMsg.SUMMARY_DAMAGED,
          String.join(", ", damaged.stream().map(NodeId::toString).toList()),
          damaged.size(),
          rows.size() - damaged.size(),
          rows.size());
    }
    if (difference != null && difference.suspects().isEmpty()) {
      return Text.of(DetectionPanelMsg.SUMMARY_CANNOT_TELL, difference.index());
    }
    List<Row> open = new ArrayList<>(rows);
    open.removeIf(
        row -> row.cells().values().stream().noneMatch(c -> c.soundness() == Integrity.NOT_KNOWN));
    if (open.isEmpty()) {
      return Text.of(DetectionPanelMsg.SUMMARY_SOUND);
    }
    boolean nothing =
        rows.stream()
            .flatMap(row -> row.cells().values().stream())
            .allMatch(c -> c.soundness() == Integrity.NOT_KNOWN);
    return nothing
        ? Text.of(DetectionPanelMsg.SUMMARY_NOT_KNOWN)
        : Text.of(DetectionPanelMsg.SUMMARY_PARTLY, open.size(), rows.size());
  }

  private static List<NodeId> nodes(List<Row> rows) {
    return rows.stream().map(Row::node).toList();
  }
}
