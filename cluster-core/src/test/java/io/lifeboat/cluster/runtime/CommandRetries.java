package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.Role;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Repeats commands that need a leader, which a busy machine may change at any time. */
public final class CommandRetries {
  private CommandRetries() {}

  /** Repeats a command until it has succeeded. A failure lists every different outcome. */
  public static void untilDone(Cluster cluster, Duration timeout, Supplier<Command> next) {
    Set<Outcome> outcomes = new LinkedHashSet<>();
    new Poller(cluster.environment(), timeout)
        .untilAsserted(() -> {
          Command command = next.get();
          Outcome outcome = cluster.environment().join(cluster.submit(command).outcome());
          outcomes.add(outcome);
          assertThat(outcome instanceof Outcome.Ok || hasSucceededLate(cluster, command, outcomes))
              .as("%s ended as %s in %s", command, outcomes, cluster.report())
              .isTrue();
        });
  }

  /**
   * A membership change or a transfer goes on after its time limit, and its repetition is then
   * refused.
   */
  private static boolean hasSucceededLate(Cluster cluster, Command command, Set<Outcome> outcomes) {
    return switch (command) {
      case OperatorCommand.AddNode add ->
          includes(outcomes, Explanation.NOT_VOTING_YET)
              && cluster.report().nodes().stream()
                  .filter(each -> each.node().equals(add.node()))
                  .anyMatch(each -> each.role() == Role.FOLLOWER || each.role() == Role.LEADER);
      case OperatorCommand.RemoveNode _ ->
          includes(outcomes, Explanation.REMOVAL_NOT_SETTLED)
              && includes(outcomes, Explanation.ALREADY_REMOVED);
      case OperatorCommand.TransferLeadership _ ->
          // A node without contact to the leader may also win a regular election.
          (outcomes.stream().anyMatch(Outcome.Info.class::isInstance)
                  || includes(outcomes, Explanation.DOES_NOT_HEAR_LEADER))
              && includes(outcomes, Explanation.IS_LEADER);
      default -> false;
    };
  }

  private static boolean includes(Set<Outcome> outcomes, Explanation explanation) {
    return outcomes.stream().anyMatch(each -> each.explanation().is(explanation));
  }
}
