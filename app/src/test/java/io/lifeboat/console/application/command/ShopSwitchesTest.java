package io.lifeboat.console.application.command;

import static io.lifeboat.cluster.model.DegradeSwitch.PAUSE_SCANS;
import static io.lifeboat.cluster.model.DegradeSwitch.READ_ONLY;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_BATCH;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_NORMAL;
import static io.lifeboat.cluster.model.DegradeSwitch.STALE_READS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.degradation.ShopMix;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.CustomerExperience.Standing;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The window's flips and forecasts, against the outcomes of a shop on a real cluster. */
@Timeout(300)
@Tag("integration")
class ShopSwitchesTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @ParameterizedTest
  @CsvSource({
    "LOW, conservative",
    "MEDIUM, conservative",
    "MEDIUM, availability-first",
    "MEDIUM, cost-first"
  })
  void oneClickKeepsProductPagesUpWithoutQuorum(ToleranceLevel level, String policy)
      throws Exception {
    try (Shop shop = new Shop(level, policy)) {
      shop.cluster.submit(new NemesisCommand.KillNode(NodeId.of(1), 0));
      shop.cluster.submit(new NemesisCommand.KillNode(NodeId.of(2), 0));
      shop.awaitStanding(ShopRequest.CHECKOUT, Standing.NOT_AVAILABLE);
      Standing unaided =
          policy.equals("availability-first") ? Standing.OLD_DATA : Standing.NOT_AVAILABLE;
      shop.awaitStanding(ShopRequest.PRODUCT_PAGE, unaided);

      shop.click(STALE_READS);
      shop.awaitStanding(ShopRequest.PRODUCT_PAGE, Standing.OLD_DATA);

      shop.click(STALE_READS);
      shop.await(state ->
          state.degradation().switches().values().stream().noneMatch(SwitchState::isForced));
      shop.awaitStanding(ShopRequest.PRODUCT_PAGE, unaided);
    }
  }

  @Test
  void forecastOfEverySwitchComesTrueOnIdleShop() throws Exception {
    try (Shop shop = new Shop(ToleranceLevel.MEDIUM, "conservative")) {
      for (DegradeSwitch each : List.of(SHED_BATCH, PAUSE_SCANS, SHED_NORMAL, READ_ONLY)) {
        shop.assertComesTrue(each, 50, RequestRates::refused);
      }
      shop.assertComesTrue(STALE_READS, 50, RequestRates::stale);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOW", "MEDIUM"})
  void forecastsComeTrueInOverload(ToleranceLevel level) throws Exception {
    try (Shop shop = new Shop(level, "conservative")) {
      NemesisCommand.Overload overload = new NemesisCommand.Overload(2, 0);
      shop.cluster.submit(overload);
      int offered = ShopMix.ofOverload(null).rateFor(overload.requestsPerSecond());
      shop.await(state -> !level.degrades() || state.degradation().isOn(SHED_BATCH));

      SwitchForecast.Effect stale = shop.assertComesTrue(STALE_READS, offered, RequestRates::stale);
      assertThat(stale.answeredPerSecond()).isLessThan(0.6 * stale.perSecond());
      // Only the checkouts stay with the leader, and they are a ninth of the work.
      assertThat(stale.loadShare()).isBetween(0.87, 0.91);
      shop.assertComesTrue(SHED_NORMAL, offered, RequestRates::refused);
    }
  }

  private static final class Shop implements AutoCloseable {
    final EmbeddedCluster cluster;
    private final ConsoleStore store;

    Shop(ToleranceLevel level, String policy) throws Exception {
      cluster =
          new EmbeddedCluster(
              ClusterConfig.defaults(117)
                  .withSize(3)
                  .withTolerance(level)
                  .withWorkload(WorkloadSettings.SHOP)
                  .withPolicy(BuiltInPolicies.find(policy).orElseThrow()));
      store = ConsoleStore.of(cluster);
      cluster.start().toCompletableFuture().get();
      awaitStanding(ShopRequest.CHECKOUT, Standing.WORKS);
    }

    void click(DegradeSwitch name) {
      ConsoleState state = store.latest();
      ForceSwitch wanted =
          new ForceSwitch(name, SwitchFlip.next(name, state), "Ada", "", null, false);
      List<ForceSwitch> commands = SwitchFlip.commands(wanted, state);
      commands.forEach(cluster::submit);
      await(now ->
          commands.stream()
              .allMatch(each -> SwitchFlip.positionOf(each.name(), now) == each.position()));
    }

    /** Reads the forecast at the full load, flips the switch, and flips it back. */
    SwitchForecast.Effect assertComesTrue(
        DegradeSwitch name, int offered, ToDoubleFunction<RequestRates> outcome) {
      long from = store.latest().nowMicros();
      ConsoleState before =
          await(state ->
              state.nowMicros() > from + 2_000_000
                  && TrafficSummary.acrossFlips(state)
                      .filter(all -> Math.abs(all.total().offered() / offered - 1) < 0.03)
                      .isPresent());
      SwitchForecast.Effect promised = SwitchForecast.of(before).orElseThrow().effectOf(name);
      assertThat(promised.perSecond()).as("%s", name).isPositive();
      double expected = name == STALE_READS ? promised.answeredPerSecond() : promised.perSecond();

      click(name);
      long flipped = store.latest().nowMicros();
      // A figure that only passes through the promised one does not keep the promise.
      Awaitility.await()
          .atMost(LIMIT)
          .untilAsserted(() -> {
            ConsoleState state = store.latest();
            assertThat(state.nowMicros()).isGreaterThan(flipped + 5_000_000);
            RequestRates rates =
                TrafficSummary.of(
                        state.degradation().gateway().since(state.nowMicros() - 4_000_000))
                    .total();
            assertThat(outcome.applyAsDouble(rates))
                .as("%s", name)
                .isCloseTo(expected, withinPercentage(expected < 5 ? 40 : 10));
          });
      click(name);
      return promised;
    }

    void awaitStanding(ShopRequest request, Standing standing) {
      await(state ->
          CustomerExperience.now(state).stream()
              .anyMatch(each -> each.request() == request && each.standing() == standing));
    }

    ConsoleState await(Predicate<ConsoleState> condition) {
      return Awaitility.await().atMost(LIMIT).until(store::latest, condition);
    }

    @Override
    public void close() {
      store.close();
      cluster.close();
    }
  }
}
