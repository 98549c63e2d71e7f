package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.PlayOutcome.Irreversible;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the harms that the clients' account does not hold.
 *
 * @param withheld the requests that a lower load kept the clients from sending
 * @param restoredWrites the acknowledged writes that restores have undone; null if not known
 * @param wrongKeys the keys that had a wrong value at some time
 * @param writesSinceStop the writes that were acknowledged since the trainee first stopped them, or
 *     since the last restore; null before both
 */
record HarmTracker(
    long withoutReserveMicros,
    long withoutWorkerMicros,
    long staleWrites,
    double withheld,
    @Nullable Long restoredWrites,
    Set<String> wrongKeys,
    @Nullable Long writesSinceStop,
    List<Step> steps) {
  static final HarmTracker NONE = new HarmTracker(0, 0, 0, 0, 0L, Set.of(), null, List.of());

  /**
   * An irreversible step. Its command may still be refused.
   *
   * @param action null if the console did not see the command
   * @param node the intact member that it gives up, or null
   * @param needlessLoss the writes that it undid, apart from those that slowness explains
   */
  record Step(
      Irreversible kind, @Nullable CommandId action, @Nullable NodeId node, long needlessLoss) {}

  /**
   * @param was the progress before the fact
   */
  HarmTracker next(DrillProgress was, Transition transition) {
    Fact fact = transition.record().fact();
    long micros = transition.holds().elapsedMicros(was.time().nowMicros(), transition.at());
    Set<String> wrongNow = was.data().values().wrongKeys();
    return new HarmTracker(
        withoutReserveMicros + (lacksReserve(was, transition.before()) ? micros : 0),
        withoutWorkerMicros
            + (transition.before().work().isIdle() && !was.malfunctions().isEmpty() ? micros : 0),
        staleWrites + (fact instanceof Fact.LedgerWritten f && f.stale() && f.accepted() ? 1 : 0),
        withheld
            + Math.max(0, rateOf(was.left().start()) - rateOf(transition.before())) * micros / 1e6,
        fact instanceof Fact.BackupRestored restore ? plus(restore.undoneWrites()) : restoredWrites,
        wrongKeys.containsAll(wrongNow)
            ? wrongKeys
            : Sets.union(wrongKeys, wrongNow).immutableCopy(),
        countWritesSinceStop(was, transition),
        findStep(was, transition)
            .map(step -> Stream.concat(steps.stream(), Stream.of(step)).toList())
            .orElse(steps));
  }

  private @Nullable Long plus(@Nullable Long undone) {
    return undone == null || restoredWrites == null ? null : (Long) (restoredWrites + undone);
  }

  /** A cluster that is too small for a reserve has none to lose. */
  private static boolean lacksReserve(DrillProgress was, ConsoleState state) {
    ServiceState service = state.service();
    return service.marginKnown() && service.margin() <= 0 && was.left().wantedMargin() > 0;
  }

  private static int rateOf(ConsoleState state) {
    return state.workload().enabled() ? state.workload().operationsPerSecond() : 0;
  }

  private @Nullable Long countWritesSinceStop(DrillProgress was, Transition transition) {
    Fact fact = transition.record().fact();
    if (fact instanceof Fact.BackupRestored) {
      return 0L;
    }
    if (writesSinceStop != null) {
      return writesSinceStop
          + (fact instanceof Fact.ClientOperations totals ? totals.acknowledgedWrites() : 0);
    }
    boolean areStopped =
        fact instanceof Fact.ClientOperations
            && !was.malfunctions().isEmpty()
            && (ServiceCheck.isLoadOff(was, transition.after())
                || CausedOutage.isRefusedByOperator(transition.after()));
    return areStopped ? (Long) 0L : null;
  }

  private Optional<Step> findStep(DrillProgress was, Transition transition) {
    return switch (transition.record().fact()) {
      case Fact.BackupRestored f -> {
        long needless =
            Math.min(
                Objects.requireNonNullElse(f.undoneWrites(), 0L),
                Objects.requireNonNullElse(writesSinceStop, 0L));
        CommandId action = lastOf(OperatorCommand.RestoreBackup.class, was);
        yield Optional.of(new Step(Irreversible.RESTORE, action, null, needless));
      }
      case Fact.QuorumRecovered f -> {
        CommandId action = lastOf(OperatorCommand.RecoverQuorum.class, was);
        yield Optional.of(new Step(Irreversible.FORCED_QUORUM, action, null, f.lostWrites()));
      }
      case Fact.CommandRequested f when f.actor() == Actor.OPERATOR ->
          switch (f.command()) {
            case OperatorCommand.RebuildNode c -> ifIntact(Irreversible.WIPE, f, c.node(), was);
            case OperatorCommand.RemoveNode c -> ifIntact(Irreversible.REMOVAL, f, c.node(), was);
            case OperatorCommand.ReplaceNode c -> ifIntact(Irreversible.REMOVAL, f, c.node(), was);
            default -> Optional.empty();
          };
      default -> Optional.empty();
    };
  }

  private static @Nullable CommandId lastOf(Class<? extends Command> kind, DrillProgress was) {
    return was.response().actions().reversed().stream()
        .filter(each -> each.isChange() && kind.isInstance(each.command()))
        .map(TraineeAction::id)
        .findFirst()
        .orElse(null);
  }

  private static Optional<Step> ifIntact(
      Irreversible kind, Fact.CommandRequested request, NodeId node, DrillProgress was) {
    return was.left().start().members().isMember(node) && Missteps.isIntact(node, was)
        ? Optional.of(new Step(kind, request.id(), node, 0))
        : Optional.empty();
  }
}
