package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.text.Capitalised;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.List;

/**
 * The texts for a command.
 *
 * @param name for buttons, the palette and the list of commands: "Kill n2"
 * @param request for a sentence in the event log: "kill n2"
 */
public record CommandText(Text name, Text request) {

  public static CommandText of(Command command) {
    return switch (command) {
      case OperatorCommand c -> of(c);
      case NemesisCommand c -> of(c);
      case SwitchCommand c -> of(c);
      case LogbookCommand c ->
          new CommandText(LogbookEvents.summarize(c), LogbookEvents.summarize(c));
    };
  }

  private static CommandText of(MessageKey name, MessageKey request, Object... arguments) {
    return new CommandText(Text.of(name, arguments), Text.of(request, arguments));
  }

  /** For a command whose name is its request with a capital letter. */
  private static CommandText same(MessageKey request, Object... arguments) {
    return of(new Capitalised(request), request, arguments);
  }

  private static CommandText of(OperatorCommand command) {
    return switch (command) {
      case OperatorCommand.StartNode c -> same(CommandMsg.DO_START, c.node());
      case OperatorCommand.StartWithFlags c ->
          c.flags().isEmpty()
              ? same(CommandMsg.DO_START, c.node())
              : same(CommandMsg.DO_START_WITH_FLAGS, c.node(), String.join(" ", c.flags()));
      case OperatorCommand.StopNode c -> same(CommandMsg.DO_STOP, c.node());
      case OperatorCommand.RestartNode c -> same(CommandMsg.DO_RESTART, c.node());
      case OperatorCommand.RollingRestart _ ->
          of(CommandMsg.ACTION_ROLLING_RESTART, CommandMsg.DO_ROLLING_RESTART);
      case OperatorCommand.TransferLeadership c ->
          of(CommandMsg.ACTION_TRANSFER, CommandMsg.DO_TRANSFER, c.node());
      case OperatorCommand.CompactLog c ->
          of(CommandMsg.ACTION_COMPACT, CommandMsg.DO_COMPACT, c.node());
      case OperatorCommand.SetWorkload(WorkloadSettings to) ->
          to.enabled()
              ? of(
                  CommandMsg.ACTION_WORKLOAD,
                  CommandMsg.DO_WORKLOAD_ON,
                  to.operationsPerSecond(),
                  to.writePercent())
              : same(CommandMsg.DO_WORKLOAD_OFF);
      case OperatorCommand.ClientWrite c ->
          of(CommandMsg.ACTION_WRITE, CommandMsg.DO_CLIENT_WRITE, c.key());
      case OperatorCommand.ClientRead c ->
          of(CommandMsg.ACTION_READ, CommandMsg.DO_CLIENT_READ, c.key());
      case OperatorCommand.LocalRead c ->
          of(CommandMsg.ACTION_LOCAL_READ, CommandMsg.DO_LOCAL_READ, c.key(), c.node());
      case OperatorCommand.AddNode c ->
          of(CommandMsg.ACTION_ADD, CommandMsg.DO_ADD, Wording.of(c.node()));
      case OperatorCommand.RemoveNode c ->
          of(CommandMsg.ACTION_REMOVE, CommandMsg.DO_REMOVE, c.node());
      case OperatorCommand.RecoverQuorum c ->
          of(CommandMsg.ACTION_RECOVER_QUORUM, CommandMsg.DO_RECOVER_QUORUM, c.node());
      case OperatorCommand.ReplaceNode c ->
          same(CommandMsg.DO_REPLACE, c.node(), Wording.of(c.with()));
      case OperatorCommand.InspectLog c ->
          of(CommandMsg.ACTION_INSPECT, CommandMsg.DO_INSPECT, c.node(), c.fromIndex(), c.count());
      case OperatorCommand.ScrubNode c ->
          of(CommandMsg.ACTION_SCRUB, CommandMsg.DO_SCRUB, c.node());
      case OperatorCommand.FindKeys c ->
          of(CommandMsg.ACTION_FIND_KEYS, CommandMsg.DO_FIND_KEYS, c.prefix());
      case OperatorCommand.CompareReplicas _ ->
          of(CommandMsg.ACTION_COMPARE, CommandMsg.DO_COMPARE);
      case OperatorCommand.InspectRecords c ->
          of(
              CommandMsg.ACTION_INSPECT_RECORDS,
              CommandMsg.DO_INSPECT_RECORDS,
              c.node(),
              c.fromIndex(),
              c.count());
      case OperatorCommand.RebuildNode c -> same(CommandMsg.DO_REBUILD, c.node());
      case OperatorCommand.RepairRecords c ->
          of(CommandMsg.ACTION_REPAIR_RECORDS, CommandMsg.DO_REPAIR_RECORDS, c.node());
      case OperatorCommand.RenewCertificates _ ->
          of(SurroundingsMsg.ACTION_RENEW, SurroundingsMsg.DO_RENEW);
      case OperatorCommand.BackUp _ -> of(CommandMsg.ACTION_BACK_UP, CommandMsg.DO_BACK_UP);
      case OperatorCommand.VerifyBackup c ->
          of(CommandMsg.ACTION_VERIFY_BACKUP, CommandMsg.DO_VERIFY_BACKUP, c.name());
      case OperatorCommand.RestoreBackup c when c.name().equals(OperatorCommand.LATEST_BACKUP) ->
          of(CommandMsg.ACTION_RESTORE_LATEST, CommandMsg.DO_RESTORE_LATEST);
      case OperatorCommand.RestoreBackup c ->
          of(CommandMsg.ACTION_RESTORE, CommandMsg.DO_RESTORE, c.name());
    };
  }

  private static CommandText of(NemesisCommand command) {
    return switch (command) {
      case NemesisCommand.KillNode c -> same(CommandMsg.DO_KILL, c.node());
      case NemesisCommand.FreezeNode c -> same(CommandMsg.DO_FREEZE, c.node());
      case NemesisCommand.UnfreezeNode c -> same(CommandMsg.DO_UNFREEZE, c.node());
      case NemesisCommand.IsolateNode c -> same(CommandMsg.DO_ISOLATE, Wording.of(c.node()));
      case NemesisCommand.RejoinNode c ->
          of(CommandMsg.ACTION_REJOIN, CommandMsg.DO_REJOIN, Wording.of(c.node()));
      case NemesisCommand.PartitionNodes c ->
          of(
              CommandMsg.ACTION_PARTITION,
              CommandMsg.DO_PARTITION,
              Wording.of(c.groupA()),
              Wording.of(c.groupB()));
      case NemesisCommand.BridgeNodes c ->
          of(CommandMsg.ACTION_BRIDGE, CommandMsg.DO_BRIDGE, c.bridge());
      case NemesisCommand.MajoritiesRing _ -> of(CommandMsg.ACTION_RING, CommandMsg.DO_RING);
      case NemesisCommand.DisturbLinks c ->
          new CommandText(
              LinkNames.faultName(c.links(), c.effect()),
              Text.of(
                  CommandMsg.DO_DISTURB,
                  LinkFormatter.of(c.links()),
                  LinkFormatter.messages(c.kinds()),
                  LinkFormatter.of(c.effect())));
      case NemesisCommand.HoldMessages c ->
          new CommandText(
              Text.of(CommandMsg.ACTION_HOLD, LinkNames.of(c.links())),
              Text.of(
                  CommandMsg.DO_HOLD,
                  LinkFormatter.of(c.links()),
                  LinkFormatter.messages(c.kinds())));
      case NemesisCommand.CatchMessage c ->
          new CommandText(
              Text.of(catchMessageKey(c.action()), Wording.of(c.kind())),
              Text.of(
                  CommandMsg.DO_CATCH,
                  KindNames.verb(c.action()),
                  Wording.of(c.kind()),
                  Wording.of(c.from()),
                  Wording.of(c.to())));
      case NemesisCommand.ActOnMessage c -> {
        String message = Long.toString(c.message());
        yield new CommandText(
            Text.of(actionMessageKey(c.action()), message),
            Text.of(CommandMsg.DO_ACT, KindNames.verb(c.action()), message));
      }
      case NemesisCommand.StepDown c ->
          of(CommandMsg.ACTION_STEP_DOWN, CommandMsg.DO_STEP_DOWN, c.node());
      case NemesisCommand.ForceElection c ->
          of(CommandMsg.ACTION_FORCE_ELECTION, CommandMsg.DO_FORCE_ELECTION, c.node());
      case NemesisCommand.SplitVote _ -> same(CommandMsg.DO_SPLIT_VOTE);
      case NemesisCommand.FlapLeader c ->
          of(CommandMsg.ACTION_FLAP, CommandMsg.DO_FLAP, Duration.ofMillis(c.periodMs()));
      case NemesisCommand.Overload c ->
          of(CommandMsg.ACTION_OVERLOAD, CommandMsg.DO_OVERLOAD, c.factor());
      case NemesisCommand.LoadBurst c ->
          of(CommandMsg.ACTION_BURST, CommandMsg.DO_BURST, c.operationsPerSecond());
      case NemesisCommand.SlowClient c ->
          of(
              CommandMsg.ACTION_SLOW_CLIENT,
              CommandMsg.DO_SLOW_CLIENT,
              LinkFormatter.of(
                  LinkEffect.NONE.withDelay(c.delayMs(), c.jitterMs(), DelayShape.UNIFORM)));
      case NemesisCommand.KillNewMember _ -> same(CommandMsg.DO_KILL_NEW_MEMBER);
      case NemesisCommand.HotKey c ->
          of(CommandMsg.ACTION_HOT_KEY, CommandMsg.DO_HOT_KEY, c.percent());
      case NemesisCommand.DamageFiles c ->
          of(
              CommandMsg.ACTION_DAMAGE,
              CommandMsg.DO_DAMAGE,
              c.node(),
              RecoveryFormatter.of(c.damage()));
      case NemesisCommand.SlowDisk c ->
          of(CommandMsg.ACTION_SLOW_DISK, CommandMsg.DO_SLOW_DISK, c.node(), c.delayMs());
      case NemesisCommand.WipeDisk c -> same(CommandMsg.DO_WIPE_DISK, c.node());
      case NemesisCommand.ChangeState c ->
          of(CommandMsg.ACTION_CHANGE_STATE, CommandMsg.DO_CHANGE_STATE, c.node());
      case NemesisCommand.CauseHazard c ->
          of(
              HazardTexts.of(c.hazard()).action(),
              HazardTexts.of(c.hazard()).request(),
              c.node(),
              c.seconds());
      case NemesisCommand.ApplyWrongly c ->
          of(CommandMsg.ACTION_APPLY_WRONGLY, CommandMsg.DO_APPLY_WRONGLY, c.node());
      case NemesisCommand.RevertFault c -> same(CommandMsg.DO_REVERT, c.fault());
      case NemesisCommand.HealAll _ -> same(CommandMsg.DO_HEAL_ALL);
      case NemesisCommand.RearmFaults _ -> same(CommandMsg.DO_REARM);
    };
  }

  private static CommandMsg catchMessageKey(MessageAction action) {
    return switch (action) {
      case DROP -> CommandMsg.ACTION_CATCH_DROP;
      case HOLD, RELEASE -> CommandMsg.ACTION_CATCH_HOLD;
      case DUPLICATE -> CommandMsg.ACTION_CATCH_DUPLICATE;
    };
  }

  private static CommandMsg actionMessageKey(MessageAction action) {
    return switch (action) {
      case DROP -> CommandMsg.ACTION_MESSAGE_DROP;
      case HOLD -> CommandMsg.ACTION_MESSAGE_HOLD;
      case RELEASE -> CommandMsg.ACTION_MESSAGE_RELEASE;
      case DUPLICATE -> CommandMsg.ACTION_MESSAGE_DUPLICATE;
    };
  }

  private static CommandText of(SwitchCommand command) {
    return switch (command) {
      case SwitchCommand.SetSwitch(SwitchName name, boolean on) ->
          on
              ? of(CommandMsg.ACTION_SWITCH_ON, CommandMsg.DO_SWITCH_ON, Wording.of(name))
              : of(CommandMsg.ACTION_SWITCH_OFF, CommandMsg.DO_SWITCH_OFF, Wording.of(name));
      case SwitchCommand.ForceSwitch c -> {
        Text name = DegradationFormatter.of(c.name());
        CommandText text =
            switch (c.position()) {
              case AUTO -> of(CommandMsg.ACTION_AUTO, CommandMsg.DO_AUTO, name);
              case FORCED_ON -> same(CommandMsg.DO_FORCE_ON, name);
              case FORCED_OFF -> same(CommandMsg.DO_FORCE_OFF, name);
            };
        yield text.withScope(c.local());
      }
      case SwitchCommand.ChooseLevel c -> {
        ServiceLevel level = c.level();
        CommandText text =
            level == null
                ? same(CommandMsg.DO_RELEASE_LEVEL)
                : of(
                    CommandMsg.ACTION_CHOOSE_LEVEL,
                    CommandMsg.DO_CHOOSE_LEVEL,
                    DegradationFormatter.of(level));
        yield text.withScope(c.local());
      }
      case SwitchCommand.ActivatePolicy c ->
          of(
              CommandMsg.ACTION_ACTIVATE,
              CommandMsg.DO_ACTIVATE,
              DegradationFormatter.of(c.policy()));
      case SwitchCommand.SetTolerance c ->
          of(
              CommandMsg.ACTION_TOLERANCE,
              CommandMsg.DO_TOLERANCE,
              DegradationFormatter.of(c.level()));
    };
  }

  /** Adds that the command applies only to this gateway, if it does. */
  private CommandText withScope(boolean local) {
    return local
        ? new CommandText(
            Text.of(CommandMsg.DO_LOCALLY, name), Text.of(CommandMsg.DO_LOCALLY, request))
        : this;
  }

  /** One name for commands that apply the same action to one node each: "Kill n1 and n2". */
  public static Text name(List<? extends Command> alike) {
    Text first = of(alike.getFirst()).name;
    return alike.size() == 1 || !isForOneNode(alike.getFirst())
        ? first
        : Text.of(
            first.key(),
            alike.stream().map(command -> of(command).name.arguments().getFirst()).toList());
  }

  private static boolean isForOneNode(Command command) {
    return switch (command) {
      case OperatorCommand.StartNode _,
          OperatorCommand.StartWithFlags _,
          OperatorCommand.StopNode _,
          OperatorCommand.RestartNode _,
          NemesisCommand.KillNode _,
          NemesisCommand.FreezeNode _,
          NemesisCommand.SlowDisk _,
          NemesisCommand.UnfreezeNode _,
          NemesisCommand.IsolateNode _,
          NemesisCommand.RejoinNode _ ->
          true;
      default -> false;
    };
  }
}
