package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentRows;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.control.Mark.Badge;
import io.lifeboat.console.ui.kit.control.VoteTally;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node on the ring.
 *
 * @param note what is wrong with it; null when nothing is
 * @param offersRepair whether the cluster has found it to be the damaged one
 * @param details its role, its levels and its digest, for the tooltip and for screen readers
 */
record NodeCardModel(
    NodeId node,
    Mark mark,
    @Nullable Text note,
    ReplicaChecksum checksum,
    boolean offersRepair,
    List<Text> details) {

  /** Nodes report at different moments, so a smaller lag than this says nothing. */
  private static final double LAG_SECONDS = 1.5;

  private static final int LEAST_LAG = 20;

  static NodeCardModel of(ConsoleState state, ObservedNode node, PartitionSides sides) {
    int members = state.members().voters().size();
    long behind = entriesBehind(state, node);
    ReplicaChecksum checksum = ReplicaChecksum.of(state, node);
    boolean isDisputed = checksum.standing() == ReplicaChecksum.Standing.DISPUTED;
    Badge badge = badge(state, node, checksum.standing(), behind);
    Mark mark = Mark.of(node, members == 0 ? state.nodes().size() : members).with(badge);
    List<Text> notes = new ArrayList<>();
    if (isUnusual(node)) {
      notes.add(
          node.canParticipate() && !node.staleLeader() && node.role() != Role.LEADER
              ? NodeFormatter.role(node.role())
              : NodeFormatter.role(node));
    }
    switch (badge) {
      case NONE -> {}
      case BEHIND -> notes.add(Text.of(PictureMsg.BEHIND, behind));
      case NO_ANSWER -> notes.add(Text.of(PictureMsg.NO_ANSWER));
      case UNNOTICED -> notes.add(Text.of(PictureMsg.DAMAGED_UNNOTICED));
      case DIFFERS -> notes.add(isDisputed ? Text.of(PictureMsg.DIFFERS) : difference(state, node));
      case DAMAGED -> notes.add(Text.of(PictureMsg.DAMAGED));
    }
    notes.addAll(notesOfSteps(state, node));
    // The box of a site says what has happened to all its nodes.
    if (state
        .system()
        .siteOf(node.node())
        .filter(site -> !site.isUp() && site.status() != Site.Status.CUT)
        .isPresent()) {
      notes.clear();
    }
    return new NodeCardModel(
        node.node(),
        sides.isCutOffFromQuorum(node.node()) ? mark.withoutQuorum() : mark,
        notes.stream().reduce((a, b) -> Text.of(PictureMsg.AND, a, b)).orElse(null),
        checksum,
        (badge == Badge.DAMAGED || (badge == Badge.DIFFERS && !isDisputed))
            && !state.isUnderRepair(node.node()),
        details(state, node, checksum));
  }

  /** Whom it has voted for in a paused election, and whether it has the followed write. */
  private static List<Text> notesOfSteps(ConsoleState state, ObservedNode node) {
    List<Text> notes = new ArrayList<>();
    if (!state.clock().isPaused()) {
      return notes;
    }
    if (!state.service().leaderReady() && node.canParticipate()) {
      VoteTally.voteOf(state.elections(), node.node(), node.term())
          .filter(candidate -> !candidate.equals(node.node()))
          .filter(_ -> node.term() > state.elections().timers().wonTerm())
          .ifPresent(candidate -> notes.add(Text.of(ClockMsg.VOTED_FOR, candidate)));
    }
    state
        .clock()
        .writeAt(state.nowMicros())
        .filter(write -> write.holders().contains(node.node()))
        .ifPresent(_ -> notes.add(Text.of(ClockMsg.HAS_WRITE)));
    return notes;
  }

  private static Text difference(ConsoleState state, ObservedNode node) {
    return state
        .detection()
        .replicas()
        .findWrongValue(node.node(), state.service().quorum())
        .map(wrong ->
            Text.of(
                PictureMsg.WRONG_VALUE,
                shorten(wrong.key()),
                shorten(wrong.value()),
                shorten(wrong.right())))
        .orElse(Text.of(PictureMsg.DIFFERS));
  }

  /** Users choose keys and values, which may be long or have line breaks. */
  private static String shorten(String text) {
    return KeySample.shorten(text).replaceAll("\\p{Cntrl}", "·");
  }

  /** Whether it is anything but a follower or a ready leader. */
  private static boolean isUnusual(ObservedNode node) {
    return node.status() != NodeStatus.RUNNING
        || node.staleLeader()
        || (node.role() == Role.LEADER ? !node.ready() : node.role() != Role.FOLLOWER);
  }

  private static Badge badge(
      ConsoleState state, ObservedNode node, ReplicaChecksum.Standing standing, long behind) {
    NodeId id = node.node();
    if (node.status() == NodeStatus.REMOVED) {
      return Badge.NONE;
    }
    if (state.detection().filesOf(id).isDamaged()) {
      return Badge.DAMAGED;
    }
    if (state.detection().isDamaged(id)
        || standing == ReplicaChecksum.Standing.DIFFERS
        || standing == ReplicaChecksum.Standing.DISPUTED) {
      return Badge.DIFFERS;
    }
    if (state.ledger().damage().stream().anyMatch(damage -> damage.node().equals(id))) {
      return Badge.UNNOTICED;
    }
    if (node.unreachable() && node.canParticipate()) {
      return Badge.NO_ANSWER;
    }
    return behind > 0 ? Badge.BEHIND : Badge.NONE;
  }

  /** How many committed entries a running node lacks; 0 when that is within the usual. */
  private static long entriesBehind(ConsoleState state, ObservedNode node) {
    // A step can stop just before a follower learns that its entries are committed.
    long reached = state.clock().isPaused() ? node.lastLogIndex() : node.commitIndex();
    long lag = state.highestCommitIndex() - reached;
    double usual = Math.max(LEAST_LAG, state.client().acknowledgedPerSecond() * LAG_SECONDS);
    return node.status() == NodeStatus.RUNNING && lag > usual ? lag : 0;
  }

  private static List<Text> details(
      ConsoleState state, ObservedNode node, ReplicaChecksum checksum) {
    boolean silent = node.status() == NodeStatus.NEW || node.status() == NodeStatus.STARTING;
    return List.of(
        Text.of(
            UiMsg.CARD_TITLE, DeploymentRows.name(state, node.node()), NodeFormatter.role(node)),
        silent
            ? Text.of(UiMsg.CARD_NOTHING_KNOWN)
            : Text.of(UiMsg.CARD_LEVELS, node.term(), node.commitIndex()),
        checksum.brief());
  }
}
