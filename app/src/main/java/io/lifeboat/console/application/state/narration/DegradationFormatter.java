package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.DegradationView.Change;
import io.lifeboat.console.application.text.DegradationMsg;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Names and explanations for degradation. */
public final class DegradationFormatter {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final int HASH_SHOWN = 8;

  private DegradationFormatter() {}

  public static Text of(ServiceLevel level) {
    return Text.of(
        switch (level) {
          case NORMAL -> DegradationMsg.LEVEL_NORMAL;
          case REDUCED -> DegradationMsg.LEVEL_REDUCED;
          case READ_ONLY -> DegradationMsg.LEVEL_READ_ONLY;
          case EMERGENCY -> DegradationMsg.LEVEL_EMERGENCY;
          case MAINTENANCE -> DegradationMsg.LEVEL_MAINTENANCE;
        });
  }

  /** One sentence about the requests that are served at this level. */
  public static Text explain(ServiceLevel level) {
    return Text.of(
        switch (level) {
          case NORMAL -> DegradationMsg.NORMAL_MEANS;
          case REDUCED -> DegradationMsg.REDUCED_MEANS;
          case READ_ONLY -> DegradationMsg.READ_ONLY_MEANS;
          case EMERGENCY -> DegradationMsg.EMERGENCY_MEANS;
          case MAINTENANCE -> DegradationMsg.MAINTENANCE_MEANS;
        });
  }

  public static Text of(ToleranceLevel level) {
    return Text.of(
        switch (level) {
          case NONE -> DegradationMsg.TOLERANCE_NONE;
          case LOW -> DegradationMsg.TOLERANCE_LOW;
          case MEDIUM -> DegradationMsg.TOLERANCE_MEDIUM;
          case HIGH -> DegradationMsg.TOLERANCE_HIGH;
        });
  }

  /** The protections of a tolerance level, in sentences. */
  public static Text explain(ToleranceLevel level) {
    return Text.of(
        switch (level) {
          case NONE -> DegradationMsg.NONE_ARMS;
          case LOW -> DegradationMsg.LOW_ARMS;
          case MEDIUM -> DegradationMsg.MEDIUM_ARMS;
          case HIGH -> DegradationMsg.HIGH_ARMS;
        });
  }

  public static Text of(DegradeSwitch name) {
    return Text.of(
        switch (name) {
          case STALE_READS -> DegradationMsg.SWITCH_STALE_READS;
          case SHED_BATCH -> DegradationMsg.SWITCH_SHED_BATCH;
          case SHED_NORMAL -> DegradationMsg.SWITCH_SHED_NORMAL;
          case READ_ONLY -> DegradationMsg.SWITCH_READ_ONLY;
          case QUEUE_WRITES -> DegradationMsg.SWITCH_QUEUE_WRITES;
          case PAUSE_SCANS -> DegradationMsg.SWITCH_PAUSE_SCANS;
        });
  }

  /** The current effect of a switch, in sentences. */
  public static Text explain(DegradeSwitch name, boolean on) {
    return Text.of(
        switch (name) {
          case STALE_READS -> on ? DegradationMsg.STALE_READS_ON : DegradationMsg.STALE_READS_OFF;
          case SHED_BATCH -> on ? DegradationMsg.SHED_BATCH_ON : DegradationMsg.SHED_BATCH_OFF;
          case SHED_NORMAL -> on ? DegradationMsg.SHED_NORMAL_ON : DegradationMsg.SHED_NORMAL_OFF;
          case READ_ONLY -> on ? DegradationMsg.READ_ONLY_ON : DegradationMsg.READ_ONLY_OFF;
          case QUEUE_WRITES ->
              on ? DegradationMsg.QUEUE_WRITES_ON : DegradationMsg.QUEUE_WRITES_OFF;
          case PAUSE_SCANS -> on ? DegradationMsg.PAUSE_SCANS_ON : DegradationMsg.PAUSE_SCANS_OFF;
        });
  }

  /** "on" or "off". */
  public static Text onOrOff(boolean on) {
    return Text.of(on ? DegradationMsg.VALUE_ON : DegradationMsg.VALUE_OFF);
  }

  public static Text of(Treatment treatment) {
    return Text.of(
        switch (treatment) {
          case FULL -> DegradationMsg.TREATMENT_FULL;
          case STALE_READ -> DegradationMsg.TREATMENT_STALE_READ;
          case QUEUED -> DegradationMsg.TREATMENT_QUEUED;
          case READ_ONLY -> DegradationMsg.TREATMENT_READ_ONLY;
          case SHED -> DegradationMsg.TREATMENT_SHED;
        });
  }

  public static Text of(TreatmentCause cause) {
    return Text.of(
        switch (cause) {
          case POLICY -> DegradationMsg.CAUSE_POLICY;
          case LEVEL -> DegradationMsg.CAUSE_LEVEL;
          case SWITCH -> DegradationMsg.CAUSE_SWITCH;
          case NO_QUORUM -> DegradationMsg.CAUSE_NO_QUORUM;
          case ADMIN -> DegradationMsg.CAUSE_ADMIN;
        });
  }

  /** Requests of a kind, in the plural. */
  public static Text of(RequestKind kind) {
    return Text.of(
        switch (kind) {
          case WRITE -> DegradationMsg.KIND_WRITE;
          case LINEARIZABLE_READ -> DegradationMsg.KIND_LINEARIZABLE_READ;
          case LOCAL_READ -> DegradationMsg.KIND_LOCAL_READ;
          case SCAN -> DegradationMsg.KIND_SCAN;
          case ADMIN -> DegradationMsg.KIND_ADMIN;
        });
  }

  public static Text of(RequestPriority priority) {
    return Text.of(
        switch (priority) {
          case CRITICAL -> DegradationMsg.PRIORITY_CRITICAL;
          case NORMAL -> DegradationMsg.PRIORITY_NORMAL;
          case BATCH -> DegradationMsg.PRIORITY_BATCH;
        });
  }

  /** "critical writes". */
  public static Text of(RequestKind kind, RequestPriority priority) {
    return Text.of(DegradationMsg.CLASS, of(kind), of(priority));
  }

  /** "conservative (Lua)". */
  public static Text of(PolicySource policy) {
    return Text.of(
        DegradationMsg.POLICY_NAMED,
        policy.name(),
        Text.of(
            switch (policy.language()) {
              case LUA -> DegradationMsg.LANGUAGE_LUA;
              case PYTHON -> DegradationMsg.LANGUAGE_PYTHON;
            }));
  }

  /** The start of its hash, to distinguish versions. */
  public static String shortHash(PolicySource policy) {
    return policy.sha256().substring(0, HASH_SHOWN);
  }

  /** "12 s", "5 min", "24 h": a duration in whole units, at least zero. */
  public static Text formatDuration(long millis) {
    long ms = Math.max(0, millis);
    if (ms >= 2 * HOUR) {
      return Text.of(DegradationMsg.SPAN_HOURS, ms / HOUR);
    }
    return ms >= 2 * MINUTE || ms == MINUTE
        ? Text.of(DegradationMsg.SPAN_MINUTES, ms / MINUTE)
        : Text.of(DegradationMsg.SPAN_SECONDS, ms / SECOND);
  }

  /** Which rules the gateway applies after a fault of the policy, in one sentence. */
  public static Text of(PolicyConsequence consequence) {
    return Text.of(
        switch (consequence) {
          case LAST_GOOD -> DegradationMsg.POLICY_LAST_GOOD;
          case BUILT_IN -> DegradationMsg.POLICY_BUILT_IN;
        });
  }

  /** The rules of a circuit breaker, in sentences. */
  public static Text describeBreakerRules(BreakerView breaker) {
    Double failed = breaker.failurePercent();
    Double slow = breaker.slowPercent();
    Long probe = breaker.probeInMillis();
    Text window = formatDuration(breaker.windowMillis());
    Text said =
        failed == null || slow == null
            ? Text.of(
                DegradationMsg.BREAKER_WHY_FEW, window, breaker.calls(), breaker.minimumCalls())
            : Text.of(DegradationMsg.BREAKER_WHY, window, breaker.calls(), failed, slow);
    return probe == null
        ? said
        : Wording.joinSentences(
            said, Text.of(DegradationMsg.BREAKER_PROBE_IN, formatDuration(probe)));
  }

  /** "all writes → read-only", "critical scans → shed"; classes with equal changes are combined. */
  public static List<Text> changes(List<Change> changes) {
    int classes = RequestKind.values().length * RequestPriority.values().length;
    if (changes.size() == classes
        && changes.stream().allMatch(change -> change.to() == Treatment.FULL)) {
      return List.of(Text.of(DegradationMsg.TREATED_ALL_FULL));
    }
    List<Change> left = new ArrayList<>(changes);
    List<Text> said = new ArrayList<>();
    for (RequestPriority priority : RequestPriority.values()) {
      // The requests that operators need are always served, so "all" stands for all others.
      Predicate<Change> those = c -> c.priority() == priority && c.kind() != RequestKind.ADMIN;
      Text name = Text.of(DegradationMsg.CLASS_OF_PRIORITY, of(priority));
      mergeEqualChanges(left, those, RequestKind.values().length - 1, name).ifPresent(said::add);
    }
    for (RequestKind kind : RequestKind.values()) {
      Text name = Text.of(DegradationMsg.CLASS_ALL, of(kind));
      mergeEqualChanges(left, c -> c.kind() == kind, RequestPriority.values().length, name)
          .ifPresent(said::add);
    }
    left.forEach(change -> said.add(group(of(change.kind(), change.priority()), change.to())));
    return said;
  }

  /** Combines many classes with equal changes into one text and removes them from the list. */
  private static Optional<Text> mergeEqualChanges(
      List<Change> left, Predicate<Change> those, int count, Text name) {
    List<Change> found = left.stream().filter(those).toList();
    if (found.size() != count || found.stream().map(Change::to).distinct().count() != 1) {
      return Optional.empty();
    }
    left.removeAll(found);
    return Optional.of(group(name, found.getFirst().to()));
  }

  private static Text group(Text requests, Treatment to) {
    return Text.of(DegradationMsg.TREATED_GROUP, requests, of(to));
  }

  /** The heading of a row in a policy's table. */
  public static PolicyMsg heading(RequestKind kind) {
    return switch (kind) {
      case WRITE -> PolicyMsg.KIND_WRITE;
      case LINEARIZABLE_READ -> PolicyMsg.KIND_LINEARIZABLE_READ;
      case LOCAL_READ -> PolicyMsg.KIND_LOCAL_READ;
      case SCAN -> PolicyMsg.KIND_SCAN;
      case ADMIN -> PolicyMsg.KIND_ADMIN;
    };
  }

  /** The heading of a column in a policy's table. */
  public static PolicyMsg heading(RequestPriority priority) {
    return switch (priority) {
      case CRITICAL -> PolicyMsg.PRIORITY_CRITICAL;
      case NORMAL -> PolicyMsg.PRIORITY_NORMAL;
      case BATCH -> PolicyMsg.PRIORITY_BATCH;
    };
  }
}
