package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.console.application.state.FaultsState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.LoggedCommand;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Updates the list of faults and the command log. */
final class FaultLedgerReducer {
  private static final long MICROS_PER_MS = 1_000;

  private FaultLedgerReducer() {}

  static FaultsState onFaultChanged(
      FaultsState before, Fact.FaultChanged f, long at, @Nullable CommandId cause) {
    List<InjectedFault> next = new ArrayList<>(before.active());
    int place = 0;
    while (place < next.size() && !next.get(place).id().equals(f.id())) {
      place++;
    }
    InjectedFault was = place < next.size() ? next.remove(place) : null;
    if (f.phase().isActive()) {
      next.add(place, updateFault(was, f, at, cause));
    }
    return new FaultsState(
        next, before.damage(), before.blockedReason(), before.hidden(), before.drill());
  }

  static FaultsState withDamage(FaultsState before, List<InjectedDamage> damage) {
    return before.hidden() || damage.equals(before.damage())
        ? before
        : new FaultsState(before.active(), damage, before.blockedReason(), false, "");
  }

  private static InjectedFault updateFault(
      @Nullable InjectedFault was, Fact.FaultChanged f, long at, @Nullable CommandId cause) {
    Long remaining = f.remainingMs();
    return new InjectedFault(
        f.id(),
        f.fault(),
        f.targets(),
        f.phase(),
        was == null ? at : was.sinceMicros(),
        remaining == null ? null : (Long) (at + remaining * MICROS_PER_MS),
        !f.explanation().isEmpty() ? f.explanation() : was == null ? null : was.evidence(),
        was == null ? cause : was.cause());
  }

  static FaultsState withLockReason(FaultsState before, @Nullable String reason) {
    return new FaultsState(
        before.active(), before.damage(), reason, before.hidden(), before.drill());
  }

  static Chronicle<LoggedCommand> onCommandCompleted(
      Chronicle<LoggedCommand> commands, CommandId id, Outcome outcome, long atMicros) {
    for (int i = commands.size() - 1; i >= 0; i--) {
      LoggedCommand asked = commands.get(i);
      if (asked.id().equals(id)) {
        return commands.with(
            i,
            new LoggedCommand(
                id, asked.command(), asked.requestedAtMicros(), atMicros, outcome, asked.actor()));
      }
    }
    return commands;
  }
}
