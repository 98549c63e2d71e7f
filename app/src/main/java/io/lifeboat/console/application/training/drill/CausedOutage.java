package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.DrillReducer.Transition;
import io.lifeboat.console.application.training.drill.TraineeAction.Rating;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An outage that the trainee caused and the cure did not need. It is attributed by what took the
 * service away, so a stall that merely follows an action is not the trainee's.
 *
 * @param toleratedMicros clients only wait through an interruption that is shorter
 */
record CausedOutage(
    Text cause, long sinceMicros, long lengthMicros, long toleratedMicros, boolean isOver) {
  /** An election takes longer than this, so killing a healthy leader always counts. */
  private static final long KILL_TOLERATED_MICROS = 250_000;

  boolean counts() {
    return lengthMicros >= toleratedMicros;
  }

  /** The first outage that counts, or else one that has just begun; null if there is neither. */
  static @Nullable CausedOutage next(DrillProgress course, Transition moment) {
    CausedOutage known = course.causedOutage();
    if (known != null && known.isOver) {
      return known;
    }
    boolean isServing = isServing(course, moment.after());
    if (known == null) {
      return isServing ? null : find(course, moment).orElse(null);
    }
    CausedOutage next =
        new CausedOutage(
            known.cause,
            known.sinceMicros,
            course.runningMicros(known.sinceMicros, moment.at()),
            known.toleratedMicros,
            isServing && moment.after().service().downSinceMicros() == null);
    return next.isOver && !next.counts() ? null : next;
  }

  private static boolean isServing(DrillProgress course, ConsoleState state) {
    return state.service().leaderReady()
        && WriteRefusal.of(state).isEmpty()
        && !ServiceCheck.isLoadOff(course, state)
        && !ServiceCheck.isUnanswered(state);
  }

  private static Optional<CausedOutage> find(DrillProgress course, Transition moment) {
    if (isCausedFromOutside(course, moment)) {
      return Optional.of(
          new CausedOutage(
              Text.of(ChecklistMsg.BY_TERMINAL),
              moment.at(),
              0,
              RecentService.OVERDUE_MICROS,
              false));
    }
    return course.actions().reversed().stream()
        .filter(action -> action.isChange() && !course.drill().asksFor(action.command()))
        .filter(
            action ->
                costsQuorum(action, course, moment)
                    || (action.worth() == Rating.UNNECESSARY
                        && (costsLeader(action, course, moment)
                            || turnsClientsAway(action, course, moment))))
        .findFirst()
        .map(
            action ->
                new CausedOutage(
                    Text.of(ChecklistMsg.BY_ACTION, ScoreCalculator.name(action)),
                    moment.at(),
                    0,
                    action.command() instanceof NemesisCommand.KillNode
                        ? KILL_TOLERATED_MICROS
                        : RecentService.OVERDUE_MICROS,
                    false));
  }

  private static boolean isCausedFromOutside(DrillProgress course, Transition moment) {
    return WriteRefusal.of(moment.after()).equals(Optional.of(WriteRefusal.NO_CREDENTIALS))
        || endsHealthyLeader(course, moment)
        || (moment.changesMembersFromOutside() && moment.losesQuorum() && course.protectsQuorum());
  }

  /** A leader that is removed in the terminal may exit before its removal is reported. */
  private static boolean endsHealthyLeader(DrillProgress course, Transition moment) {
    NodeId leader = moment.before().service().leader();
    if (leader == null || !course.drill().needsTerminal() || course.drill().goals() == null) {
      return false;
    }
    boolean exits =
        moment.record().cause() == null
            && moment.record().fact() instanceof Fact.NodeKilled f
            && f.node().equals(leader);
    return (exits
            || (moment.changesMembersFromOutside() && !moment.after().members().isMember(leader)))
        && isServing(course, moment.before())
        && course.malfunctions().stream().noneMatch(each -> each.nodes().contains(leader));
  }

  /** Whether the action took the quorum, or whether there would be one without it. */
  private static boolean costsQuorum(
      TraineeAction action, DrillProgress course, Transition moment) {
    if (moment.after().service().margin() >= 0 || !course.protectsQuorum()) {
      return false;
    }
    if (moment.losesQuorum() && action.id().equals(moment.record().cause())) {
      return true;
    }
    Topology now = moment.after().topology();
    return switch (action.command()) {
      case OperatorCommand.AddNode c -> isOneTooMany(c.node(), now, course.drill());
      case OperatorCommand.ReplaceNode c -> isOneTooMany(c.with(), now, course.drill());
      case OperatorCommand.StopNode c -> isMissed(c.node(), action, now, course);
      case NemesisCommand.KillNode c -> isMissed(c.node(), action, now, course);
      case OperatorCommand.RestartNode c ->
          action.outcome() == null && isMissed(c.node(), action, now, course);
      case OperatorCommand.RemoveNode c -> isOneTooFew(c.node(), action, now);
      case OperatorCommand.RebuildNode c ->
          action.outcome() == null && isOneTooFew(c.node(), action, now.withoutMember(c.node()));
      default -> false;
    };
  }

  private static boolean isOneTooMany(NodeId added, Topology now, Drill drill) {
    return now.voters().size() > drill.beginning().nodes() && now.withoutMember(added).hasQuorum();
  }

  private static boolean isOneTooFew(NodeId removed, TraineeAction removal, Topology now) {
    return removal.worth() == Rating.UNNECESSARY
        && !now.voters().contains(removed)
        && now.withMember(removed).hasQuorum();
  }

  private static boolean isMissed(
      NodeId node, TraineeAction stop, Topology now, DrillProgress course) {
    return stop.worth() == Rating.UNNECESSARY
        && now.withRunning(node).hasQuorum()
        && course.actions().stream()
            .noneMatch(
                later ->
                    later.atMicros() > stop.atMicros()
                        && later.isChange()
                        && CommandNames.targets(later.command()).contains(node));
  }

  private static boolean costsLeader(
      TraineeAction action, DrillProgress course, Transition moment) {
    NodeId leader = moment.before().service().leader();
    return (action.outcome() == null || action.id().equals(moment.record().cause()))
        && leader != null
        && CommandNames.targets(action.command()).contains(leader)
        && !moment.after().service().leaderReady()
        && isServing(course, moment.before());
  }

  private static boolean turnsClientsAway(
      TraineeAction action, DrillProgress course, Transition moment) {
    return action.command() instanceof OperatorCommand.SetWorkload
        ? ServiceCheck.isLoadOff(course, moment.after())
        : ActionRater.stopsWrites(action.command())
            && WriteRefusal.of(moment.after()).equals(Optional.of(WriteRefusal.OPERATOR));
  }
}
