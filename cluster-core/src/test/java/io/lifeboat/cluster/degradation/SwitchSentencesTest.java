package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Holds the sentence that the console shows for each forced switch against the gateway's decision:
 * in all positions of all switches, with each shipped policy and chosen level, and in each state of
 * the cluster.
 */
class SwitchSentencesTest {
  private static final Path MESSAGES =
      Path.of("../assets/src/main/resources/io/lifeboat/assets/messages/degradation.properties");

  /** A sentence that is reworded must be restated here. */
  private static boolean isTrue(String sentence, Case c) {
    return switch (sentence) {
      case "The most up-to-date intact replica in reach serves reads that are not refused, even"
              + " without a leader. Each response is marked as possibly out of date." ->
          !c.asksLeader()
              || c.gets(Treatment.STALE_READ)
              || (c.gets(Treatment.SHED) && c.mayBeShed());
      case "Only the leader serves reads, unless they ask for a replica." ->
          !c.asksLeader()
              || (!c.gets(Treatment.STALE_READ) && (c.hasQuorum || !c.gets(Treatment.FULL)));
      case "Batch requests are refused with a reason, so that the others stay fast." ->
          !c.is(RequestPriority.BATCH) || c.gets(Treatment.SHED);
      case "Batch requests are served, unless another switch stops them." ->
          !c.is(RequestPriority.BATCH) || c.isServedUnlessStopped();
      case "Normal-priority requests are refused with a reason; critical requests are still"
              + " served." ->
          c.is(RequestPriority.NORMAL)
              ? c.gets(Treatment.SHED)
              : c.isSameWithout(DegradeSwitch.SHED_NORMAL);
      case "Normal-priority requests are served, unless another switch stops them." ->
          !c.is(RequestPriority.NORMAL) || c.isServedUnlessStopped();
      case "Writes are refused with a reason; this switch does not affect reads." ->
          c.is(RequestKind.WRITE)
              ? c.gets(Treatment.SHED)
                  || c.gets(
                      c.isOn(DegradeSwitch.QUEUE_WRITES) ? Treatment.QUEUED : Treatment.READ_ONLY)
              : c.isSameWithout(DegradeSwitch.READ_ONLY);
      case "Writes are accepted if there is a quorum and they are not shed." ->
          !c.is(RequestKind.WRITE)
              || (!c.gets(c.hasQuorum ? Treatment.READ_ONLY : Treatment.FULL)
                  && (!c.gets(Treatment.SHED) || c.mayBeShed()));
      case "Writes that would be refused as read-only are queued until writes are accepted again or"
              + " they time out." ->
          c.without(DegradeSwitch.QUEUE_WRITES) == Treatment.READ_ONLY
              ? c.gets(Treatment.QUEUED)
              : c.isSameWithout(DegradeSwitch.QUEUE_WRITES);
      case "Writes that cannot be accepted are refused at once." ->
          !c.is(RequestKind.WRITE) || !c.gets(Treatment.QUEUED);
      case "Multi-key reads are refused with a reason." ->
          !c.is(RequestKind.SCAN) || c.gets(Treatment.SHED);
      case "Multi-key reads are served, unless another switch stops them." ->
          !c.is(RequestKind.SCAN) || c.isServedUnlessStopped();
      default -> throw new AssertionError("No rule for: " + sentence);
    };
  }

  private record Case(
      RequestClass request,
      Treatment treatment,
      boolean hasQuorum,
      Map<DegradeSwitch, SwitchPosition> positions,
      Function<Map<DegradeSwitch, SwitchPosition>, Treatment> atPositions) {
    boolean gets(Treatment other) {
      return treatment == other;
    }

    boolean is(RequestKind kind) {
      return request.kind() == kind;
    }

    boolean is(RequestPriority priority) {
      return request.priority() == priority;
    }

    boolean asksLeader() {
      return is(RequestKind.LINEARIZABLE_READ) || is(RequestKind.SCAN);
    }

    boolean isOn(DegradeSwitch degradeSwitch) {
      return positions.get(degradeSwitch) == SwitchPosition.FORCED_ON;
    }

    Treatment without(DegradeSwitch degradeSwitch) {
      Map<DegradeSwitch, SwitchPosition> others = new EnumMap<>(positions);
      others.remove(degradeSwitch);
      return atPositions.apply(others);
    }

    boolean isSameWithout(DegradeSwitch degradeSwitch) {
      return gets(without(degradeSwitch));
    }

    boolean isShedBySwitch() {
      return (is(RequestPriority.BATCH) && isOn(DegradeSwitch.SHED_BATCH))
          || (is(RequestPriority.NORMAL) && isOn(DegradeSwitch.SHED_NORMAL))
          || (is(RequestKind.SCAN) && isOn(DegradeSwitch.PAUSE_SCANS))
          || (asksLeader()
              && !hasQuorum
              && positions.get(DegradeSwitch.STALE_READS) == SwitchPosition.FORCED_OFF);
    }

    /** A write that is refused as read-only is a matter of that switch's sentence. */
    boolean isServedUnlessStopped() {
      return !gets(Treatment.SHED) || isShedBySwitch();
    }

    boolean mayBeShed() {
      return isShedBySwitch() || atPositions.apply(Map.of()) == Treatment.SHED;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"availability-first", "conservative", "cost-first"})
  void sentencesHoldWithShippedPolicy(String name) throws Exception {
    try (Policy policy = new ScriptEngines().load(ShippedScripts.source(name))) {
      for (SampleHealth sample : SampleHealth.values()) {
        assertSentencesHold(PolicyResult.of(policy, sample.health()), null, sample.health());
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void sentencesHoldWithBuiltInRules(SampleHealth sample) throws IOException {
    assertSentencesHold(PolicyResult.builtIn(sample.health()), null, sample.health());
  }

  @ParameterizedTest
  @EnumSource
  void sentencesHoldWithChosenLevel(ServiceLevel level) throws IOException {
    for (Health health : List.of(Tables.health(true), Tables.health(false))) {
      assertSentencesHold(PolicyResult.builtIn(health), level, health);
    }
    assertThat(
            falseSentences(
                true,
                positions -> GatewayRules.strict(Decisions.decideWithoutPolicy(level, positions))))
        .isEmpty();
  }

  @Test
  void findsEachSwitchThatIsIgnored() throws IOException {
    Set<String> found = new HashSet<>();
    for (Treatment always : Treatment.values()) {
      GatewayRules deaf = GatewayRules.strict(DecisionTable.of(Tables.all(always)));
      found.addAll(falseSentences(true, positions -> deaf).keySet());
    }

    assertThat(found).hasSize(2 * DegradeSwitch.values().length);
  }

  private static void assertSentencesHold(
      PolicyResult policy, @Nullable ServiceLevel level, Health health) throws IOException {
    assertThat(
            falseSentences(
                health.hasQuorum(),
                positions ->
                    GatewayRules.of(
                        Decisions.decide(policy.table(), level, positions, health),
                        Decisions.decide(policy.withoutLoad(), level, positions, health),
                        health)))
        .as("%s", health)
        .isEmpty();
  }

  /** Each false sentence, with its first case. */
  private static Map<String, Case> falseSentences(
      boolean hasQuorum, Function<Map<DegradeSwitch, SwitchPosition>, GatewayRules> decide)
      throws IOException {
    Properties messages = new Properties();
    messages.load(new StringReader(Files.readString(MESSAGES)));
    Map<Map<DegradeSwitch, SwitchPosition>, GatewayRules> rules =
        Maps.toMap(allPositions(), decide::apply);
    assertThat(rules).hasSize(729);
    Map<String, Case> found = new HashMap<>();
    for (Map<DegradeSwitch, SwitchPosition> positions : rules.keySet()) {
      List<Case> cases = new ArrayList<>();
      for (RequestClass request : RequestClass.values()) {
        if (request.kind() != RequestKind.ADMIN) {
          // In an overload, a class gets one or the other, depending on the spare capacity.
          Function<Map<DegradeSwitch, SwitchPosition>, Treatment> busy =
              at -> rules.get(at).table().treatment(request);
          Function<Map<DegradeSwitch, SwitchPosition>, Treatment> spare =
              at -> rules.get(at).admissionDecision(request).treatment();
          cases.add(new Case(request, busy.apply(positions), hasQuorum, positions, busy));
          cases.add(new Case(request, spare.apply(positions), hasQuorum, positions, spare));
        }
      }
      positions.forEach((degradeSwitch, position) -> {
        String key = degradeSwitch.name().toLowerCase(Locale.ROOT).replace('_', '-');
        String sentence =
            messages.getProperty(key + (position == SwitchPosition.FORCED_ON ? "-on" : "-off"));
        cases.stream()
            .filter(each -> !isTrue(sentence, each))
            .forEach(each -> found.putIfAbsent(sentence, each));
      });
    }
    return found;
  }

  /** A missing switch is on auto. */
  private static List<Map<DegradeSwitch, SwitchPosition>> allPositions() {
    List<Map<DegradeSwitch, SwitchPosition>> all = new ArrayList<>();
    all.add(new EnumMap<>(DegradeSwitch.class));
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      for (Map<DegradeSwitch, SwitchPosition> others : List.copyOf(all)) {
        for (SwitchPosition position :
            List.of(SwitchPosition.FORCED_ON, SwitchPosition.FORCED_OFF)) {
          Map<DegradeSwitch, SwitchPosition> next = new EnumMap<>(others);
          next.put(degradeSwitch, position);
          all.add(next);
        }
      }
    }
    return all;
  }
}
