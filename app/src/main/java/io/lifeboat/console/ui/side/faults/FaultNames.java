package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.BridgeNodes;
import io.lifeboat.cluster.command.NemesisCommand.CatchMessage;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.FlapLeader;
import io.lifeboat.cluster.command.NemesisCommand.HoldMessages;
import io.lifeboat.cluster.command.NemesisCommand.HotKey;
import io.lifeboat.cluster.command.NemesisCommand.LoadBurst;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.SlowClient;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.KindNames;
import io.lifeboat.console.application.state.narration.LinkFormatter;
import io.lifeboat.console.application.state.narration.LinkNames;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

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
        .orElseGet(() -> FaultKindNames.label(fault.kindWord(), fault.targets()));
  }

  /** A name for a chip. The targets of a fault on links are all their ends, which say little. */
  static Text brief(InjectedFault fault, ConsoleState state) {
    return switch (state.commandOf(fault).orElse(null)) {
      case DisturbLinks c ->
          Text.of(FactsMsg.EFFECT_ON, LinkNames.of(c.links()), LinkFormatter.of(c.effect()));
      case HoldMessages c ->
          Text.of(FactsMsg.EFFECT_ON, LinkNames.of(c.links()), Text.of(NemesisMsg.LEDGER_HELD));
      case Overload c when c.factor() <= 1 -> Text.of(NemesisMsg.LEDGER_OVERLOAD, c.factor());
      case null, default -> FaultKindNames.noun(fault.kindWord(), fault.targets());
    };
  }

  private static Optional<Text> of(Command command) {
    return Optional.ofNullable(
        switch (command) {
          case PartitionNodes c ->
              Text.of(NemesisMsg.LEDGER_PARTITION, Wording.of(c.groupA()), Wording.of(c.groupB()));
          case BridgeNodes c -> Text.of(CommandMsg.ACTIVE_BRIDGE, c.bridge());
          case DisturbLinks c ->
              describeMessageFault(c.links(), c.kinds(), LinkFormatter.of(c.effect()));
          case HoldMessages c ->
              describeMessageFault(c.links(), c.kinds(), Text.of(NemesisMsg.LEDGER_HELD));
          case CatchMessage c ->
              Text.of(
                  NemesisMsg.LEDGER_CATCH,
                  Wording.of(c.kind()),
                  Wording.of(c.from()),
                  Wording.of(c.to()),
                  KindNames.verb(c.action()));
          case FlapLeader c -> Text.of(NemesisMsg.LEDGER_FLAP, Duration.ofMillis(c.periodMs()));
          case LoadBurst c -> Text.of(NemesisMsg.LEDGER_BURST, c.operationsPerSecond());
          case Overload c when c.retries() != null -> CommandText.of(c).name();
          case Overload c -> Text.of(NemesisMsg.LEDGER_OVERLOAD, c.factor());
          case SlowClient c -> Text.of(NemesisMsg.LEDGER_SLOW_CLIENT, LinkFormatter.of(c.effect()));
          case HotKey c -> Text.of(NemesisMsg.LEDGER_HOT_KEY, c.percent());
          case DamageFiles c ->
              Text.of(CommandMsg.ACTION_DAMAGE_FILES, c.node(), RecoveryFormatter.of(c.damage()));
          default -> null;
        });
  }

  private static Text describeMessageFault(Set<Link> links, Set<MessageKind> kinds, Object effect) {
    return kinds.isEmpty()
        ? Text.of(NemesisMsg.LEDGER_ALL_MESSAGES, LinkFormatter.of(links), effect)
        : Text.of(
            NemesisMsg.LEDGER_SOME_MESSAGES,
            LinkFormatter.of(links),
            LinkFormatter.messages(kinds),
            effect);
  }
}
