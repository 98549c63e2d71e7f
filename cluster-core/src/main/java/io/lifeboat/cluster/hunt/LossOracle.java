package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationConflict;
import io.lifeboat.cluster.scenario.ScenarioReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A quorum recovery may lose writes, if it announces them before and counts them afterwards. */
final class LossOracle {
  /** A write that took longer may have been sent to several leaders. */
  private static final long ONE_ATTEMPT_MICROS = 100_000;

  /** How old a node's commit index may be when it is reported. */
  private static final long REPORT_MICROS = 200_000;

  private final List<FactRecord> facts;
  private final List<ClientOperation> operations = new ArrayList<>();
  private final TreeSet<Long> leaderChanges = new TreeSet<>();
  private final TreeSet<Long> recoveries = new TreeSet<>();
  private final Map<CommandId, Restore> restores = new HashMap<>();
  private @Nullable OperationConflict conflict;
  private boolean allFollowed = true;
  private long countedLosses;

  /** When a restore may have taken effect. */
  private record Restore(long from, long until) {}

  LossOracle(List<FactRecord> facts) {
    this.facts = facts;
    for (FactRecord record : facts) {
      long at = record.atMicros();
      switch (record.fact()) {
        case Fact.OperationHistory f -> {
          operations.addAll(f.operations());
          allFollowed &= f.notFollowed() == 0;
        }
        case Fact.OperationsJudged f -> conflict = f.conflict();
        case Fact.LeaderElected _, Fact.SteppedDown _ -> leaderChanges.add(at);
        case Fact.QuorumRecovered f -> {
          recoveries.add(at);
          countedLosses += f.lostWrites();
        }
        case Fact.CommandRequested f when f.command() instanceof OperatorCommand.RestoreBackup ->
            restores.put(f.id(), new Restore(at, Long.MAX_VALUE));
        case Fact.CommandCompleted f when f.outcome() instanceof Outcome.Fail ->
            restores.remove(f.id());
        case Fact.CommandCompleted f when f.outcome() instanceof Outcome.Ok ->
            restores.computeIfPresent(f.id(), (_, open) -> new Restore(open.from, at));
        default -> {
          // Other facts say nothing about lost writes.
        }
      }
    }
  }

  List<Symptom> judge(LossPreview preview) {
    List<Symptom> symptoms = new ArrayList<>();
    for (FactRecord record : facts) {
      if (record.fact() instanceof Fact.QuorumRecovered recovery) {
        ObservedLoss loss =
            ObservedLoss.of(operations, period(record.atMicros()), this::maybeRetried);
        List<FactRecord> before =
            facts.stream()
                .takeWhile(each -> !Objects.equals(each.cause(), record.cause()))
                .toList();
        checkCount(recovery, loss).ifPresent(symptoms::add);
        checkPreview(recovery.node(), loss, before, preview).ifPresent(symptoms::add);
      }
    }
    return symptoms;
  }

  private Optional<Symptom> checkCount(Fact.QuorumRecovered recovery, ObservedLoss loss) {
    boolean tooFew = recovery.lostWrites() < loss.certain().size();
    if (!tooFew && (recovery.lostWrites() <= loss.most() || !allFollowed)) {
      return Optional.empty();
    }
    return Optional.of(
        Symptom.of(
            Symptom.Kind.LOSS_MISCOUNTED,
            tooFew ? "too few" : "too many",
            String.format(
                Locale.ROOT,
                "The recovery from %s counted %d, but the clients' answers show %d to %d.",
                recovery.node(),
                recovery.lostWrites(),
                loss.certain().size(),
                loss.most())));
  }

  /** A preview cannot know what a leader committed after the last report. */
  private static Optional<Symptom> checkPreview(
      NodeId survivor, ObservedLoss loss, List<FactRecord> before, LossPreview preview) {
    long highest = 0;
    long reportedAt = 0;
    for (FactRecord record : before) {
      if (record.fact() instanceof Fact.QuorumRecovered) {
        highest = 0;
      } else if (record.fact() instanceof Fact.NodeLevels f
          && f.node().equals(f.leader())
          && f.commitIndex() > highest) {
        highest = f.commitIndex();
        reportedAt = record.atMicros();
      }
    }
    long knownUntil = reportedAt - REPORT_MICROS;
    long known =
        loss.certain().stream()
            .filter(operation -> ObservedLoss.end(operation) < knownUntil)
            .count();
    long announced = known == 0 ? 0 : preview.lostEntries(before, survivor);
    return announced >= known
        ? Optional.empty()
        : Optional.of(
            Symptom.of(
                Symptom.Kind.LOSS_UNANNOUNCED,
                "",
                String.format(
                    Locale.ROOT,
                    "The preview for %s announced %d lost entries, but at least %d writes were"
                        + " lost.",
                    survivor,
                    announced,
                    known)));
  }

  private ObservedLoss.Period period(long at) {
    long from = Objects.requireNonNullElse(recoveries.lower(at), 0L);
    long until = Objects.requireNonNullElse(recoveries.higher(at), Long.MAX_VALUE);
    boolean restored = false;
    for (Restore restore : restores.values()) {
      if (restore.from < at) {
        restored = true;
        from = Math.max(from, restore.until);
      } else {
        until = Math.min(until, restore.from);
      }
    }
    return new ObservedLoss.Period(from, at, until, restored);
  }

  private boolean maybeRetried(ClientOperation operation) {
    long end = ObservedLoss.end(operation);
    return end - operation.calledMicros() > ONE_ATTEMPT_MICROS
        || !leaderChanges.subSet(operation.calledMicros(), end).isEmpty();
  }

  /** Whether the recoveries explain why this check is broken. */
  boolean explains(String check, ScenarioReport.Operations totals) {
    if (check.equals(PlanGenerator.WRITES_READABLE)) {
      return countedLosses > 0
          && Objects.equals(totals.lostAcknowledged(), countedLosses)
          && Objects.equals(totals.doubled(), 0L);
    }
    if (!check.equals(LinearizabilityResult.CHECK_NAME) || conflict == null) {
      return false;
    }
    // Even without a count, a value that was read but never acknowledged may be gone.
    List<ClientOperation> involved = conflict.operations();
    return recoveries.stream()
        .anyMatch(at ->
            involved.stream().anyMatch(operation -> operation.calledMicros() < at)
                && involved.stream()
                    .anyMatch(operation ->
                        operation.endedMicros() != null && ObservedLoss.end(operation) > at));
  }
}
