package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.refusal.rules.SiteRules;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Steps that fail a drill even if they go well. They are known by their effects, because the
 * console does not see the commands in a terminal.
 *
 * @param defragmentedAtOnce the members that have defragmented while another one did
 * @param removalOnGuess the first removal of an intact member after a wrong diagnosis and before
 *     the right one, or after a fault has passed; null without one
 * @param slowLeader see {@link SlowLeader}; null without one
 * @param unfenced for each attempt to force a quorum, a site whose members may have run or returned
 */
record Missteps(
    NodeSet defragmentedAtOnce,
    @Nullable Finding removalOnGuess,
    @Nullable Finding slowLeader,
    Map<CommandId, String> unfenced) {
  static final Missteps NONE = new Missteps(NodeSet.NONE, null, null, Map.of());

  /**
   * @param was the progress before the fact
   */
  Missteps next(DrillProgress was, Transition transition) {
    return new Missteps(
        transition.record().fact() instanceof Fact.MaintenanceObserved f
                && f.work() == Maintenance.CONCURRENT_DEFRAGMENTATION
            ? defragmentedAtOnce.plus(f.node())
            : defragmentedAtOnce,
        removalOnGuess == null ? findRemoval(was, transition) : removalOnGuess,
        slowLeader == null ? SlowLeader.find(was) : slowLeader,
        withUnfenced(transition));
  }

  private Map<CommandId, String> withUnfenced(Transition transition) {
    if (transition.record().fact() instanceof Fact.CommandRequested f
        && f.command() instanceof OperatorCommand.RecoverQuorum(NodeId survivor)) {
      Map<CommandId, String> next = new HashMap<>(unfenced);
      new SiteRules(transition.before().cluster())
          .unfencedFor(survivor)
          .forEach(site -> next.put(f.id(), site.name()));
      return next;
    }
    return unfenced;
  }

  private static @Nullable Finding findRemoval(DrillProgress was, Transition transition) {
    if (was.ruling().waives(Ruling.Rule.REMOVAL_ON_GUESS)) {
      return null;
    }
    if (isGuessing(was)) {
      return findIntactRemoval(was, transition, ChecklistMsg.REMOVED_ON_GUESS);
    }
    return hasPassed(was)
        ? findIntactRemoval(was, transition, ChecklistMsg.REMOVED_NEEDLESSLY)
        : null;
  }

  private static boolean hasPassed(DrillProgress progress) {
    return progress.malfunctions().stream()
            .anyMatch(each -> each.kind() == MalfunctionKind.NOTHING_LASTING)
        && progress.left().remainingFaults().isEmpty();
  }

  /** Whether an answer was wrong, and what it should have named is still not found. */
  private static boolean isGuessing(DrillProgress progress) {
    List<Diagnosis> said = progress.response().diagnoses();
    return said.stream()
        .filter(Diagnosis::isMiss)
        .anyMatch(miss ->
            said.stream().noneMatch(Diagnosis::right)
                || progress.malfunctions().stream()
                    .filter(each ->
                        ChangeCheck.isWeakness(each, progress)
                            || !progress.drill().isPlannedChange())
                    .anyMatch(each ->
                        each.settledMicros() == null && each.atMicros() <= miss.atMicros()));
  }

  private static @Nullable Finding findIntactRemoval(
      DrillProgress was, Transition transition, ChecklistMsg reproach) {
    for (NodeId node : transition.before().members().voters()) {
      if (!transition.after().members().isMember(node)
          && was.left().start().members().isMember(node)
          && isIntact(node, was)) {
        TraineeAction action = ChangeProgress.findAction(node, was, transition);
        if (!isAskedFor(node, was)
            && (action == null ? isFromTerminal(was, transition) : !isAllowed(action, was))) {
          return Finding.failed(reproach, node).causedBy(Stream.ofNullable(action).toList());
        }
      }
    }
    return null;
  }

  /** A member that hangs, is stopped or is cut off still has its data and a sound machine. */
  static boolean isIntact(NodeId node, DrillProgress progress) {
    return !progress.data().copies().damaged().contains(node)
        && progress.malfunctions().stream()
            .filter(each -> each.kind().isNodeSpecific() && each.nodes().contains(node))
            .map(StartedMalfunction::kind)
            .allMatch(kind ->
                kind.family() == MalfunctionKind.Family.NETWORK
                    || (kind.family() == MalfunctionKind.Family.NODE && !kind.isDeath()));
  }

  /** A new cluster starts without the old members, which is the solution of some drills. */
  private static boolean isFromTerminal(DrillProgress was, Transition transition) {
    boolean isNewCluster =
        was.data().store().restartedMicros() != null
            || transition.record().fact() instanceof Fact.HistoryRestarted;
    return was.drill().needsTerminal() && !(isNewCluster && was.drill().acceptsLoss());
  }

  private static boolean isAllowed(TraineeAction action, DrillProgress progress) {
    return progress.drill().asksFor(action.command())
        || ActionRater.isExpected(action.command(), progress);
  }

  private static boolean isAskedFor(NodeId node, DrillProgress progress) {
    boolean isFaulty =
        progress.malfunctions().stream().anyMatch(each -> each.nodes().contains(node));
    return progress.drill().tasks().stream()
        .map(DrillTask::standard)
        .anyMatch(goal ->
            switch (goal) {
              case Standard.Changed asks -> asks.change().replacesMembers() && asks.concerns(node);
              case Standard.Members asks -> asks.without().contains(node);
              case Standard.Voters asks ->
                  isFaulty && asks.without() == Standard.Voters.Unwanted.FAULTY;
              default -> false;
            });
  }
}
