package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.FaultFormatter;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ledger of active faults, with whole seconds left, and of the damage that faults left. */
record LedgerViewModel(List<Entry> entries) {

  /**
   * One fault.
   *
   * @param revert the command that reverts it alone
   */
  record Entry(
      String id,
      Text name,
      Text phase,
      Text timeLeft,
      boolean verified,
      @Nullable Text evidence,
      Command revert) {}

  static LedgerViewModel of(ConsoleState state) {
    Stream<Entry> faults =
        state.faults().stream()
            .filter(fault -> fault.phase().isActive())
            .map(fault -> entry(fault, state));
    Map<NodeId, Entry> latestDamage = new TreeMap<>();
    state.ledger().damage().forEach(damage -> latestDamage.put(damage.node(), entry(damage)));
    return new LedgerViewModel(Stream.concat(faults, latestDamage.values().stream()).toList());
  }

  private static Entry entry(InjectedDamage damage) {
    return new Entry(
        damage.node().value(),
        FaultKindNames.noun(damage.kind(), List.of(damage.node())),
        Text.of(UiMsg.LEDGER_DAMAGED),
        Text.of(UiMsg.LEFT_UNTIL_REPAIRED),
        true,
        null,
        new RebuildNode(damage.node()));
  }

  private static Entry entry(InjectedFault fault, ConsoleState state) {
    return new Entry(
        fault.id(),
        FaultNames.of(fault, state),
        FaultFormatter.phase(fault.phase()),
        timeLeft(fault, state.nowMicros()),
        fault.phase() == FaultPhase.VERIFIED,
        fault.evidence() == null
            ? null
            : Text.of(UiMsg.LEDGER_EVIDENCE, Phrases.toText(fault.evidence())),
        new RevertFault(fault.id()));
  }

  private static Text timeLeft(InjectedFault fault, long nowMicros) {
    Long expires = fault.expiresAtMicros();
    return expires == null
        ? Text.of(UiMsg.LEFT_UNTIL_REVERTED)
        : Text.of(UiMsg.LEFT_SECONDS, secondsLeft(expires, nowMicros));
  }

  static long secondsLeft(long expiresAtMicros, long nowMicros) {
    return Math.max(0, Math.ceilDiv(expiresAtMicros - nowMicros, 1_000_000L));
  }
}
