package io.lifeboat.cluster.account;

import static io.lifeboat.cluster.account.AccountSamples.accountOf;
import static io.lifeboat.cluster.model.RequestPriority.CRITICAL;
import static io.lifeboat.cluster.model.RequestPriority.NORMAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestKind;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

class ServiceAccountTest {
  private static DueRequests served(long slot) {
    return new DueRequests(
        slot * DueRequests.SLOT_MS,
        NORMAL,
        new RequestCounts(1, 1, 0, 0, 0, 0, 0),
        Latencies.NONE,
        null,
        null);
  }

  @Test
  void timeoutBelongsToTimeAtWhichRequestWasDue() {
    DueRequests due =
        new DueRequests(
            1_000, CRITICAL, new RequestCounts(5, 0, 0, 0, 0, 0, 0), Latencies.NONE, null, null);
    DueRequests ended =
        new DueRequests(
            1_000, CRITICAL, new RequestCounts(0, 0, 0, 0, 0, 5, 0), Latencies.NONE, null, null);
    assertThat(accountOf(List.of(due)).total().counts().open()).isEqualTo(5);

    ServiceAccount account = accountOf(List.of(due, served(24), ended));

    assertThat(account.between(0, 2_000_000).counts())
        .isEqualTo(new RequestCounts(5, 0, 0, 0, 0, 5, 0));
    assertThat(account.total().only(NORMAL).counts().answeredPercent()).isEqualTo(100);
    assertThat(account.total().counts().answeredPercent()).isEqualTo(16.66);
  }

  @Property(tries = 200)
  void adjacentTimesAddUpToTotal(
      @ForAll List<@LongRange(max = 40) Long> slots,
      @ForAll @LongRange(max = 10_000_000) long cutMicros) {
    ServiceAccount account = accountOf(slots.stream().map(ServiceAccountTest::served).toList());

    assertThat(account.between(0, cutMicros).plus(account.between(cutMicros, Long.MAX_VALUE)))
        .isEqualTo(account.total());
    assertThat(account.total().counts().served()).isEqualTo(slots.size());
  }

  @Property(tries = 200)
  void orderOfReportsDoesNotMatter(@ForAll List<@LongRange(max = 40) Long> slots) {
    assertThat(accountOf(slots.stream().map(ServiceAccountTest::served).toList()).slots())
        .isEqualTo(
            accountOf(slots.stream().sorted().map(ServiceAccountTest::served).toList()).slots());
  }

  @Test
  void totalOutlastsBoundedSlots() {
    ServiceAccount account =
        accountOf(LongStream.range(0, 20_000).mapToObj(ServiceAccountTest::served).toList());

    assertThat(account.slots()).hasSize(16_384);
    assertThat(account.total().counts().served()).isEqualTo(20_000);
  }

  @Test
  void olderRecordingShowsWhatItHas() {
    List<ClassFigures> classes =
        List.of(
            new ClassFigures(RequestKind.LINEARIZABLE_READ, NORMAL, 1, 2, 9, 3, 4, 5, 15),
            new ClassFigures(RequestKind.LOCAL_READ, NORMAL, 0, 10, 0, 0, 0, 0, 10),
            new ClassFigures(RequestKind.ADMIN, NORMAL, 7, 0, 0, 0, 0, 0, 7));

    ServiceAccount account =
        ServiceAccount.EMPTY.next(
            new Fact.GatewayFigures(
                250, classes, List.of(), AccountSamples.BREAKER, 0, 0, 0, 0, null, null, null),
            1_000_000);

    assertThat(account.between(750_000, 1_000_000).counts())
        .isEqualTo(new RequestCounts(25, 11, 2, 3, 4, 5, 0));
    assertThat(AccountSummary.of(account)).isNull();
  }

  @Test
  void totalsCountOnlyInPeriodsWithoutOtherFigures() {
    Fact totals = new Fact.ClientOperations(250, 2, 3, 1, 0, 0, 0, 0, 0, 0);
    Fact classes =
        new Fact.GatewayFigures(
            250,
            List.of(new ClassFigures(RequestKind.WRITE, NORMAL, 5, 0, 0, 1, 0, 0, 6)),
            List.of(),
            AccountSamples.BREAKER,
            0,
            0,
            0,
            0,
            null,
            null,
            null);

    ServiceAccount early =
        ServiceAccount.EMPTY
            .next(totals, 250_000)
            .next(classes, 500_000)
            .next(totals, 500_000)
            .next(totals, 750_000);

    assertThat(early.total().counts()).isEqualTo(new RequestCounts(18, 15, 0, 3, 0, 0, 0));
    assertThat(accountOf(List.of(served(0))).next(totals, 0).total().counts().due()).isEqualTo(1);
  }

  @Property
  void bucketIsCloseUpperBound(@ForAll @LongRange(max = 100_000_000) long micros) {
    assertThat(Latencies.bucketMs(micros) * 1_000).isBetween(micros, micros + micros / 10 + 1_000);
  }

  @Test
  void answerIsLateOnlyBeyondLimit() {
    long limit = Requests.LATE_MS * 1_000;
    Latencies latencies =
        new Latencies(Map.of(Latencies.bucketMs(limit), 7L, Latencies.bucketMs(limit + 1), 3L));
    RequestCounts counts = new RequestCounts(10, 10, 0, 0, 0, 0, 0);

    assertThat(
            accountOf(List.of(new DueRequests(0, NORMAL, counts, latencies, null, null)))
                .total()
                .late())
        .isEqualTo(3);
    assertThat(accountOf(List.of(served(0))).total().late()).isZero();
  }

  @Test
  void retriesAreSpreadOverTheirPeriodAndAreNoRequests() {
    ServiceAccount account =
        ServiceAccount.EMPTY
            .next(AccountSamples.second(List.of(), 400), 1_250_000)
            .next(AccountSamples.second(List.of(), 800), 2_250_000);

    assertThat(account.retriesBetween(0, 1_000_000)).isEqualTo(300);
    assertThat(account.retriesBetween(1_000_000, 2_000_000)).isEqualTo(700);
    assertThat(account.retriesBetween(2_250_000, 9_000_000)).isZero();
    assertThat(account.total()).isEqualTo(Requests.NONE);
    assertThat(account.slots()).isEmpty();
  }
}
