package io.lifeboat.console.application.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotaAlarmsTest {
  private static final long QUOTA = 100_000_000;
  private static final long LARGEST_WRITE = 64 * 1_024 + 128;

  private final Facts facts = Facts.healthy(3).load(1, Served.ALL);

  private List<AlarmKind> alarmsAt(long bytes) {
    facts.add(new Fact.QuotaUsed(bytes, QUOTA)).load(12, Served.ALL);
    return alarms();
  }

  private List<AlarmKind> alarms() {
    return facts.state().visibleAlarms().active().stream()
        .filter(line -> line.clearedMicros() == null)
        .map(line -> line.key().kind())
        .toList();
  }

  private String sentence() {
    return Messages.strict(Language.ENGLISH).format(Headline.of(facts.state()).sentence());
  }

  @Test
  void warningStartsAtEightyPercentAndEndsBelowSeventyFive() {
    assertThat(alarmsAt(79_999_999)).isEmpty();
    assertThat(alarmsAt(80_000_000)).containsExactly(AlarmKind.STORE_NEARLY_FULL);
    assertThat(sentence()).isEqualTo("Clients are served. The store is nearly full.");
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.UP);
    assertThat(alarmsAt(75_000_000)).containsExactly(AlarmKind.STORE_NEARLY_FULL);
    assertThat(alarmsAt(74_999_999)).isEmpty();
    assertThat(alarmsAt(79_000_000)).isEmpty();
  }

  @Test
  void fullStoreTakesPlaceOfWarningAndDegradesService() {
    assertThat(alarmsAt(QUOTA - LARGEST_WRITE)).containsExactly(AlarmKind.STORE_NEARLY_FULL);
    assertThat(alarmsAt(QUOTA - LARGEST_WRITE + 1)).containsExactly(AlarmKind.STORE_FULL);
    assertThat(sentence()).startsWith("Writes that do not fit are refused: the store is full.");
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.DEGRADED);
    assertThat(alarmsAt(90_000_000)).containsExactly(AlarmKind.STORE_NEARLY_FULL);
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.UP);
  }

  @Test
  void storeAboveQuotaExplainsRefusedRequests() {
    facts.add(new Fact.QuotaUsed(2 * QUOTA, QUOTA)).load(20, Served.REFUSED);
    assertThat(facts.state().alarms().active()).hasSize(3);
    assertThat(alarms()).containsExactly(AlarmKind.STORE_FULL);
  }

  @Test
  void fullStoreDoesNotHideOutage() {
    facts.add(new Fact.QuotaUsed(QUOTA, QUOTA)).add(new Fact.ServiceUnavailable(1_000_000));
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.DOWN);
  }

  @Test
  void sizeOfEtcdRaisesNoAlarm() {
    Facts etcd = Facts.healthyEtcd(3).add(new Fact.StoreMeasured(NodeId.of(1), QUOTA, QUOTA, 0));
    assertThat(etcd.load(5, Served.ALL).state().alarms().history()).isEmpty();
    assertThat(etcd.state().service().status()).isEqualTo(ServiceStatus.UP);
  }
}
