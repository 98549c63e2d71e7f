package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.drill.file.Change;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The course of a planned change. Its steps are known by their effects, because the console does
 * not see the commands in a terminal.
 *
 * @param baseline null until the change is asked for
 * @param started the nodes that have started since then
 * @param taken the nodes that the trainee has taken away
 * @param askedLeader the leader, if it is the target of the trainee's last command. A graceful stop
 *     hands the leadership over before it has an effect
 * @param unsafeStep the first step that left the cluster without a reserve; null without one
 */
public record ChangeProgress(
    @Nullable Baseline baseline,
    NodeSet started,
    NodeSet taken,
    @Nullable NodeId askedLeader,
    boolean hasBackup,
    boolean tookLeaderEarly,
    boolean beganWithoutBackup,
    @Nullable Finding unsafeStep) {
  static final ChangeProgress NONE =
      new ChangeProgress(null, NodeSet.NONE, NodeSet.NONE, null, false, false, false, null);

  /**
   * The cluster at the moment in which the change was asked for.
   *
   * @param storeBytes the size of the largest database
   * @param certifiedUntilMillis when each member's certificate expires
   */
  record Baseline(
      long storeBytes, Map<NodeId, Long> certifiedUntilMillis, @Nullable String clusterVersion) {
    static Baseline of(DrillProgress progress, ConsoleState state) {
      Map<NodeId, Long> expiry = new HashMap<>();
      for (NodeId node : state.members().all()) {
        state
            .run()
            .deployment()
            .certificateOf(node)
            .map(CertificateInfo::untilMillis)
            .ifPresent(until -> expiry.put(node, until));
      }
      return new Baseline(
          progress.data().store().sizes().values().stream()
              .mapToLong(Fact.StoreMeasured::bytes)
              .max()
              .orElse(0),
          expiry,
          state.run().deployment().external().clusterVersion());
    }
  }

  /** The trainee takes a member away, for a while or for good. */
  record Step(NodeId node, boolean isRemoval, @Nullable TraineeAction action) {}

  /**
   * @param was the progress before the fact
   */
  ChangeProgress next(DrillProgress was, Transition transition) {
    if (!was.drill().isPlannedChange()) {
      return this;
    }
    Fact fact = transition.record().fact();
    Step step = findStep(was, transition).orElse(null);
    boolean takesWorker = step != null && ChangeCheck.fitMembers(was).contains(step.node);
    return new ChangeProgress(
        baseline == null && isAsked(was) ? Baseline.of(was, transition.after()) : baseline,
        baseline != null && fact instanceof Fact.NodeStarted f ? started.plus(f.node()) : started,
        step == null ? taken : taken.plus(step.node),
        nextAskedLeader(transition),
        fact instanceof Fact.SnapshotsChecked f ? f.restorable() : hasBackup || isBackup(fact),
        tookLeaderEarly || (step != null && isLeaderEarly(step.node, was, transition.before())),
        beganWithoutBackup || (takesWorker && !hasBackup),
        unsafeStep == null && step != null ? ChangeCheck.judge(step, was) : unsafeStep);
  }

  static boolean isAsked(DrillProgress progress) {
    return progress.tasks().stream()
        .anyMatch(task ->
            task.task().standard() instanceof Standard.Changed && task.givenMicros() != null);
  }

  private @Nullable NodeId nextAskedLeader(Transition transition) {
    if (!(transition.record().fact() instanceof Fact.CommandRequested request)
        || CommandNames.targets(request.command()).isEmpty()) {
      return askedLeader;
    }
    NodeId leader = transition.before().service().leader();
    return CommandNames.targets(request.command()).getFirst().equals(leader) ? leader : null;
  }

  /** A snapshot that was sent counts until its file is checked. */
  private static boolean isBackup(Fact fact) {
    return fact instanceof Fact.BackupWritten
        || (fact instanceof Fact.MaintenanceObserved f && f.work() == Maintenance.SNAPSHOT);
  }

  private boolean isLeaderEarly(NodeId node, DrillProgress was, ConsoleState before) {
    return (node.equals(askedLeader) || node.equals(before.service().leader()))
        && was.left().start().members().voters().stream()
            .filter(other -> !other.equals(node) && before.members().isMember(other))
            .filter(other -> was.drill().changes().stream().anyMatch(each -> each.concerns(other)))
            .anyMatch(other -> !taken.contains(other));
  }

  private static Optional<Step> findStep(DrillProgress was, Transition transition) {
    Optional<NodeId> removed =
        transition.before().members().voters().stream()
            .filter(node -> !transition.after().members().isMember(node))
            .findFirst();
    return removed
        .or(() -> findPaused(was, transition.record().fact()))
        .filter(transition.before().members().voters()::contains)
        .map(node -> new Step(node, removed.isPresent(), findAction(node, was, transition)))
        .filter(step ->
            step.action != null
                || (was.drill().needsTerminal() && transition.record().cause() == null));
  }

  /** Other changes defragment only to mend a weakness, for which any order will do. */
  private static Optional<NodeId> findPaused(DrillProgress was, Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Fact.NodeStopped f -> f.node();
          case Fact.NodeKilled f -> f.node();
          case Fact.MaintenanceObserved f
              when f.work() == Maintenance.DEFRAGMENTATION
                  && was.drill().plans(Change.DEFRAGMENT) ->
              f.node();
          default -> null;
        });
  }

  /** A change of members names no cause, so a command that is in progress counts too. */
  static @Nullable TraineeAction findAction(NodeId node, DrillProgress was, Transition transition) {
    CommandId cause = transition.record().cause();
    return was.response().actions().reversed().stream()
        .filter(each ->
            cause == null
                ? each.outcome() == null && CommandNames.targets(each.command()).contains(node)
                : each.id().equals(cause))
        .findFirst()
        .orElse(null);
  }
}
