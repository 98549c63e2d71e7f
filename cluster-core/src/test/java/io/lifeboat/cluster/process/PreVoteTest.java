package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.runtime.FactWatch;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("integration")
class PreVoteTest {
  @Test
  void followerThatCannotReachItsLeaderDeposesItOnlyWithoutPreVote() {
    try (Driven run = new Driven(Driven.three().withTimeouts(1_500, 100))) {
      NodeId leader = run.leader();
      NodeId follower = run.follower();
      NodeId third = FactWatch.otherThan(follower, 3);
      long term = run.facts.all(Fact.LeaderElected.class).getLast().term();
      long before = run.facts.lastSequence();
      Set<Link> both = Set.of(new Link(leader, follower), new Link(follower, leader));
      run.ok(new NemesisCommand.DisturbLinks(both, Set.of(), LinkEffect.CUT, 0));
      run.served(); // the follower's log is now too short for a pre-vote

      run.facts.awaitAfter(
          before,
          Fact.MessageAnswered.class,
          f -> f.message() == MessageKind.POLL && f.to().equals(third));
      assertThat(run.facts.all(Fact.MessageSent.class)).noneMatch(f -> f.term() > term);

      run.ok(new SwitchCommand.SetSwitch(SwitchName.PRE_VOTE, false));

      run.facts.awaitAfter(
          before,
          Fact.MessageSent.class,
          f -> f.message() == MessageKind.VOTE && f.from().equals(follower) && f.term() > term);
      run.facts.awaitLeaderAfter(term);
      run.assertNothingIsLost();
    }
  }
}
