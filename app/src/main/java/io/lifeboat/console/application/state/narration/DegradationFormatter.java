package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.DegradationState.Change;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.DegradationMsg;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Names and explanations for degradation. */
public final class DegradationFormatter {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final int HASH_SHOWN = 8;
  private static final KeysByName<Treatment> HANDLED =
      KeysByName.of(Treatment.class, DegradationMsg.class, "handled-*");
  private static final KeysByName<ServiceLevel> LEVELS =
      KeysByName.of(ServiceLevel.class, DegradationMsg.class, "level-*");
  private static final KeysByName<ServiceLevel> LEVEL_MEANINGS =
      KeysByName.of(ServiceLevel.class, DegradationMsg.class, "*-means");
  private static final KeysByName<ToleranceLevel> TOLERANCES =
      KeysByName.of(ToleranceLevel.class, DegradationMsg.class, "tolerance-*");
  private static final KeysByName<ToleranceLevel> PROTECTIONS =
      KeysByName.of(ToleranceLevel.class, DegradationMsg.class, "*-arms");
  private static final KeysByName<DegradeSwitch> SWITCHES =
      KeysByName.of(DegradeSwitch.class, DegradationMsg.class, "switch-*");
  private static final KeysByName<DegradeSwitch> SWITCHED_ON =
      KeysByName.of(DegradeSwitch.class, DegradationMsg.class, "*-on");
  private static final KeysByName<DegradeSwitch> SWITCHED_OFF =
      KeysByName.of(DegradeSwitch.class, DegradationMsg.class, "*-off");
  private static final KeysByName<Treatment> TREATMENTS =
      KeysByName.of(Treatment.class, DegradationMsg.class, "treatment-*");
  private static final KeysByName<TreatmentCause> CAUSES =
      KeysByName.of(TreatmentCause.class, DegradationMsg.class, "cause-*");
  private static final KeysByName<RequestKind> KINDS =
      KeysByName.of(RequestKind.class, DegradationMsg.class, "kind-*");
  private static final KeysByName<RequestPriority> PRIORITIES =
      KeysByName.of(RequestPriority.class, DegradationMsg.class, "priority-*");
  private static final KeysByName<RequestKind> ROW_HEADINGS =
      KeysByName.of(RequestKind.class, PolicyMsg.class, "kind-*");
  private static final KeysByName<RequestPriority> COLUMN_HEADINGS =
      KeysByName.of(RequestPriority.class, PolicyMsg.class, "priority-*");
  private static final KeysByName<PolicyLanguage> LANGUAGES =
      KeysByName.of(PolicyLanguage.class, DegradationMsg.class, "language-*");
  private static final KeysByName<PolicyConsequence> CONSEQUENCES =
      KeysByName.of(PolicyConsequence.class, DegradationMsg.class, "policy-*");
  private static final KeysByName<BreakerState> BREAKER_STATES =
      KeysByName.of(BreakerState.class, DegradationMsg.class, "breaker-*");

  private DegradationFormatter() {}

  public static Text of(ServiceLevel level) {
    return LEVELS.text(level);
  }

  /** One sentence about the requests that are served at this level. */
  public static Text explain(ServiceLevel level) {
    return LEVEL_MEANINGS.text(level);
  }

  public static Text of(ToleranceLevel level) {
    return TOLERANCES.text(level);
  }

  /** The protections of a tolerance level, in sentences. */
  public static Text explain(ToleranceLevel level) {
    return PROTECTIONS.text(level);
  }

  public static Text of(DegradeSwitch degradeSwitch) {
    return SWITCHES.text(degradeSwitch);
  }

  /** The current effect of a switch, in sentences. */
  public static Text explain(DegradeSwitch degradeSwitch, boolean on) {
    return (on ? SWITCHED_ON : SWITCHED_OFF).text(degradeSwitch);
  }

  public static Text onOrOff(boolean on) {
    return Text.of(on ? DegradationMsg.VALUE_ON : DegradationMsg.VALUE_OFF);
  }

  public static Text of(Treatment treatment) {
    return TREATMENTS.text(treatment);
  }

  public static Text of(TreatmentCause cause) {
    return CAUSES.text(cause);
  }

  /** Requests of a kind, in the plural. */
  public static Text of(RequestKind kind) {
    return KINDS.text(kind);
  }

  public static Text of(RequestPriority priority) {
    return PRIORITIES.text(priority);
  }

  /** "critical writes". */
  public static Text of(RequestKind kind, RequestPriority priority) {
    return Text.of(DegradationMsg.CLASS, of(kind), of(priority));
  }

  /** "conservative (Lua)". */
  public static Text of(PolicySource policy) {
    return Text.of(DegradationMsg.POLICY_NAMED, policy.name(), LANGUAGES.text(policy.language()));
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
    return CONSEQUENCES.text(consequence);
  }

  /** A closed breaker is the normal case, and is easily read as one that blocks requests. */
  public static Text withOpenBreaker(@Nullable BreakerView breaker, Text sentence) {
    return breaker == null || breaker.state() == BreakerState.CLOSED
        ? sentence
        : Wording.joinSentences(
            Text.of(DegradationMsg.BREAKER_NOW, BREAKER_STATES.text(breaker.state())), sentence);
  }

  /** The rules of a circuit breaker, in sentences. */
  public static Text describeBreakerRules(BreakerView breaker) {
    Double failed = breaker.failurePercent();
    Double slow = breaker.slowPercent();
    Long probe = breaker.probeInMillis();
    Text window = formatDuration(breaker.windowMillis());
    Text said =
        failed == null
            ? Text.of(
                DegradationMsg.BREAKER_WHY_FEW, window, breaker.calls(), breaker.minimumCalls())
            : slow == null
                ? Text.of(DegradationMsg.BREAKER_WHY, window, breaker.calls(), failed)
                : Text.of(DegradationMsg.BREAKER_WHY_SLOW, window, breaker.calls(), failed, slow);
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
    return List.copyOf(said);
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
    return Text.of(DegradationMsg.TREATED_GROUP, requests, HANDLED.text(to));
  }

  /** The heading of a row in a policy's table. */
  public static MessageKey heading(RequestKind kind) {
    return ROW_HEADINGS.key(kind);
  }

  /** The heading of a column in a policy's table. */
  public static MessageKey heading(RequestPriority priority) {
    return COLUMN_HEADINGS.key(priority);
  }

  /** A lost quorum also turns Read-only on, and may refuse the reads that this name promises. */
  public static Text chipLabel(DegradeSwitch degradeSwitch, boolean isForced) {
    return degradeSwitch == DegradeSwitch.READ_ONLY && !isForced
        ? Text.of(HeadlineMsg.STATE_NO_WRITES)
        : of(degradeSwitch).capitalised();
  }

  public static Text of(RetryMode mode) {
    return Text.of(
        switch (mode) {
          case NONE -> CommandMsg.RETRIES_NONE;
          case EAGER -> CommandMsg.RETRIES_EAGER;
          case BUDGET -> CommandMsg.RETRIES_BUDGET;
        });
  }
}
