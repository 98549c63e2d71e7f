package io.lifeboat.cluster.runtime;

import static io.lifeboat.cluster.degradation.ShopRequest.CHECKOUT;
import static io.lifeboat.cluster.degradation.ShopRequest.PRODUCT_PAGE;
import static io.lifeboat.cluster.degradation.ShopRequest.RECOMMENDATION;
import static io.lifeboat.cluster.degradation.ShopRequest.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What each switch saves and gives up, by the outcomes of a shop's requests. */
@Timeout(300)
@Tag("integration")
class ShopOverloadTest {
  private static final long SECOND = 1_000_000;

  @Test
  void withoutPolicyAllSufferUntilBatchIsShed() {
    try (Shop shop = new Shop(ToleranceLevel.LOW, TimeMode.REAL)) {
      shop.awaitOutcomes(all -> assertWorks(all, ShopRequest.values()));

      shop.give(new Overload(2, 0));
      shop.awaitOutcomes(all -> assertThat(percent(all, CHECKOUT)).isBetween(20.0, 75.0));

      shop.force(DegradeSwitch.SHED_BATCH);
      shop.awaitOutcomes(all -> {
        assertWorks(all, CHECKOUT, PRODUCT_PAGE, SEARCH);
        assertThat(percent(all, RECOMMENDATION)).isZero();
      });
    }
  }

  @Test
  @Tag("slow")
  void crawlerOverloadNeedsScansPausedAsWellAsBatchShed() {
    try (Shop shop = new Shop(ToleranceLevel.LOW, TimeMode.SIMULATED)) {
      shop.force(DegradeSwitch.SHED_BATCH);
      shop.give(new Overload(2, 0, null, 15));
      shop.awaitOutcomes(all -> assertThat(percent(all, CHECKOUT)).isLessThan(80));

      shop.force(DegradeSwitch.PAUSE_SCANS);
      shop.awaitOutcomes(all -> assertWorks(all, CHECKOUT, PRODUCT_PAGE));
    }
  }

  @Test
  @Tag("slow")
  void staleReadsSaveCheckoutButOverloadReplicas() {
    try (Shop shop = new Shop(ToleranceLevel.LOW, TimeMode.SIMULATED)) {
      shop.force(DegradeSwitch.STALE_READS);
      shop.give(new Overload(3, 0));

      shop.awaitOutcomes(all -> {
        assertWorks(all, CHECKOUT);
        assertThat(percent(all, PRODUCT_PAGE)).isBetween(10.0, 70.0);
      });
    }
  }

  @Test
  @Tag("slow")
  void policyProtectsProductPagesAtReplicasToo() {
    try (Shop shop = new Shop(ToleranceLevel.MEDIUM, TimeMode.SIMULATED)) {
      shop.force(DegradeSwitch.STALE_READS);
      shop.give(new Overload(3, 0));

      shop.awaitOutcomes(all -> {
        assertWorks(all, CHECKOUT, PRODUCT_PAGE);
        assertThat(percent(all, RECOMMENDATION)).isLessThan(50);
      });
    }
  }

  @Test
  void shedNormalGivesNothingToBatch() {
    try (Shop shop = new Shop(ToleranceLevel.MEDIUM, TimeMode.REAL)) {
      shop.force(DegradeSwitch.SHED_NORMAL);
      shop.awaitOutcomes(all -> assertWorks(all, CHECKOUT, RECOMMENDATION));

      // Checkouts and recommendations alone would fit, so no queue shows this overload.
      shop.give(new Overload(1.1, 0));
      shop.awaitOutcomes(all -> {
        assertWorks(all, CHECKOUT);
        assertThat(percent(all, RECOMMENDATION)).isZero();
      });
    }
  }

  @Test
  @Tag("slow")
  void staleReadsGrowOlderWithoutQuorum() {
    try (Shop shop = new Shop(ToleranceLevel.LOW, TimeMode.SIMULATED)) {
      shop.force(DegradeSwitch.STALE_READS);
      shop.give(new KillNode(NodeId.of(1), 0));
      shop.give(new KillNode(NodeId.of(2), 0));

      shop.awaitOutcomes(all -> {
        assertWorks(all, PRODUCT_PAGE);
        assertThat(percent(all, CHECKOUT)).isZero();
        assertThat(all.only(PRODUCT_PAGE).staleMs()).isGreaterThan(3_000);
      });
    }
  }

  private static double percent(Requests all, ShopRequest request) {
    return all.only(request).counts().answeredPercent();
  }

  private static void assertWorks(Requests all, ShopRequest... requests) {
    for (ShopRequest request : requests) {
      assertThat(percent(all, request)).as(request.name()).isGreaterThan(98);
    }
  }

  private static final class Shop implements AutoCloseable {
    private final EmbeddedCluster cluster;
    private final AtomicReference<ServiceAccount> account =
        new AtomicReference<>(ServiceAccount.EMPTY);
    private long changedMicros;

    Shop(ToleranceLevel level, TimeMode time) {
      cluster =
          new EmbeddedCluster(
              ClusterConfig.defaults(117)
                  .withSize(3)
                  .withTime(time)
                  .withTolerance(level)
                  .withWorkload(WorkloadSettings.SHOP));
      FactWatch watch = new FactWatch(cluster);
      cluster.subscribe(record -> account.updateAndGet(before -> before.next(record)));
      cluster.environment().join(cluster.start());
      watch.awaitLeaderAfter(0);
    }

    void force(DegradeSwitch name) {
      give(new ForceSwitch(name, SwitchPosition.FORCED_ON, "ada", "", null, true));
    }

    void give(Command command) {
      assertThat(cluster.environment().join(cluster.submit(command).outcome()))
          .isInstanceOf(Outcome.Ok.class);
      changedMicros = lastSlotMicros();
    }

    private long lastSlotMicros() {
      List<ServiceAccount.Slot> slots = account.get().slots();
      return slots.isEmpty() ? 0 : slots.getLast().fromMicros();
    }

    /** Waits for two seconds since the last command whose requests have all ended like this. */
    void awaitOutcomes(Consumer<Requests> check) {
      new Poller(cluster.environment(), Duration.ofMinutes(1))
          .untilAsserted(() -> {
            long end = lastSlotMicros() - SECOND;
            while (account.get().between(end - 2 * SECOND, end).counts().open() > 0) {
              end -= SECOND;
            }
            assertThat(end - 2 * SECOND).isGreaterThan(changedMicros + SECOND);
            check.accept(account.get().between(end - 2 * SECOND, end));
          });
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
