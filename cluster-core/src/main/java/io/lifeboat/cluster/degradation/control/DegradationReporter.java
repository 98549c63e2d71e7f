package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.degradation.ChosenLevel;
import io.lifeboat.cluster.degradation.Decision;
import io.lifeboat.cluster.degradation.DecisionTable;
import io.lifeboat.cluster.degradation.DegradeSwitches;
import io.lifeboat.cluster.degradation.ServiceLevels;
import io.lifeboat.cluster.degradation.Setting;
import io.lifeboat.cluster.degradation.SwitchOverride;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.node.ClusterContext;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports changes of decisions as facts. Confined to the conductor's thread. */
final class DegradationReporter {
  /** The causes, the most important one first. */
  private static final List<TreatmentCause> BY_WEIGHT =
      List.of(
          TreatmentCause.NO_QUORUM,
          TreatmentCause.LEVEL,
          TreatmentCause.SWITCH,
          TreatmentCause.POLICY);

  private final ClusterContext context;
  private final ReplicatedSettings settings;
  private final Map<DegradeSwitch, Fact> switches = new EnumMap<>(DegradeSwitch.class);
  private @Nullable DecisionTable table;
  private @Nullable PolicyTable lastAnswer;
  private Fact.@Nullable ServiceLevelChanged level;
  private long levelSinceMicros;
  private @Nullable CommandId cause;

  DegradationReporter(ClusterContext context, ReplicatedSettings settings) {
    this.context = context;
    this.settings = settings;
  }

  /** Sets the command that causes the next changes. */
  void setCause(CommandId id) {
    cause = id;
  }

  boolean hasCause() {
    return cause != null;
  }

  ServiceLevel level() {
    return level == null ? ServiceLevel.NORMAL : level.level();
  }

  long levelAgeMillis() {
    return level == null ? 0 : (context.facts.nowMicros() - levelSinceMicros) / 1_000;
  }

  /** A class whose handling changes along with the policy's answer. Call it at every tick. */
  Optional<RequestClass> findChangedClass(PolicyTable answer, DecisionTable next) {
    PolicyTable answerBefore = lastAnswer;
    DecisionTable before = table;
    lastAnswer = answer;
    return answerBefore == null || before == null
        ? Optional.empty()
        : RequestClass.values().stream()
            .filter(each -> answer.treatment(each) != answerBefore.treatment(each))
            .filter(each -> next.treatment(each) != before.treatment(each))
            .findFirst();
  }

  /**
   * @param byPolicy the table without the choices of operators
   * @param applied the same as {@code next}, unless requests wait for settings, which is neither a
   *     switch nor a level
   */
  void publish(
      DecisionTable byPolicy,
      DecisionTable next,
      DecisionTable applied,
      Health health,
      @Nullable DecisionBasis basis,
      long nowMillis) {
    publishSwitches(byPolicy, next, nowMillis);
    if (!applied.equals(table)) {
      table = applied;
      context.publish(
          new Fact.TreatmentsChanged(
              applied.decisions().entrySet().stream()
                  .map(each ->
                      new ClassTreatment(
                          each.getKey().kind(),
                          each.getKey().priority(),
                          each.getValue().treatment(),
                          each.getValue().cause()))
                  .toList(),
              health,
              basis),
          cause);
    }
    publishLevel(next, nowMillis);
    cause = null;
  }

  private void publishSwitches(DecisionTable byPolicy, DecisionTable next, long nowMillis) {
    Set<DegradeSwitch> computed = DegradeSwitches.activeSwitches(byPolicy);
    Set<DegradeSwitch> on = DegradeSwitches.activeSwitches(next);
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      Setting<SwitchOverride> setting = settings.switches.setting(degradeSwitch);
      SwitchOverride force = setting.effectiveValue(nowMillis);
      Fact fact =
          new Fact.DegradeSwitchChanged(
              degradeSwitch,
              force != null ? force.position() : SwitchPosition.AUTO,
              computed.contains(degradeSwitch),
              on.contains(degradeSwitch),
              setting.isLocal(),
              force != null ? force.by() : null,
              force != null ? force.reason() : null,
              force != null ? Long.valueOf(force.sinceMillis()) : null,
              force != null ? force.untilMillis() : null);
      if (!fact.equals(switches.put(degradeSwitch, fact))) {
        context.publish(fact, cause);
      }
    }
  }

  private void publishLevel(DecisionTable next, long nowMillis) {
    ChosenLevel inForce = settings.level.effectiveValue(nowMillis);
    ChosenLevel chosen = inForce == null || inForce.level() == null ? null : inForce;
    Fact.ServiceLevelChanged fact =
        new Fact.ServiceLevelChanged(
            ServiceLevels.of(next),
            cause(next),
            chosen != null ? chosen.level() : null,
            settings.level.isLocal(),
            chosen != null ? chosen.by() : null,
            chosen != null ? chosen.reason() : null,
            chosen != null ? chosen.untilMillis() : null);
    if (!fact.equals(level)) {
      if (level == null || level.level() != fact.level()) {
        levelSinceMicros = context.facts.nowMicros();
      }
      level = fact;
      context.publish(fact, cause);
    }
  }

  private static @Nullable TreatmentCause cause(DecisionTable table) {
    List<TreatmentCause> causes =
        table.decisions().values().stream()
            .filter(decision -> decision.treatment() != Treatment.FULL)
            .map(Decision::cause)
            .toList();
    return BY_WEIGHT.stream().filter(causes::contains).findFirst().orElse(null);
  }
}
