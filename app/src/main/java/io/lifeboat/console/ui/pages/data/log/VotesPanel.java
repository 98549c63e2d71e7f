package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ElectionsState.SplitVote;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.TextTable;
import io.lifeboat.console.ui.kit.control.VoteTally;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The votes and pre-votes of the current or last election, newest first. */
final class VotesPanel extends VBox {
  private static final int ROUNDS = 6;

  private final I18n i18n;
  private final Label split = Labels.wrapping("log-split");
  private final Label none;
  private final TextTable rounds;

  VotesPanel(I18n i18n) {
    this.i18n = i18n;
    split.setId("log-split-vote");
    none = Labels.bound(i18n.bind(LogMsg.VOTES_NONE), "muted");
    none.setId("log-no-votes");
    rounds = new TextTable("log-round", i18n);
    getChildren().addAll(split, none, rounds);
  }

  void show(ConsoleState state) {
    rounds.show(
        VoteTally.latestRounds(state.elections(), ROUNDS).stream().map(this::cells).toList());
    Labels.setShown(none, !rounds.isVisible());
    SplitVote vote = state.elections().splitVote();
    Labels.setShown(split, vote != null);
    if (vote != null) {
      boolean over = state.service().leader() != null && state.service().term() > vote.term();
      Labels.setTroubled(split, !over);
      split.setText(
          i18n.text(
              over ? LogMsg.SPLIT_VOTE_OVER : LogMsg.SPLIT_VOTE,
              vote.term(),
              NodeSet.copyOf(vote.candidates())));
    }
  }

  private List<String> cells(VoteRound round) {
    return List.of(
        i18n.text(VoteTally.headline(round)),
        String.join("   ", VoteTally.answers(round).stream().map(i18n::text).toList()),
        i18n.text(VoteTally.outcome(round)));
  }
}
