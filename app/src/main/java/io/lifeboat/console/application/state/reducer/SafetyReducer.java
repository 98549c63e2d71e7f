package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.checker.Contradiction;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.checker.SafetyFinding;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.SafetyMsg;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.SafetyState.Property;
import io.lifeboat.console.application.state.SafetyState.PropertyResult;
import io.lifeboat.console.application.state.SafetyState.Verdict;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds the results of the safety checks to the state, with their texts. */
final class SafetyReducer {
  private SafetyReducer() {}

  /** The verdicts of this checker. Unchanged ones are shared with the previous state. */
  static SafetyState view(SafetyState before, SafetyChecker was, SafetyChecker now) {
    List<SafetyFinding> old = was.findings();
    List<SafetyFinding> next = now.findings();
    if (before.judgements().size() == next.size() + 1 && next.equals(old)) {
      return before;
    }
    List<PropertyResult> judgements = new ArrayList<>();
    for (int i = 0; i < next.size(); i++) {
      boolean same =
          old.size() == next.size()
              && i < before.judgements().size()
              && Objects.equals(next.get(i), old.get(i));
      judgements.add(same ? before.judgements().get(i) : judgement(next.get(i)));
    }
    judgements.add(OperationsReducer.judgement(before));
    return new SafetyState(judgements, before.conflict());
  }

  /** The newly violated properties, each as an event. */
  static List<ClusterEvent> violationEvents(
      SafetyState before, SafetyState after, long at, long sequence) {
    List<ClusterEvent> events = new ArrayList<>();
    for (PropertyResult result : after.judgements()) {
      boolean news =
          result.verdict() == Verdict.BROKEN && before.verdict(result.property()) != Verdict.BROKEN;
      if (news) {
        events.add(
            new ClusterEvent(
                sequence,
                at,
                ClusterEvent.Category.STATE,
                ClusterEvent.Severity.ABNORMAL,
                Text.of(SafetyMsg.BROKEN, Wording.of(result.property())),
                Text.of(
                    result.property() == Property.LINEARIZABILITY
                        ? SafetyMsg.LINEARIZABILITY_WHY
                        : SafetyMsg.BROKEN_WHY,
                    result.evidence()),
                Set.of(),
                null));
      }
    }
    return events;
  }

  private static PropertyResult judgement(SafetyFinding finding) {
    Contradiction contradiction = finding.contradiction();
    return new PropertyResult(
        switch (finding.property()) {
          case ELECTION_SAFETY -> Property.ELECTION_SAFETY;
          case LEADER_APPEND_ONLY -> Property.LEADER_APPEND_ONLY;
          case LOG_MATCHING -> Property.LOG_MATCHING;
          case ONE_DECREE_PER_SLOT -> Property.ONE_DECREE_PER_SLOT;
          case LEADER_COMPLETENESS -> Property.LEADER_COMPLETENESS;
          case STATE_MACHINE_SAFETY -> Property.STATE_MACHINE_SAFETY;
        },
        switch (finding.verdict()) {
          case HOLDS -> Verdict.HOLDS;
          case BROKEN -> Verdict.BROKEN;
          case NOT_KNOWN -> Verdict.NOT_KNOWN;
        },
        contradiction == null ? evidence(finding) : describe(contradiction),
        contradiction == null ? List.of() : contradiction.sequences(),
        finding.brokenAtMicros());
  }

  private static Text evidence(SafetyFinding finding) {
    Text seen =
        finding.compared() == 0
            ? Text.of(noEvidenceMessage(finding))
            : Text.of(evidenceMessage(finding), finding.compared(), finding.from(), finding.to());
    return finding.missing() == 0
        ? seen
        : Text.of(SafetyMsg.FACTS_MISSING, seen, finding.missing());
  }

  private static SafetyMsg noEvidenceMessage(SafetyFinding finding) {
    return switch (finding.property()) {
      case ELECTION_SAFETY -> SafetyMsg.NO_LEADER;
      case LEADER_APPEND_ONLY -> SafetyMsg.NO_LEADERS_LOG;
      case LOG_MATCHING -> SafetyMsg.NO_COMMON_ENTRY;
      case ONE_DECREE_PER_SLOT -> SafetyMsg.NO_COMMON_SLOTS;
      case LEADER_COMPLETENESS -> SafetyMsg.NO_LATER_LEADER;
      case STATE_MACHINE_SAFETY -> SafetyMsg.NO_COMMON_INDEX;
    };
  }

  private static SafetyMsg evidenceMessage(SafetyFinding finding) {
    return switch (finding.property()) {
      case ELECTION_SAFETY -> SafetyMsg.EACH_TERM_ONE_LEADER;
      case LEADER_APPEND_ONLY -> SafetyMsg.LEADERS_ONLY_APPENDED;
      case LOG_MATCHING -> SafetyMsg.LOGS_MATCH;
      case ONE_DECREE_PER_SLOT -> SafetyMsg.DECREES_EQUAL;
      case LEADER_COMPLETENESS -> SafetyMsg.LEADERS_HAD_COMMITTED;
      case STATE_MACHINE_SAFETY -> SafetyMsg.STATES_EQUAL;
    };
  }

  private static Text describe(Contradiction contradiction) {
    long first = contradiction.sequences().getFirst();
    long second = contradiction.sequences().getLast();
    return switch (contradiction) {
      case Contradiction.TwoLeaders c ->
          Text.of(SafetyMsg.TWO_LEADERS, c.term(), c.one(), first, c.other(), second);
      case Contradiction.ShorterLog c ->
          Text.of(
              SafetyMsg.SHORTER_LOG,
              c.leader(),
              c.term(),
              c.lastIndex(),
              first,
              c.nowLastIndex(),
              second);
      case Contradiction.RewrittenLog c ->
          Text.of(
              SafetyMsg.REWRITTEN_LOG,
              c.leader(),
              c.term(),
              c.index(),
              c.was(),
              first,
              c.now(),
              second);
      case Contradiction.DifferentPrefixes c ->
          Text.of(
              SafetyMsg.DIFFERENT_PREFIXES,
              c.one(),
              first,
              c.other(),
              second,
              c.sharedTerm(),
              c.sharedIndex(),
              c.index(),
              c.termOfOne(),
              c.termOfOther());
      case Contradiction.DifferentEntries c ->
          Text.of(
              SafetyMsg.DIFFERENT_ENTRIES,
              c.fromIndex(),
              c.toIndex(),
              c.one(),
              first,
              c.other(),
              second);
      case Contradiction.MissingEntry c -> describeMissingEntry(c, c.found(), first, second);
      case Contradiction.DifferentStates c ->
          Text.of(
              SafetyMsg.DIFFERENT_STATES,
              c.index(),
              c.one(),
              c.digestOfOne(),
              first,
              c.other(),
              c.digestOfOther(),
              second);
    };
  }

  private static Text describeMissingEntry(
      Contradiction.MissingEntry c, @Nullable Long found, long first, long second) {
    return found == null
        ? Text.of(
            SafetyMsg.MISSING_ENTRY,
            c.committedBy(),
            c.index(),
            c.term(),
            first,
            c.leader(),
            c.leaderTerm(),
            second)
        : Text.of(
            SafetyMsg.OTHER_ENTRY,
            c.committedBy(),
            c.index(),
            c.term(),
            first,
            c.leader(),
            c.leaderTerm(),
            second,
            found);
  }
}
