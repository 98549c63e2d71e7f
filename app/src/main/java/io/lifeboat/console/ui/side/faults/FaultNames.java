package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.HoldMessages;
import io.lifeboat.cluster.command.NemesisCommand.OnLinks;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.LinkFormatter;
import io.lifeboat.console.application.state.narration.LinkNames;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/** Names an active fault, including its command's parameters. */
public final class FaultNames {
  private FaultNames() {}

  /**
   * Names the fault with its parameters if its command is still in the log, otherwise by its kind
   * and targets.
   */
  public static Text of(InjectedFault fault, ConsoleState state) {
    return state
        .commandOf(fault)
        .flatMap(FaultNames::of)
        .orElseGet(() -> FaultKindNames.label(fault.kind(), fault.targets()));
  }

  /** A name for a chip. The targets of a fault on links are all their ends, which say little. */
  static Text brief(InjectedFault fault, ConsoleState state) {
    return switch (state.commandOf(fault).orElse(null)) {
      case DisturbLinks c ->
          Text.of(FactsMsg.EFFECT_ON, LinkNames.of(c.links()), LinkFormatter.of(c.effect()));
      case HoldMessages c ->
          Text.of(FactsMsg.EFFECT_ON, LinkNames.of(c.links()), Text.of(NemesisMsg.LEDGER_HELD));
      case Overload c when c.factor() <= 1 -> Text.of(CommandMsg.LISTED_OVERLOAD, c.factor());
      case null, default -> FaultKindNames.noun(fault.kind(), fault.targets());
    };
  }

  private static Optional<Text> of(Command command) {
    return switch (command) {
      case DisturbLinks c -> Optional.of(describeMessageFault(c, LinkFormatter.of(c.effect())));
      case HoldMessages c -> Optional.of(describeMessageFault(c, Text.of(NemesisMsg.LEDGER_HELD)));
      case Overload c when c.retries() != null -> Optional.of(CommandText.of(c).name());
      default ->
          CommandKey.LISTED
              .find(CommandType.of(command).word())
              .map(key -> new Text(key, CommandText.arguments(command)));
    };
  }

  private static Text describeMessageFault(OnLinks fault, Object effect) {
    return fault.kinds().isEmpty()
        ? Text.of(NemesisMsg.LEDGER_ALL_MESSAGES, LinkFormatter.of(fault.links()), effect)
        : Text.of(
            NemesisMsg.LEDGER_SOME_MESSAGES,
            LinkFormatter.of(fault.links()),
            LinkFormatter.messages(fault.kinds()),
            effect);
  }
}
