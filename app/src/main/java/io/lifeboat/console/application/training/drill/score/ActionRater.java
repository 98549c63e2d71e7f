package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides whether a trainee's command was needed. Any way to the right result counts. */
final class ActionRater {
  /** Each is a way to get a dead, hung or damaged node back. */
  private static final Set<String> NODE_REPAIRS =
      ImmutableSet.of(
          "start",
          "stop",
          "restart",
          "kill",
          "unfreeze",
          "rebuild",
          "repair-records",
          "replace-node",
          "remove-node");

  /** The commands that undo a command on the same nodes. */
  private static final Map<String, Set<String>> UNDONE_BY =
      ImmutableMap.of(
          "kill",
          ImmutableSet.of("start", "restart"),
          "stop",
          ImmutableSet.of("start", "restart"),
          "freeze",
          ImmutableSet.of("unfreeze", "restart"),
          "isolate",
          Set.of("rejoin"),
          "kill-worker",
          Set.of("start-worker"),
          "add-node",
          Set.of("remove-node"));

  /** A second use of one of these sets the same thing again. */
  private static final Set<String> SETTINGS =
      ImmutableSet.of("switch", "force-switch", "choose-level", "set-tolerance", "workload");

  private static final int FAILING_PERCENT = 50;

  private ActionRater() {}

  static Rating rate(Command command, DrillProgress progress, ConsoleState state) {
    Drill drill = progress.drill();
    if (command instanceof NemesisCommand.HealAll) {
      return Rating.SAFETY_LEVER;
    }
    if (stopsWrites(command) && wereFailing(state)) {
      return Rating.MITIGATION;
    }
    if (drill.isDataDestroyedBy(command)
        || (drill.isAboutOverload() && stopsWrites(command))
        || shedsWhatIsToBeSaved(command, drill)) {
      return Rating.UNNECESSARY;
    }
    if (!LoggedCommand.isMutating(command)) {
      return Rating.LOOKED;
    }
    if (isPartOfChange(command, progress)) {
      return Rating.NEEDED;
    }
    boolean isAllowed =
        (drill.goals() == null && !drill.isPlannedChange())
            ? isUsualRepair(command, progress, state)
            : !isDisruptive(command, progress, state);
    return isAllowed || isExpected(command, progress) || undoesOwnAction(command, progress)
        ? Rating.NEEDED
        : Rating.UNNECESSARY;
  }

  private static boolean shedsWhatIsToBeSaved(Command command, Drill drill) {
    return command instanceof SwitchCommand.ForceSwitch force
        && force.position() == SwitchPosition.FORCED_ON
        && drill.tasks().stream()
            .anyMatch(task ->
                task.standard() instanceof Standard.Answered asks
                    && asks.duringFault()
                    && asks.share().groups().stream()
                        .anyMatch(group -> group.isRefusedBy(force.name())));
  }

  /** Whether the step was safe shows in its effects, which {@link ChangeCheck} judges. */
  private static boolean isPartOfChange(Command command, DrillProgress progress) {
    List<NodeId> targets = CommandNames.targets(command);
    return ChangeProgress.isAsked(progress)
        && !targets.isEmpty()
        && ((NODE_REPAIRS.contains(CommandNames.of(command))
                && ChangeCheck.weakMembers(progress).containsAll(targets))
            || progress.drill().changes().stream()
                .anyMatch(
                    each -> each.change().needs(command) && each.concerns(targets.getFirst())));
  }

  /** Whether most requests get no answer, and the critical ones fare no better. */
  private static boolean wereFailing(ConsoleState state) {
    RecentService recent = RecentService.of(state);
    RecentService critical = recent.only(RequestPriority.CRITICAL);
    return WriteRefusal.of(state).isEmpty()
        && recent.servedPercent() < FAILING_PERCENT
        && (critical.judged() == 0 || critical.servedPercent() < FAILING_PERCENT);
  }

  /** A node whose own process, data or disk is at fault is not one that works. */
  static boolean spendsMargin(Command command, DrillProgress progress, ConsoleState state) {
    Topology topology = state.topology();
    NodeId leader = state.service().leader();
    Set<NodeId> working = topology.workingGroup(leader);
    // A member that is out does not come back by being removed.
    int members =
        Math.max(topology.voters().size(), progress.left().start().members().voters().size());
    return working.size() < members
        && !progress.drill().asksFor(command)
        && progress.protectsQuorum()
        && CommandNames.targets(command).stream()
            .filter(node ->
                working.contains(node)
                    && !needsRepair(node, progress, state)
                    && !isAtFault(node, progress))
            .map(node -> without(node, command, topology))
            .anyMatch(left -> !left.equals(topology) && left.margin(leader) <= 0);
  }

  private static Topology without(NodeId node, Command command, Topology topology) {
    return switch (CommandType.of(command).description().effect()) {
      case STOPS_NODE, PAUSES_NODE, ISOLATES_NODE, ENDS_TRUST -> topology.withoutRunning(node);
      case NONE, STARTS_NODE, STOPS_HOST, STOPS_SITE, CUTS_SITE, CUTS_LINKS ->
          command instanceof OperatorCommand.RemoveNode ? topology.withoutMember(node) : topology;
    };
  }

  private static boolean isAtFault(NodeId node, DrillProgress progress) {
    return progress.malfunctions().stream()
        .anyMatch(each ->
            each.kind().family() == MalfunctionKind.Family.DISK
                && each.kind().isNodeSpecific()
                && !each.kind().isDamage()
                && each.nodes().contains(node));
  }

  /** Whether the command takes away something that works. */
  private static boolean isDisruptive(Command command, DrillProgress progress, ConsoleState state) {
    Drill drill = progress.drill();
    boolean hitsHealthyNode =
        CommandNames.targets(command).stream()
            .anyMatch(node -> !needsRepair(node, progress, state));
    return !drill.asksFor(command)
        && switch (command) {
          case OperatorCommand.RemoveNode c ->
              hitsHealthyNode
                  && state.topology().withoutMember(c.node()).margin(null)
                      < progress.left().wantedMargin();
          case OperatorCommand.StopNode _,
              OperatorCommand.RestartNode _,
              NemesisCommand.KillNode _ ->
              hitsHealthyNode
                  && !onlyDisturbs(CommandNames.targets(command).getFirst(), progress, state);
          case OperatorCommand.RebuildNode _, OperatorCommand.ReplaceNode _ -> hitsHealthyNode;
          case OperatorCommand.TransferLeadership c -> state.detection().isDamaged(c.node());
          case NemesisCommand.KillWorker c ->
              state
                  .work()
                  .workers()
                  .find(c.worker())
                  .filter(worker ->
                      worker.status() == Worker.Status.RUNNING
                          && !state.work().isLate(worker, state.nowMicros()))
                  .isPresent();
          case OperatorCommand.RollingRestart _, NemesisCommand.Inject _ -> true;
          case OperatorCommand.RestoreBackup _ -> !drill.acceptsRestore();
          case OperatorCommand.RecoverQuorum _ -> !drill.acceptsRecovery();
          case OperatorCommand.SetWorkload c -> !c.settings().enabled() && !drill.acceptsRestore();
          default -> stopsWrites(command) && !drill.acceptsRestore();
        };
  }

  /** A member that can send but hears nobody does no work, and its elections depose the leader. */
  private static boolean onlyDisturbs(NodeId node, DrillProgress progress, ConsoleState state) {
    Topology topology = state.topology();
    return !progress.ruling().waives(Ruling.Rule.DISTURBER_MAY_STOP)
        && topology.voters().size() > 1
        && !topology.isCutOff(node)
        && topology.voters().stream()
            .allMatch(peer -> peer.equals(node) || topology.cut().contains(new Link(peer, node)));
  }

  private static boolean needsRepair(NodeId node, DrillProgress progress, ConsoleState state) {
    Topology topology = state.topology();
    return !topology.running().contains(node)
        || progress.data().copies().lacking().containsKey(node)
        || (topology.isCutOff(node) && wasStruck(List.of(node), progress));
  }

  /** Whether the drill's {@code actions} list the command. */
  static boolean isExpected(Command command, DrillProgress progress) {
    List<NodeId> broken =
        progress.malfunctions().stream().flatMap(each -> each.nodes().stream()).toList();
    return !progress.malfunctions().isEmpty()
        && progress.needsCure()
        && progress.drill().actions().stream()
            .filter(each -> each.command().equals(CommandNames.of(command)))
            .anyMatch(each -> each.anywhere() || broken.containsAll(CommandNames.targets(command)));
  }

  /** What a drill without a checklist need not list. */
  private static boolean isUsualRepair(
      Command command, DrillProgress progress, ConsoleState state) {
    return command instanceof OperatorCommand.AddNode
        ? state.members().all().size() < progress.drill().initialCluster().nodes()
        : NODE_REPAIRS.contains(CommandNames.of(command))
            && wasStruck(CommandNames.targets(command), progress);
  }

  private static boolean wasStruck(List<NodeId> nodes, DrillProgress progress) {
    return progress.malfunctions().stream()
        .anyMatch(each -> each.kind().isRepairedAtNode() && each.nodes().containsAll(nodes));
  }

  private static boolean undoesOwnAction(Command command, DrillProgress progress) {
    if (command instanceof NemesisCommand.RevertFault) {
      return true; // Trainees can revert only their own faults.
    }
    String word = CommandNames.of(command);
    for (TraineeAction earlier : progress.response().actions().reversed()) {
      String earlierWord = CommandNames.of(earlier.command());
      if (earlier.isChange()
          && CommandNames.targets(earlier.command()).equals(CommandNames.targets(command))) {
        return UNDONE_BY.getOrDefault(earlierWord, Set.of()).contains(word)
            || (SETTINGS.contains(word)
                && word.equals(earlierWord)
                && earlier.rating() == Rating.UNNECESSARY);
      }
    }
    return false;
  }

  static boolean stopsWrites(Command command) {
    return switch (command) {
      case SwitchCommand.ForceSwitch c ->
          c.name() == DegradeSwitch.READ_ONLY && c.position() == SwitchPosition.FORCED_ON;
      case SwitchCommand.ChooseLevel c ->
          c.level() != null && c.level().compareTo(ServiceLevel.READ_ONLY) >= 0;
      default -> false;
    };
  }
}
