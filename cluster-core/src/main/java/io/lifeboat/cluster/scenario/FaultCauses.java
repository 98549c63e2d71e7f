package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The command that injected each active fault, and the reverts that failed, according to the facts.
 */
public final class FaultCauses {
  private final Map<String, CommandId> causes = new LinkedHashMap<>();
  private final Set<String> reverting = new HashSet<>();
  private final List<FailedRevert> failedReverts = new ArrayList<>();

  private record FailedRevert(CommandId cause, Outcome outcome) {}

  public void accept(FactRecord record) {
    if (record.fact() instanceof Fact.FaultChanged fault) {
      CommandId cause = record.cause();
      if (!fault.phase().isActive()) {
        causes.remove(fault.id());
        if (reverting.remove(fault.id()) && cause != null && isFailure(fault)) {
          failedReverts.add(new FailedRevert(cause, outcomeOf(fault)));
        }
      } else if (fault.phase() == FaultPhase.REVERTING) {
        reverting.add(fault.id());
      } else if (fault.phase() == FaultPhase.INJECTING && cause != null) {
        causes.put(fault.id(), cause);
      }
    }
  }

  /** A later step may end a node that a revert is starting. */
  private static boolean isFailure(Fact.FaultChanged fault) {
    return fault.phase() == FaultPhase.FAILED
        && !fault.explanation().is(Explanation.ENDED_WHILE_STARTING);
  }

  private static Outcome outcomeOf(Fact.FaultChanged fault) {
    Phrase words = Explanation.REVERT_FAILED.of(fault.id(), fault.explanation());
    return fault.explanation().is(Explanation.TIME_RAN_OUT)
        ? new Outcome.Info(words)
        : new Outcome.Fail(FailReason.WRONG_STATE, words);
  }

  /** The unsuccessful reverts that these commands started, also through a fault's duration. */
  List<Outcome> failedRevertsOf(Set<CommandId> commands) {
    return failedReverts.stream()
        .filter(revert -> commands.contains(revert.cause()))
        .map(FailedRevert::outcome)
        .toList();
  }

  /** The active faults that these commands injected, the oldest first. */
  public List<String> faultsOf(Set<CommandId> commands) {
    return causes.entrySet().stream()
        .filter(fault -> commands.contains(fault.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
