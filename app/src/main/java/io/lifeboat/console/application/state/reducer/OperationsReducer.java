package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.checker.linearizability.JudgedOperations;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.JudgementLimit;
import io.lifeboat.console.application.recording.linearizability.ConflictWords;
import io.lifeboat.console.application.state.SafetyMsg;
import io.lifeboat.console.application.state.SafetyView;
import io.lifeboat.console.application.state.SafetyView.Judgement;
import io.lifeboat.console.application.state.SafetyView.Property;
import io.lifeboat.console.application.state.SafetyView.Verdict;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the verdict on client operations to Raft's safety properties. */
final class OperationsReducer {
  private static final ConflictWords WORDS = new ConflictWords(true);

  /** The verdict before the first check, and for recordings without operations. */
  private static final Judgement NOT_KNOWN =
      new Judgement(
          Property.LINEARIZABILITY,
          Verdict.NOT_KNOWN,
          0,
          Text.of(SafetyMsg.NO_OPERATION),
          List.of(),
          null);

  private OperationsReducer() {}

  /** The current verdict. */
  static Judgement judgement(SafetyView view) {
    List<Judgement> all = view.judgements();
    return !all.isEmpty() && all.getLast().property() == Property.LINEARIZABILITY
        ? all.getLast()
        : NOT_KNOWN;
  }

  /** A new run starts without operations. */
  static SafetyView started(SafetyView before) {
    return with(before, NOT_KNOWN, null);
  }

  static SafetyView judged(SafetyView before, Fact.OperationsJudged fact, FactRecord record) {
    HistoryConflict conflict = JudgedOperations.conflict(fact).orElse(null);
    Verdict verdict =
        switch (JudgedOperations.verdict(fact)) {
          case HOLDS -> Verdict.HOLDS;
          case BROKEN -> Verdict.BROKEN;
          case NOT_KNOWN -> Verdict.NOT_KNOWN;
        };
    boolean broken = verdict == Verdict.BROKEN;
    Judgement judgement =
        new Judgement(
            Property.LINEARIZABILITY,
            verdict,
            fact.operations(),
            conflict == null
                ? evidence(fact)
                : Text.of(SafetyMsg.CONFLICT, conflict.culprit().key(), WORDS.sentence(conflict)),
            broken ? List.of(record.sequence()) : List.of(),
            broken ? (Long) record.atMicros() : null);
    return with(before, judgement, conflict);
  }

  private static SafetyView with(
      SafetyView before, Judgement judgement, @Nullable HistoryConflict conflict) {
    List<Judgement> judgements = new ArrayList<>(before.judgements());
    judgements.removeIf(other -> other.property() == Property.LINEARIZABILITY);
    judgements.add(judgement);
    return new SafetyView(judgements, conflict);
  }

  private static Text evidence(Fact.OperationsJudged fact) {
    JudgementLimit limit = fact.limit();
    Text seen =
        limit != null
            ? Text.of(
                switch (limit) {
                  case ORDERS -> SafetyMsg.LIMIT_ORDERS;
                  case TIME -> SafetyMsg.LIMIT_TIME;
                  case OPERATIONS -> SafetyMsg.LIMIT_OPERATIONS;
                })
            : fact.operations() == 0
                ? Text.of(SafetyMsg.NO_OPERATION)
                : Text.of(SafetyMsg.LEGAL_ORDER, fact.operations(), fact.keys());
    return fact.notFollowed() == 0
        ? seen
        : Text.of(SafetyMsg.NOT_FOLLOWED, seen, fact.notFollowed());
  }
}
