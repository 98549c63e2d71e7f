package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.quorum.InjectedDamage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the replicas hold, and what a person last did to it.
 *
 * @param values null in recordings of earlier versions
 */
public record ReplicasState(
    Fact.@Nullable ValuesSampled values,
    @Nullable HandRequest request,
    @Nullable DamageProgress damage) {
  static final ReplicasState NONE = new ReplicasState(null, null, null);

  /** A read or write by hand. Its outcome is null while it is in progress. */
  public record HandRequest(
      CommandId id,
      Command command,
      @Nullable Outcome outcome,
      Fact.@Nullable RequestAnswered answer) {}

  /** Returns this object if the fact adds nothing. */
  public ReplicasState next(Fact fact, long atMicros) {
    return switch (fact) {
      case Fact.ValuesSampled f -> new ReplicasState(f, request, damage);
      // The last answer is about data that has been replaced.
      case Fact.BackupRestored _, Fact.QuorumRecovered _, Fact.HistoryRestarted _ ->
          new ReplicasState(values, null, damage);
      // This switch decides whether an answer is marked as stale, but not in retrospect.
      case Fact.SwitchChanged f when f.name() == SwitchName.QUORUM_READS ->
          new ReplicasState(values, null, damage);
      case Fact.CommandRequested f when isRequest(f.command()) ->
          with(new HandRequest(f.id(), f.command(), null, null));
      case Fact.RequestAnswered f when request != null && request.id.equals(f.id()) ->
          with(new HandRequest(f.id(), request.command, request.outcome, f));
      case Fact.CommandCompleted f when request != null && request.id.equals(f.id()) ->
          with(new HandRequest(f.id(), request.command, f.outcome(), request.answer));
      case Fact.FaultChanged f when f.phase() == FaultPhase.VERIFIED && f.fault().isDamage() ->
          with(
              new DamageProgress(
                  new InjectedDamage(f.fault(), f.targets().getFirst(), atMicros),
                  null,
                  null,
                  null));
      default -> damage == null ? this : with(damage.next(fact, atMicros));
    };
  }

  /**
   * A value of a replica that a majority contradicts.
   *
   * @param right what the majority holds for the same write
   */
  public record WrongValue(String key, String value, String right) {}

  /** The first among the sampled keys. Long values may differ only beyond the sampled part. */
  public Optional<WrongValue> findWrongValue(NodeId node, int quorum) {
    for (KeySample key : values == null ? List.<KeySample>of() : values.keys()) {
      KeySample.Held own = key.heldBy(node).orElse(null);
      for (KeySample.Held other : key.values()) {
        if (own != null
            && other.nodes().size() >= quorum
            && other.version() == own.version()
            && !other.value().equals(own.value())) {
          return Optional.of(new WrongValue(key.key(), own.value(), other.value()));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isRequest(Command command) {
    return command instanceof OperatorCommand.ClientWrite
        || command instanceof OperatorCommand.ClientRead
        || command instanceof OperatorCommand.LocalRead;
  }

  private ReplicasState with(HandRequest next) {
    return new ReplicasState(values, next, damage);
  }

  private ReplicasState with(DamageProgress next) {
    return next.equals(damage) ? this : new ReplicasState(values, request, next);
  }
}
