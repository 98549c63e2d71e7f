package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityFacts;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.JudgementLimit;
import io.lifeboat.console.application.state.SafetyMsg;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.SafetyState.Property;
import io.lifeboat.console.application.state.SafetyState.PropertyResult;
import io.lifeboat.console.application.state.SafetyState.Verdict;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the verdict on client operations to Raft's safety properties. */
final class OperationsReducer {
  private static final ConflictFormatter WORDS = new ConflictFormatter(true);

  /** The verdict before the first check, and for recordings without operations. */
  private static final PropertyResult NOT_KNOWN =
      new PropertyResult(
          Property.LINEARIZABILITY,
          Verdict.NOT_KNOWN,
          Text.of(SafetyMsg.NO_OPERATION),
          List.of(),
          null);

  private static final KeysByName<JudgementLimit> LIMITS =
      KeysByName.of(JudgementLimit.class, SafetyMsg.class, "limit-*");

  private OperationsReducer() {}

  /** The current verdict. */
  static PropertyResult judgement(SafetyState safety) {
    List<PropertyResult> all = safety.judgements();
    return !all.isEmpty() && all.getLast().property() == Property.LINEARIZABILITY
        ? all.getLast()
        : NOT_KNOWN;
  }

  /** A new run starts without operations. */
  static SafetyState onRunStarted(SafetyState before) {
    return with(before, NOT_KNOWN, null);
  }

  static SafetyState onOperationsChecked(
      SafetyState before, Fact.OperationsJudged fact, FactRecord record) {
    HistoryConflict conflict = LinearizabilityFacts.conflict(fact).orElse(null);
    Verdict verdict =
        switch (LinearizabilityFacts.verdict(fact)) {
          case HOLDS -> Verdict.HOLDS;
          case BROKEN -> Verdict.BROKEN;
          case NOT_KNOWN -> Verdict.NOT_KNOWN;
        };
    boolean broken = verdict == Verdict.BROKEN;
    PropertyResult result =
        new PropertyResult(
            Property.LINEARIZABILITY,
            verdict,
            conflict == null
                ? evidence(fact)
                : Text.of(SafetyMsg.CONFLICT, conflict.culprit().key(), WORDS.describe(conflict)),
            broken ? List.of(record.sequence()) : List.of(),
            broken ? (Long) record.atMicros() : null);
    return with(before, result, conflict);
  }

  private static SafetyState with(
      SafetyState before, PropertyResult result, @Nullable HistoryConflict conflict) {
    List<PropertyResult> judgements = new ArrayList<>(before.judgements());
    judgements.removeIf(other -> other.property() == Property.LINEARIZABILITY);
    judgements.add(result);
    return new SafetyState(judgements, conflict);
  }

  private static Text evidence(Fact.OperationsJudged fact) {
    JudgementLimit limit = fact.limit();
    Text seen =
        limit != null
            ? LIMITS.text(limit)
            : fact.operations() == 0
                ? Text.of(SafetyMsg.NO_OPERATION)
                : Text.of(SafetyMsg.LEGAL_ORDER, fact.operations(), fact.keys());
    return fact.notFollowed() == 0
        ? seen
        : Text.of(SafetyMsg.NOT_FOLLOWED, seen, fact.notFollowed());
  }
}
