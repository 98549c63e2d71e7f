package io.lifeboat.console.ui.side.node;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentRows;
import io.lifeboat.console.application.state.NodeHealth;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The contents of the node panel: the node's view, the actual state, its log and its replica.
 *
 * @param disagreement how the node's view differs from the actual state, or null
 */
record NodePanelModel(
    NodeId node,
    Mark mark,
    Text role,
    List<Row> checks,
    List<Comparison> comparisons,
    @Nullable Text disagreement,
    List<Row> indexes,
    List<Row> rows,
    @Nullable Text statusReason) {

  static final String SUSPICION = "suspicion";
  private static final String OLD_FIGURES = "figures";

  /** One value as the node sees it and as the cluster does. */
  record Comparison(Text label, Text belief, Text truth, boolean disagrees) {}

  /** A label and a value. */
  record Row(String id, Text label, Text value, boolean abnormal) {}

  static Optional<NodePanelModel> of(ConsoleState state, @Nullable NodeId selected) {
    return selected == null ? Optional.empty() : state.node(selected).map(node -> of(state, node));
  }

  private static NodePanelModel of(ConsoleState state, ObservedNode node) {
    List<Comparison> comparisons = comparisons(state, node);
    return new NodePanelModel(
        node.node(),
        Mark.of(node, state.nodes().size()),
        NodeFormatter.role(node),
        checks(NodeHealth.of(state, node)),
        comparisons,
        disagreement(state, node, comparisons),
        indexes(state, node),
        rows(state, node),
        node.statusReason() == null
            ? null
            : Text.of(UiMsg.STATUS_REASON, Phrases.toText(node.statusReason())));
  }

  NodePanelModel withoutDetails() {
    List<Row> plain =
        rows.stream().filter(row -> !Set.of(SUSPICION, OLD_FIGURES).contains(row.id())).toList();
    return new NodePanelModel(
        node, mark, role, checks, comparisons, disagreement, List.of(), plain, statusReason);
  }

  private static List<Row> checks(NodeHealth health) {
    return health.checks().stream()
        .map(check ->
            new Row(
                check.id(),
                check.name(),
                check.answer().label(),
                check.answer() == NodeHealth.Answer.NO))
        .toList();
  }

  private static boolean hasLocalView(ObservedNode node) {
    return node.status() == NodeStatus.RUNNING || node.status() == NodeStatus.FROZEN;
  }

  private static List<Comparison> comparisons(ConsoleState state, ObservedNode node) {
    NodeId truth = state.service().leader();
    NodeId belief = node.leaderBelief();
    Text truthText =
        truth != null
            ? Text.of(UiMsg.PLAIN, truth)
            : Text.of(state.service().term() == 0 ? UiMsg.NOT_KNOWN : UiMsg.LEADER_NOBODY);
    Text beliefText =
        !hasLocalView(node)
            ? Text.of(UiMsg.BELIEF_NONE)
            : belief == null
                ? Text.of(UiMsg.LEADER_KNOWS_NONE)
                : belief.equals(node.node())
                    ? Text.of(UiMsg.LEADER_ITSELF, belief)
                    : Text.of(UiMsg.PLAIN, belief);
    boolean leaderDiffers =
        hasLocalView(node) && (belief == null ? truth != null : !belief.equals(truth));
    long term = state.service().term();
    boolean termDiffers = hasLocalView(node) && node.term() != term;
    return List.of(
        new Comparison(Text.of(UiMsg.FACE_LEADER), beliefText, truthText, leaderDiffers),
        new Comparison(
            Text.of(UiMsg.FACE_TERM),
            hasLocalView(node) ? number(node.term()) : Text.of(UiMsg.BELIEF_NONE),
            term == 0 ? Text.of(UiMsg.NOT_KNOWN) : number(term),
            termDiffers));
  }

  private static @Nullable Text disagreement(
      ConsoleState state, ObservedNode node, List<Comparison> comparisons) {
    if (comparisons.stream().noneMatch(Comparison::disagrees)) {
      return null;
    }
    NodeId truth = state.service().leader();
    if (node.staleLeader()) {
      return Text.of(UiMsg.DISAGREE_STALE, node.node(), node.term(), state.service().term());
    }
    if (node.leaderBelief() == null && truth != null) {
      return Text.of(UiMsg.DISAGREE_KNOWS_NONE, node.node(), truth);
    }
    if (truth == null && node.leaderBelief() != null) {
      return Text.of(UiMsg.DISAGREE_NO_LEADER, node.node());
    }
    if (truth != null && comparisons.getFirst().disagrees()) {
      return Text.of(
          UiMsg.DISAGREE_LEADER,
          node.node(),
          node.leaderBelief() == null ? "?" : node.leaderBelief(),
          truth);
    }
    return node.term() > state.service().term()
        ? Text.of(UiMsg.DISAGREE_TERM_AHEAD, node.node(), node.term(), state.service().term())
        : Text.of(UiMsg.DISAGREE_TERM_BEHIND, node.node(), node.term(), state.service().term());
  }

  private static List<Row> indexes(ConsoleState state, ObservedNode node) {
    // The report of a checksum may be newer than that of the indices, and proves them.
    long proved =
        node.digest() == null || state.run().engine().has(EngineKind.Trait.REVISIONS)
            ? 0
            : node.digestIndex();
    boolean known = hasIndexes(node);
    return List.of(
        row("commit", UiMsg.FACE_COMMIT, index(known, Math.max(proved, node.commitIndex()))),
        row(
            "applied",
            UiMsg.FACE_APPLIED,
            index(known, Math.max(proved, node.indexes().applied()))),
        row("last", UiMsg.FACE_LAST, index(known, Math.max(proved, node.lastLogIndex()))));
  }

  private static boolean hasIndexes(ObservedNode node) {
    return hasLocalView(node) || (node.lastLogIndex() > 0 && node.status() != NodeStatus.STARTING);
  }

  private static List<Row> rows(ConsoleState state, ObservedNode node) {
    List<Row> rows = new ArrayList<>();
    if (hasIndexes(node) && (node.status() != NodeStatus.RUNNING || node.contact().silent())) {
      rows.add(row(OLD_FIGURES, UiMsg.FACE_FIGURES, Text.of(UiMsg.FACE_FIGURES_OLD)));
    }
    DeploymentRows.process(state, node.node())
        .forEach((name, value) -> rows.add(row(name.key(), name, value)));
    rows.add(checksum(state, node));
    Text cut = describeCutLinks(state, node.node());
    rows.add(suspicion(state, node));
    rows.add(new Row("links", Text.of(UiMsg.FACE_LINKS), cut, !hasNoCutLinks(cut)));
    return List.copyOf(rows);
  }

  /** The highest suspicion of this node that any other node reports. */
  private static Row suspicion(ConsoleState state, ObservedNode node) {
    Text value =
        state.detection().suspicions().stream()
            .filter(link -> link.of().equals(node.node()))
            // A node that is cut off suspects every other node.
            .filter(link -> state.node(link.by()).filter(ObservedNode::cutOff).isEmpty())
            .max(Comparator.comparingDouble(LinkSuspicion::phi))
            .map(link -> suspicion(link, state.heartbeatMs()))
            .orElseGet(() -> Text.of(UiMsg.NOT_KNOWN));
    return new Row(SUSPICION, Text.of(DetectionPanelMsg.FACE_SUSPICION), value, false);
  }

  /** Silence of up to two heartbeats is normal, and showing it would only flicker. */
  private static Text suspicion(LinkSuspicion link, int heartbeatMs) {
    double phi = Math.round(link.phi() * 10) / 10.0;
    return link.silentMs() <= 2L * heartbeatMs
        ? Text.of(DetectionPanelMsg.FACE_SUSPICION_HEARD, phi, link.by())
        : Text.of(
            DetectionPanelMsg.FACE_SUSPICION_VALUE,
            phi,
            link.by(),
            DurationFormatter.ofMillis(link.silentMs()));
  }

  private static Row row(String id, MessageKey label, Text value) {
    return new Row(id, Text.of(label), value, false);
  }

  private static Row checksum(ConsoleState state, ObservedNode node) {
    ReplicaChecksum checksum = ReplicaChecksum.of(state, node);
    String digits = checksum.digits();
    Text value =
        digits == null
            ? checksum.verdict()
            : Text.of(ReplicasMsg.AT_INDEX, digits, checksum.verdict(), node.digestIndex());
    return new Row("digest", Text.of(ReplicasMsg.CHECKSUM), value, checksum.standing().isTrouble());
  }

  private static boolean hasNoCutLinks(Text cut) {
    return cut.key() == UiMsg.LINKS_NONE_CUT || cut.key() == UiMsg.NOT_KNOWN;
  }

  private static Text describeCutLinks(ConsoleState state, NodeId node) {
    TreeSet<NodeId> to = new TreeSet<>();
    TreeSet<NodeId> from = new TreeSet<>();
    for (Link link : state.cutLinks()) {
      if (link.from().equals(node)) {
        to.add(link.to());
      }
      if (link.to().equals(node)) {
        from.add(link.from());
      }
    }
    if (to.isEmpty() && from.isEmpty()) {
      return Text.of(state.ledger().hidden() ? UiMsg.NOT_KNOWN : UiMsg.LINKS_NONE_CUT);
    }
    if (to.equals(from)) {
      return Text.of(UiMsg.LINKS_CUT_BOTH, joinNames(to));
    }
    return from.isEmpty()
        ? Text.of(UiMsg.LINKS_CUT_TO, joinNames(to))
        : to.isEmpty()
            ? Text.of(UiMsg.LINKS_CUT_FROM, joinNames(from))
            : Text.of(UiMsg.LINKS_CUT_MIXED, joinNames(to), joinNames(from));
  }

  private static Object joinNames(TreeSet<NodeId> nodes) {
    return Wording.inRow(nodes, FactsMsg.LIST_MORE);
  }

  private static Text index(boolean known, long value) {
    return known ? number(value) : Text.of(UiMsg.NOT_KNOWN);
  }

  private static Text number(long value) {
    return Text.of(UiMsg.PLAIN, value);
  }
}
