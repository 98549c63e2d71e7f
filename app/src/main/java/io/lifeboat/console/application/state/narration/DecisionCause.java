package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.DegradationState.Change;
import io.lifeboat.console.application.state.DegradationState.TraceEntry;
import io.lifeboat.console.application.text.DegradationMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;

/** Says why the handling of requests has changed. */
public final class DecisionCause {
  private static final KeysByName<HealthInput> INPUTS =
      KeysByName.of(HealthInput.class, DegradationMsg.class, "health-*");

  private DecisionCause() {}

  /** One or two sentences. */
  public static Text of(TraceEntry entry) {
    List<Change> changes = entry.changes();
    if (changes.stream().anyMatch(change -> change.cause() == TreatmentCause.LOADING)) {
      return Text.of(DegradationMsg.WHY_LOADING);
    }
    if (entry.isFirst()) {
      return Text.of(DegradationMsg.WHY_FIRST);
    }
    if (changes.stream().anyMatch(change -> change.causeBefore() == TreatmentCause.LOADING)) {
      return Text.of(DegradationMsg.WHY_LOADED);
    }
    DecisionBasis basis = entry.basis();
    if (changes.stream().anyMatch(change -> change.cause() == TreatmentCause.NO_QUORUM)) {
      return Text.of(DegradationMsg.WHY_NO_QUORUM);
    }
    if (basis != null) {
      Text byPolicy =
          basis.before() == null
              ? Text.of(DegradationMsg.WHY_NEW_RULES)
              : basis.inputs().isEmpty()
                  ? Text.of(DegradationMsg.WHY_NO_SINGLE_INPUT)
                  : Text.of(DegradationMsg.WHY_POLICY, describeChanges(basis, basis.before()));
      return changes.stream().anyMatch(change -> change.cause() == TreatmentCause.SWITCH)
          ? Text.of(DegradationMsg.WHY_PARTLY_SWITCH, byPolicy)
          : byPolicy;
    }
    return Text.of(
        changes.stream()
            .map(DecisionCause::ofOverride)
            .flatMap(Optional::stream)
            .findFirst()
            .orElse(
                changes.isEmpty()
                    ? DegradationMsg.WHY_OTHER_RULE
                    : DegradationMsg.WHY_NOT_RECORDED));
  }

  private static Optional<DegradationMsg> ofOverride(Change change) {
    boolean hasEnded = change.cause() == TreatmentCause.POLICY;
    return Optional.ofNullable(
        switch (hasEnded ? change.causeBefore() : change.cause()) {
          case SWITCH -> hasEnded ? DegradationMsg.WHY_SWITCH_ENDED : DegradationMsg.WHY_SWITCH;
          case LEVEL -> hasEnded ? DegradationMsg.WHY_LEVEL_ENDED : DegradationMsg.WHY_LEVEL;
          case NO_QUORUM -> DegradationMsg.WHY_QUORUM_BACK;
          case POLICY, ADMIN, LOADING -> null;
        });
  }

  /** "the queue went from 198 to 231 requests", "no leader is known". */
  private static List<Text> describeChanges(DecisionBasis basis, Health before) {
    return basis.inputs().stream()
        .map(input -> describeChange(input, before, basis.after()))
        .toList();
  }

  private static Text describeChange(HealthInput input, Health before, Health after) {
    Text from = describeValue(input, before);
    Text to = describeValue(input, after);
    if (isCondition(input)) {
      return to;
    }
    return from.equals(to)
        ? describeReason(input)
        : Text.of(DegradationMsg.INPUT_WENT, INPUTS.text(input), from, to);
  }

  /** What holds a restriction in place. A figure would soon be outdated, so none is quoted. */
  public static Text describeReason(HealthInput input) {
    return switch (input) {
      case HAS_QUORUM -> Text.of(DegradationMsg.QUORUM_NO);
      case LEADER_KNOWN -> Text.of(DegradationMsg.LEADER_NO);
      case CHECKSUM_OK -> Text.of(DegradationMsg.VALUE_WRONG);
      default -> Text.of(DegradationMsg.REACTS_TO, INPUTS.text(input));
    };
  }

  /** Whether its value is a clause by itself. */
  private static boolean isCondition(HealthInput input) {
    return input == HealthInput.HAS_QUORUM
        || input == HealthInput.LEADER_KNOWN
        || input == HealthInput.CHECKSUM_OK;
  }

  private static Text describeValue(HealthInput input, Health health) {
    return switch (input) {
      case HAS_QUORUM ->
          Text.of(health.hasQuorum() ? DegradationMsg.QUORUM_YES : DegradationMsg.QUORUM_NO);
      case LEADER_KNOWN ->
          Text.of(health.leaderKnown() ? DegradationMsg.LEADER_YES : DegradationMsg.LEADER_NO);
      case QUORUM_MARGIN -> Text.of(DegradationMsg.VALUE_COUNT, health.quorumMargin());
      case COMMIT_LAG -> Text.of(DegradationMsg.VALUE_COUNT, health.commitLag());
      case APPLY_LAG -> Text.of(DegradationMsg.VALUE_COUNT, health.applyLag());
      case QUEUE_DEPTH -> Text.of(DegradationMsg.VALUE_COUNT, health.queueDepth());
      case CHECKSUM_OK ->
          Text.of(health.checksumOk() ? DegradationMsg.VALUE_INTACT : DegradationMsg.VALUE_WRONG);
      case P99_MILLIS -> Text.of(DegradationMsg.VALUE_MILLIS, health.p99Millis());
      case ERROR_RATE -> Text.of(DegradationMsg.VALUE_SHARE, 100 * health.errorRate());
      case SAMPLES -> Text.of(DegradationMsg.VALUE_COUNT, health.samples());
      case STALE_MILLIS -> Text.of(DegradationMsg.VALUE_MILLIS, health.staleMillis());
      case DISK_FREE_RATIO -> Text.of(DegradationMsg.VALUE_SHARE, 100 * health.diskFreeRatio());
      case LEVEL -> DegradationFormatter.of(health.level());
      case LEVEL_AGE_MILLIS -> Text.of(DegradationMsg.VALUE_MILLIS, health.levelAgeMillis());
    };
  }
}
