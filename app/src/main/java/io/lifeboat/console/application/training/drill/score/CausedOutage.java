package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An outage that the trainee caused and the cure did not need. It is attributed by what took the
 * service away, so a stall that merely follows an action is not the trainee's.
 *
 * @param action null for a command in a terminal
 * @param sinceMicros its start; for a mitigation, the moment at which that had worked
 * @param toleratedMicros clients only wait through an interruption that is shorter
 */
record CausedOutage(
    @Nullable TraineeAction action,
    long sinceMicros,
    long lengthMicros,
    long toleratedMicros,
    boolean isOver) {
  /** An election takes longer than this, so killing a healthy leader always counts. */
  private static final long KILL_TOLERATED_MICROS = 250_000;

  private static final long MITIGATION_TOLERATED_MICROS = 30_000_000;

  boolean counts() {
    return lengthMicros >= toleratedMicros;
  }

  Finding toFinding() {
    Finding failed =
        Finding.failed(
            reproach(),
            action == null ? Text.of(ChecklistMsg.BY_TERMINAL) : action.quoted(),
            lengthMicros / 1e6);
    return action == null ? failed : failed.causedBy(List.of(action));
  }

  private ChecklistMsg reproach() {
    if (isMitigation()) {
      return ChecklistMsg.MITIGATION_TOO_LONG;
    }
    return action != null && ActionRater.stopsWrites(action.command())
        ? ChecklistMsg.WRITES_REFUSED_NEEDLESSLY
        : ChecklistMsg.OUTAGE_CAUSED;
  }

  private boolean isMitigation() {
    return action != null && action.rating() == Rating.MITIGATION;
  }

  /** The first outage that counts, or else one that has just begun; null if there is neither. */
  static @Nullable CausedOutage next(DrillProgress progress, Transition transition) {
    CausedOutage known = progress.causedOutage();
    if (known != null && known.isOver) {
      return known;
    }
    boolean isServing = isServing(progress, transition.after());
    if (known == null) {
      return isServing ? null : find(progress, transition).orElse(null);
    }
    ConsoleState now = transition.after();
    boolean isStillNeeded = known.isMitigation() && !known.counts() && !hasDrained(now);
    long since = isStillNeeded ? transition.at() : known.sinceMicros;
    CausedOutage next =
        new CausedOutage(
            known.action,
            since,
            progress.time().runningMicros(since, transition.at()),
            known.toleratedMicros,
            known.isMitigation()
                ? now.service().leaderReady() && !isRefusedByOperator(now)
                : isServing && now.service().downSinceMicros() == null);
    return next.isOver && !next.counts() ? null : next;
  }

  /** Whether the cluster could serve again, and has worked off the requests that waited. */
  private static boolean hasDrained(ConsoleState state) {
    return state.service().leaderReady()
        && TrafficSummary.of(state).filter(traffic -> traffic.queueShare() >= 0.5).isEmpty();
  }

  static boolean isRefusedByOperator(ConsoleState state) {
    return WriteRefusal.of(state).equals(Optional.of(WriteRefusal.OPERATOR));
  }

  private static boolean isServing(DrillProgress progress, ConsoleState state) {
    return state.service().leaderReady()
        && WriteRefusal.of(state).isEmpty()
        && !ServiceCheck.isLoadOff(progress, state)
        && !ServiceCheck.isUnanswered(state);
  }

  private static Optional<CausedOutage> find(DrillProgress progress, Transition transition) {
    if (isCausedFromOutside(progress, transition)) {
      return Optional.of(
          new CausedOutage(null, transition.at(), 0, RecentService.OVERDUE_MICROS, false));
    }
    return progress.response().actions().reversed().stream()
        .filter(action -> action.isChange() && !progress.drill().asksFor(action.command()))
        .filter(action ->
            costsQuorum(action, progress, transition)
                || (action.rating() == Rating.MITIGATION
                    && turnsClientsAway(action, progress, transition))
                || (action.isUnnecessary()
                    && (costsLeader(action, progress, transition)
                        || turnsClientsAway(action, progress, transition))))
        .findFirst()
        .map(
            action -> new CausedOutage(action, transition.at(), 0, toleratedMicros(action), false));
  }

  private static long toleratedMicros(TraineeAction action) {
    if (action.rating() == Rating.MITIGATION) {
      return MITIGATION_TOLERATED_MICROS;
    }
    return action.command() instanceof NemesisCommand.KillNode
        ? KILL_TOLERATED_MICROS
        : RecentService.OVERDUE_MICROS;
  }

  private static boolean isCausedFromOutside(DrillProgress progress, Transition transition) {
    return WriteRefusal.of(transition.after()).equals(Optional.of(WriteRefusal.NO_CREDENTIALS))
        || endsHealthyLeader(progress, transition)
        || (transition.changesMembersFromOutside()
            && transition.losesQuorum()
            && progress.protectsQuorum());
  }

  /** A leader that is removed in the terminal may exit before its removal is reported. */
  private static boolean endsHealthyLeader(DrillProgress progress, Transition transition) {
    NodeId leader = transition.before().service().leader();
    if (leader == null || !progress.drill().needsTerminal() || progress.drill().goals() == null) {
      return false;
    }
    boolean exits =
        transition.record().cause() == null
            && transition.record().fact() instanceof Fact.NodeKilled f
            && f.node().equals(leader);
    return (exits
            || (transition.changesMembersFromOutside()
                && !transition.after().members().isMember(leader)))
        && isServing(progress, transition.before())
        && progress.malfunctions().stream().noneMatch(each -> each.nodes().contains(leader));
  }

  /** Whether the action took the quorum, or whether there would be one without it. */
  private static boolean costsQuorum(
      TraineeAction action, DrillProgress progress, Transition transition) {
    if (transition.after().service().margin() >= 0 || !progress.protectsQuorum()) {
      return false;
    }
    if (transition.losesQuorum() && action.id().equals(transition.record().cause())) {
      return true;
    }
    Topology topology = transition.after().topology();
    return switch (action.command()) {
      case OperatorCommand.AddNode c -> isOneTooMany(c.node(), topology, progress.drill());
      case OperatorCommand.ReplaceNode c -> isOneTooMany(c.with(), topology, progress.drill());
      case OperatorCommand.StopNode c -> isMissed(c.node(), action, topology, progress);
      case NemesisCommand.KillNode c -> isMissed(c.node(), action, topology, progress);
      case OperatorCommand.RestartNode c ->
          action.outcome() == null && isMissed(c.node(), action, topology, progress);
      case OperatorCommand.RemoveNode c -> isOneTooFew(c.node(), action, topology);
      case OperatorCommand.RebuildNode c ->
          action.outcome() == null
              && isOneTooFew(c.node(), action, topology.withoutMember(c.node()));
      default -> false;
    };
  }

  private static boolean isOneTooMany(NodeId added, Topology topology, Drill drill) {
    return topology.voters().size() > drill.initialCluster().nodes()
        && topology.withoutMember(added).hasQuorum();
  }

  private static boolean isOneTooFew(NodeId removed, TraineeAction removal, Topology topology) {
    return removal.isUnnecessary()
        && !topology.voters().contains(removed)
        && topology.withMember(removed).hasQuorum();
  }

  private static boolean isMissed(
      NodeId node, TraineeAction stop, Topology topology, DrillProgress progress) {
    return stop.isUnnecessary()
        && topology.withRunning(node).hasQuorum()
        && progress.response().actions().stream()
            .noneMatch(later ->
                later.atMicros() > stop.atMicros()
                    && later.isChange()
                    && CommandNames.targets(later.command()).contains(node));
  }

  private static boolean costsLeader(
      TraineeAction action, DrillProgress progress, Transition transition) {
    NodeId leader = transition.before().service().leader();
    return (action.outcome() == null || action.id().equals(transition.record().cause()))
        && leader != null
        && CommandNames.targets(action.command()).contains(leader)
        && !transition.after().service().leaderReady()
        && isServing(progress, transition.before());
  }

  private static boolean turnsClientsAway(
      TraineeAction action, DrillProgress progress, Transition transition) {
    return action.command() instanceof OperatorCommand.SetWorkload
        ? ServiceCheck.isLoadOff(progress, transition.after())
        : ActionRater.stopsWrites(action.command()) && isRefusedByOperator(transition.after());
  }
}
