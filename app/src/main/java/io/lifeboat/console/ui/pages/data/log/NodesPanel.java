package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.quorum.MemberConfiguration;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ReplicationState;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.TextTable;
import io.lifeboat.console.ui.kit.control.VoteTally;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** A table of each node's state, and the cluster's membership. */
final class NodesPanel extends VBox {
  private static final String NOT_KNOWN = "?";

  private final I18n i18n;
  private final TextTable table;
  private final Label configuration = Labels.wrapping();
  private final Label replication = Labels.wrapping("muted");

  NodesPanel(I18n i18n) {
    this.i18n = i18n;
    setId("log-nodes");
    getStyleClass().add("log-section");
    table =
        new TextTable(
            "log-node",
            i18n,
            LogMsg.COLUMN_NODE,
            LogMsg.COLUMN_TERM,
            LogMsg.COLUMN_VOTE,
            LogMsg.COLUMN_LEADER,
            LogMsg.COLUMN_COMMIT,
            LogMsg.COLUMN_APPLIED,
            LogMsg.COLUMN_LAST,
            LogMsg.COLUMN_MATCH,
            LogMsg.COLUMN_NEXT);
    configuration.setId("log-configuration");
    getChildren().addAll(table, replication, configuration);
  }

  void show(ConsoleState state) {
    NodeId leader = state.service().leader();
    ReplicationState ofLeader = leader == null ? null : state.logs().replicationBy(leader);
    table.show(state.nodes().stream().map(node -> values(node, state, ofLeader)).toList());
    replication.setText(
        ofLeader == null
            ? i18n.text(LogMsg.REPLICATION_NONE)
            : i18n.text(LogMsg.REPLICATION_BY, ofLeader.leader(), ofLeader.term()));
    configuration.setText(describeConfiguration(state.members()));
  }

  private List<String> values(
      ObservedNode node, ConsoleState state, @Nullable ReplicationState ofLeader) {
    NodeLog log = state.logOf(node.node());
    ReplicationProgress progress = ofLeader == null ? null : ofLeader.of(node.node()).orElse(null);
    NodeId belief = node.leaderBelief();
    // A node's zeros mean nothing until it first joins.
    boolean silent = !node.canParticipate() && node.term() == 0 && log.lastIndex() == 0;
    return List.of(
        i18n.nameOf(node.node()) + " " + i18n.text(NodeFormatter.role(node)),
        silent ? NOT_KNOWN : formatNumber(node.term()),
        VoteTally.voteOf(state.elections(), node.node(), node.term())
            .map(i18n::nameOf)
            .orElse(NOT_KNOWN),
        node.canParticipate() && belief != null ? i18n.nameOf(belief) : "–",
        silent ? NOT_KNOWN : formatNumber(log.commitIndex()),
        silent ? NOT_KNOWN : formatNumber(log.appliedIndex()),
        silent ? NOT_KNOWN : formatNumber(log.lastIndex()),
        progress == null ? "–" : formatNumber(progress.matchIndex()),
        progress == null ? "–" : formatNumber(progress.nextIndex()));
  }

  private String formatNumber(long value) {
    return i18n.number((double) value, 0);
  }

  private String describeConfiguration(Membership members) {
    MemberConfiguration current = members.current();
    if (current.members().isEmpty()) {
      return i18n.text(LogMsg.CONFIGURATION_NONE);
    }
    NodeId from = members.currentFrom();
    Text where =
        from == null || current.index() == 0
            ? Text.of(LogMsg.CONFIGURATION_FIRST)
            : Text.of(LogMsg.CONFIGURATION_AT, current.index(), from);
    Text voters = Text.of(LogMsg.CONFIGURATION_VOTERS, NodeSet.copyOf(members.voters()));
    List<String> words = new ArrayList<>(List.of(i18n.text(where), i18n.text(voters)));
    if (!members.learners().isEmpty()) {
      words.add(i18n.text(LogMsg.CONFIGURATION_LEARNERS, NodeSet.copyOf(members.learners())));
    }
    if (members.isChanging()) {
      words.add(i18n.text(LogMsg.CONFIGURATION_CHANGING));
    }
    return String.join(" · ", words);
  }
}
