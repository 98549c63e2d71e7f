package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeScans;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the scans say about the files of one node. */
record FilesModel(ObservedNode node, NodeScans files) {

  /** The condition of a file, or of all files of a node. */
  enum Condition {
    INTACT(DetectionPanelMsg.FILES_INTACT),
    DAMAGED(DetectionPanelMsg.FILES_DAMAGED),
    MISSING(DetectionPanelMsg.FILES_MISSING),
    NONE_YET(DetectionPanelMsg.FILES_NONE_YET),
    NOT_KNOWN(DetectionPanelMsg.FILES_NOT_KNOWN);

    final DetectionPanelMsg word;

    Condition(DetectionPanelMsg word) {
      this.word = word;
    }

    boolean isTrouble() {
      return this == DAMAGED || this == MISSING;
    }
  }

  static List<FilesModel> of(ConsoleState state) {
    return state.nodes().stream()
        .filter(node -> node.status() != NodeStatus.REMOVED)
        .map(node -> new FilesModel(node, state.detection().filesOf(node.node())))
        .toList();
  }

  /** A Paxos node keeps its snapshot and its promise in its journal. */
  static List<FilePart> parts(ConsoleState state) {
    if (!state.run().engine().has(EngineKind.Trait.READABLE_FILES)) {
      return List.of();
    }
    return state.run().algorithm() == Algorithm.PAXOS
        ? List.of(FilePart.JOURNAL, FilePart.SEALS)
        : Stream.of(FilePart.values()).filter(part -> part != FilePart.STATE).toList();
  }

  Condition condition() {
    return conditionIf(files.isDamaged() || node.status() == NodeStatus.QUARANTINED);
  }

  Condition condition(FilePart part) {
    Condition condition = conditionIf(damage().anyMatch(found -> found.part() == part));
    Fact.NodeScrubbed scan = files.scan();
    boolean isAbsent = part == FilePart.SNAPSHOT && scan != null && scan.snapshotIndex() == 0;
    return condition == Condition.INTACT && isAbsent ? Condition.NONE_YET : condition;
  }

  private Condition conditionIf(boolean damaged) {
    if (files.isDiskEmpty()) {
      return Condition.MISSING;
    }
    if (damaged) {
      return Condition.DAMAGED;
    }
    return files.scan() == null ? Condition.NOT_KNOWN : Condition.INTACT;
  }

  /** The first damage that has a stored and a computed checksum. */
  Optional<Finding> mismatch() {
    return damage()
        .filter(found -> !files.isDiskEmpty() && RecoveryFormatter.hasChecksums(found))
        .findFirst();
  }

  private Stream<Finding> damage() {
    return files.findings().stream()
        .filter(found -> found.kind().weight() == FindingKind.Weight.DAMAGE);
  }

  /** What is being done with the files, or when they were scanned. */
  Text activity(ConsoleState state) {

    Fact.ScrubProgress scan = files.progress();
    Long found = files.verdict().foundMicros();
    if (state.isUnderRepair(node.node())) {
      return Text.of(DetectionPanelMsg.VERDICT_REPAIRING);
    }
    if (scan != null && scan.bytesTotal() > 0) {
      return Text.of(DetectionPanelMsg.SCANNING, (double) scan.bytesDone() / scan.bytesTotal());
    }
    if (node.status() == NodeStatus.QUARANTINED) {
      return NodeFormatter.role(node);
    }
    if (files.isDiskEmpty()) {
      return Text.of(DetectionPanelMsg.FILES_DISK_EMPTY);
    }
    if (files.scan() == null && found == null) {
      return Text.of(DetectionPanelMsg.FILES_NOT_SCANNED);
    }
    long at = Math.max(files.scannedMicros(), found == null ? 0 : found);
    return Text.of(DetectionPanelMsg.FILES_SCANNED, AgeFormatter.format(at, state.nowMicros()));
  }

  /** The sentence about the files of all nodes. */
  static Text summary(ConsoleState state) {
    List<Text> trouble = new ArrayList<>();
    List<NodeId> damaged = nodes(state, Condition.DAMAGED);
    List<NodeId> missing = nodes(state, Condition.MISSING);
    if (!damaged.isEmpty()) {
      trouble.add(Text.of(DetectionPanelMsg.SUMMARY_DAMAGED, damaged));
    }
    if (!missing.isEmpty()) {
      trouble.add(Text.of(DetectionPanelMsg.SUMMARY_MISSING, missing));
    }
    Stream.concat(damaged.stream(), missing.stream())
        .flatMap(node -> Stream.ofNullable(state.detection().waits().get(node)))
        .forEach(wait -> trouble.add(RecoveryFormatter.of(wait)));
    return trouble.stream().reduce(Wording::joinSentences).orElseGet(() -> withoutDamage(state));
  }

  private static Text withoutDamage(ConsoleState state) {
    if (nodes(state, Condition.INTACT).isEmpty()) {
      return Unavailable.reason(new ScrubNode(NodeId.of(1)), state)
          .orElse(Text.of(DetectionPanelMsg.SUMMARY_NOT_KNOWN));
    }
    List<NodeId> open = nodes(state, Condition.NOT_KNOWN);
    return open.isEmpty()
        ? Text.of(DetectionPanelMsg.SUMMARY_SOUND)
        : Text.of(DetectionPanelMsg.SUMMARY_PARTLY, open);
  }

  private static List<NodeId> nodes(ConsoleState state, Condition wanted) {
    return of(state).stream()
        .filter(each -> each.condition() == wanted)
        .map(each -> each.node.node())
        .toList();
  }
}
