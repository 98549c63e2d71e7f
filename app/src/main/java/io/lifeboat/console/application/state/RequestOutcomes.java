package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.text.Phrase;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the missing quorum as the reason why a read or write was not served, in place of a symptom
 * such as an open circuit breaker. Failed stays failed, and not known stays not known.
 */
public final class RequestOutcomes {
  private RequestOutcomes() {}

  /**
   * Returns the outcome to show. That of any other command is unchanged.
   *
   * @param state the state when the request ended
   */
  public static Outcome explain(@Nullable Command command, Outcome outcome, ConsoleState state) {
    return explain(command, outcome, state.topology(), state.ledger());
  }

  public static Outcome explain(
      @Nullable Command command, Outcome outcome, Topology topology, FaultsState ledger) {
    boolean stops =
        command instanceof OperatorCommand.StopNode
            || command instanceof OperatorCommand.RestartNode;
    if (stops && outcome instanceof Outcome.Fail fail && isHung(fail.explanation())) {
      return new Outcome.Fail(fail.reason(), Explanation.HANGS_SO_KILL.of(fail.explanation()));
    }
    boolean usesGateway =
        command instanceof OperatorCommand.ClientWrite
            || command instanceof OperatorCommand.ClientRead;
    Phrase reason = explain(outcome.explanation(), topology, ledger);
    if (!usesGateway || reason.equals(outcome.explanation())) {
      return outcome;
    }
    return switch (outcome) {
      case Outcome.Ok _ -> outcome;
      case Outcome.Fail fail -> new Outcome.Fail(fail.reason(), reason);
      case Outcome.Info _ -> new Outcome.Info(reason);
    };
  }

  /** Whether this reason says that a node's process runs but does not respond. */
  public static boolean isHung(Phrase reason) {
    return reason.is(Explanation.IS_FROZEN) || reason.is(Explanation.DOES_NOT_ANSWER);
  }

  /** The reason to show for a request through the gateway. */
  public static Phrase explain(Phrase reason, Topology topology, FaultsState ledger) {
    // A trainee does not know the links, and gets the gateway's own words.
    if (ledger.hidden() || topology.voters().isEmpty() || !isSymptom(reason, topology)) {
      return reason;
    }
    int margin = topology.marginForClient(null, node -> topology.isLinked(NodeId.CLIENT, node));
    return margin >= 0
        ? reason
        : Explanation.CLIENT_WITHOUT_QUORUM.of(
            topology.quorum() + margin, topology.voters().size(), topology.quorum());
  }

  private static boolean isSymptom(Phrase reason, Topology topology) {
    if (reason.arguments().contains(Explanation.BECAUSE_OF_QUORUM.of())) {
      // Without the side, this would seem to contradict a majority that has a leader.
      return topology.hasQuorum();
    }
    return reason.arguments().contains(Explanation.BECAUSE_OF_POLICY.of())
        || Stream.of(
                Explanation.BREAKER_OPEN,
                Explanation.NO_LEADER_REACHED,
                Explanation.QUEUED_TOO_LONG,
                Explanation.TOO_MANY_OPERATIONS,
                Explanation.NO_ANSWER,
                Explanation.SESSION_ENDED)
            .anyMatch(reason::is);
  }
}
