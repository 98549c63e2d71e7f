package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Capitalised;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The texts for a command.
 *
 * @param name for buttons, the palette and the list of commands: "Kill n2"
 * @param request for a sentence in the event log: "kill n2"
 */
public record CommandText(Text name, Text request) {
  private static final KeysByName<MessageAction> MESSAGE_ACTIONS =
      KeysByName.of(MessageAction.class, CommandMsg.class, "action-message-*");

  /** Like {@link #of(Command)}, but names a reverted fault instead of giving its id. */
  public static CommandText of(Command command, ConsoleState state) {
    if (!(command instanceof NemesisCommand.RevertFault(String id))) {
      return of(command);
    }
    return state
        .timeline()
        .fault(id)
        .map(fault -> FaultKindNames.noun(fault.kind(), fault.targets()))
        .map(fault -> Text.of(CommandMsg.DO_REVERT_NAMED, fault))
        .map(request -> new CommandText(request.capitalised(), request))
        .orElseGet(() -> of(command));
  }

  /** Lists only the commands whose texts depend on their values, or need them formatted. */
  public static CommandText of(Command command) {
    CommandType kind = CommandType.of(command);
    return switch (command) {
      case OperatorCommand.StartWithFlags c ->
          c.flags().isEmpty()
              ? of(CommandKind.START, c.node())
              : of(kind, c.node(), String.join(" ", c.flags()));
      case OperatorCommand.SetWorkload(WorkloadSettings to) ->
          to.enabled()
              ? of(
                  CommandMsg.ACTION_WORKLOAD,
                  CommandMsg.DO_WORKLOAD_ON,
                  to.operationsPerSecond(),
                  to.writePercent())
              : same(CommandMsg.DO_WORKLOAD_OFF);
      case OperatorCommand.RestoreBackup c when c.name().equals(OperatorCommand.LATEST_BACKUP) ->
          of(CommandMsg.ACTION_RESTORE_LATEST, CommandMsg.DO_RESTORE_LATEST);
      case OperatorCommand.ClientWrite c ->
          of(kind, arguments(c).toArray()).withPriority(c.priority());
      case OperatorCommand.ClientRead c ->
          of(kind, arguments(c).toArray()).withPriority(c.priority());
      case OperatorCommand.AddNode(NodeId node, String site) when site != null ->
          of(kind, Text.of(SiteMsg.IN_SITE, node, site));
      case OperatorCommand.ReplaceNode(NodeId node, NodeId with, String site) when site != null ->
          of(kind, node, Text.of(SiteMsg.IN_SITE, with, site));
      case NemesisCommand.DisturbLinks c -> of(c, LinkNames.faultName(c.links(), c.effect()));
      case NemesisCommand.HoldMessages c ->
          of(c, Text.of(CommandMsg.ACTION_HOLD, LinkNames.of(c.links())));
      case NemesisCommand.CatchMessage c ->
          of(c, Text.of(catchMessageKey(c.action()), Wording.of(c.kind())));
      case NemesisCommand.ActOnMessage c -> {
        String message = Long.toString(c.message());
        yield new CommandText(
            MESSAGE_ACTIONS.text(c.action(), message),
            Text.of(CommandMsg.DO_ACT, KindNames.verb(c.action()), message));
      }
      case NemesisCommand.Overload(double factor, _, RetryMode retries, _) when retries != null ->
          new CommandText(
              Text.of(
                  CommandMsg.ACTION_OVERLOAD_RETRIES,
                  factor,
                  DegradationFormatter.of(retries).capitalised()),
              Text.of(CommandMsg.DO_OVERLOAD_RETRIES, factor, DegradationFormatter.of(retries)));
      case SwitchCommand c -> of(c);
      case LogbookCommand c ->
          new CommandText(LogbookEvents.summarize(c), LogbookEvents.summarize(c));
      default -> of(kind, arguments(command).toArray());
    };
  }

  /** The arguments of a command's texts. */
  public static List<Object> arguments(Command command) {
    return format(command.shown());
  }

  /** Puts values into words. It leaves out the duration, and values that no text shows. */
  public static List<Object> format(Arguments arguments) {
    return arguments.values().entrySet().stream()
        .flatMap(each -> Stream.ofNullable(format(each.getKey(), each.getValue())))
        .toList();
  }

  @SuppressWarnings("unchecked") // a component's name tells what its set holds
  private static @Nullable Object format(String name, Object value) {
    return switch (name) {
      case Arguments.DURATION -> null;
      case "key" -> PlainLine.abbreviate((String) value);
      case "groupA", "groupB" -> Wording.of((Collection<NodeId>) value);
      case "links" -> LinkFormatter.of((Collection<Link>) value);
      case "kinds" -> LinkFormatter.messages((Collection<MessageKind>) value);
      default ->
          switch (value) {
            case NodeId node -> Wording.of(node);
            case WorkerTarget worker -> WorkerFormatter.of(worker);
            case LinkEffect effect -> LinkFormatter.of(effect);
            case MessageKind kind -> Wording.of(kind);
            case MessageAction action -> KindNames.verb(action);
            case FileDamage damage -> RecoveryFormatter.of(damage);
            case String _, Number _, Duration _ -> value;
            default -> null;
          };
    };
  }

  /** A command with a name that is shorter than its request. */
  private static CommandText of(Command command, Text name) {
    CommandMsg request = CommandKey.DO.of(CommandType.of(command).word());
    return new CommandText(name, new Text(request, arguments(command)));
  }

  private static CommandText of(CommandType kind, Object... arguments) {
    CommandMsg request = CommandKey.DO.of(kind.word());
    return CommandKey.ACTION
        .find(kind.word())
        .map(name -> of(name, request, arguments))
        .orElseGet(() -> same(request, arguments));
  }

  private static CommandText of(MessageKey name, MessageKey request, Object... arguments) {
    return new CommandText(Text.of(name, arguments), Text.of(request, arguments));
  }

  /** For a command whose name is its request with a capital letter. */
  private static CommandText same(MessageKey request, Object... arguments) {
    return of(new Capitalised(request), request, arguments);
  }

  private static CommandMsg catchMessageKey(MessageAction action) {
    return switch (action) {
      case DROP -> CommandMsg.ACTION_CATCH_DROP;
      case HOLD, RELEASE -> CommandMsg.ACTION_CATCH_HOLD;
      case DUPLICATE -> CommandMsg.ACTION_CATCH_DUPLICATE;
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
                : of(CommandKind.CHOOSE_LEVEL, DegradationFormatter.of(level));
        yield text.withScope(c.local());
      }
      case SwitchCommand.ActivatePolicy c ->
          of(CommandKind.ACTIVATE_POLICY, DegradationFormatter.of(c.policy()));
      case SwitchCommand.SetTolerance c ->
          of(CommandKind.SET_TOLERANCE, DegradationFormatter.of(c.level()));
    };
  }

  private CommandText withPriority(@Nullable RequestPriority priority) {
    if (priority == null) {
      return this;
    }
    Text word = DegradationFormatter.of(priority);
    return new CommandText(
        Text.of(CommandMsg.WITH_PRIORITY, name, word),
        Text.of(CommandMsg.WITH_PRIORITY, request, word));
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
    return alike.size() == 1
            || CommandType.of(alike.getFirst()).description().targets() != Targets.NODES
        ? first
        : withNodes(first, alike.stream().map(command -> Arguments.of(command).node()).toList());
  }

  /** Replaces the first argument, which is the node. */
  public static Text withNodes(Text text, Object nodes) {
    List<Object> arguments = new ArrayList<>(text.arguments());
    arguments.set(0, nodes);
    return new Text(text.key(), arguments);
  }
}
