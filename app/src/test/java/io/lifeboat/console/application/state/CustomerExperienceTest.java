package io.lifeboat.console.application.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class CustomerExperienceTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private record Outcomes(RequestCounts counts, long latencyMs) {}

  private static final Outcomes QUICK = new Outcomes(new RequestCounts(10, 10, 0, 0, 0, 0, 0), 40);
  private static final Outcomes LATE = new Outcomes(QUICK.counts, 900);
  private static final Outcomes STALE = new Outcomes(new RequestCounts(10, 0, 10, 0, 0, 0, 0), 5);
  private static final Outcomes HALF = new Outcomes(new RequestCounts(10, 5, 0, 0, 5, 0, 0), 40);
  private static final Outcomes REFUSED = new Outcomes(new RequestCounts(10, 0, 0, 10, 0, 0, 0), 0);

  /** Four seconds with these outcomes of checkouts, product pages, searches and recommendations. */
  private static Facts shop(Facts facts, Outcomes... outcomes) {
    for (int slot = 0; slot < 16; slot++) {
      long slotMs = DueRequests.slotMsOf(facts.pause(249).records().getLast().atMicros() + 249_000);
      List<DueRequests> reports = new ArrayList<>();
      for (ShopRequest request : ShopRequest.values()) {
        Outcomes each = outcomes[request.ordinal()];
        long answered = each.counts.answered();
        reports.add(
            new DueRequests(
                slotMs,
                request.requestClass().priority(),
                each.counts,
                answered == 0 ? Latencies.NONE : new Latencies(Map.of(each.latencyMs, answered)),
                request.requestClass().kind(),
                each.counts.fromReplica() > 0 ? (Long) 2_350L : null));
      }
      facts.add(
          new Fact.GatewayFigures(
              250,
              List.of(),
              List.of(),
              Degradations.breaker(BreakerState.CLOSED),
              0,
              0,
              0,
              0,
              reports,
              null,
              null));
    }
    return facts;
  }

  private static Facts overloaded(Facts facts) {
    return facts.fault("f1", FaultKind.OVERLOAD, 1, FaultPhase.VERIFIED, null);
  }

  private static List<String> words(List<CustomerExperience> all) {
    return all.stream().map(each -> ENGLISH.format(each.describe())).toList();
  }

  private static String headline(Outcomes... outcomes) {
    ConsoleState state = shop(overloaded(Facts.healthy(3)), outcomes).state();
    Messages.strict(Language.CHINESE).format(Headline.of(state).sentence());
    return ENGLISH.format(Objects.requireNonNull(Headline.of(state).clients()));
  }

  @Test
  void eachRequestIsJudgedByItsOwnOutcomes() {
    ConsoleState state = shop(Facts.healthy(3), LATE, STALE, HALF, REFUSED).state();

    assertThat(words(CustomerExperience.now(state)))
        .containsExactly("slow, 0.9 s", "up to 2.4 s old", "50 % fail", "not available");
  }

  @Test
  void earlierOutcomesAreThoseBeforeLastFault() {
    Facts facts = shop(Facts.healthy(3), QUICK, QUICK, QUICK, QUICK);
    ConsoleState state = shop(overloaded(facts), HALF, HALF, HALF, HALF).state();

    assertThat(words(CustomerExperience.now(state))).containsOnly("50 % fail");
    assertThat(words(CustomerExperience.beforeLastChange(state))).containsOnly("works, 40 ms");
  }

  @Test
  void otherLoadHasNoCustomers() {
    assertThat(CustomerExperience.now(Facts.healthy(3).load(4, QUICK.counts).state())).isEmpty();
  }

  @Test
  void statusBarNamesCheckoutAndMostImportantTrouble() {
    assertThat(headline(QUICK, QUICK, STALE, REFUSED))
        .isEqualTo("Checkouts and product pages are served. Searches may show old data.");
    assertThat(headline(HALF, HALF, HALF, HALF)).isEqualTo("Some requests of every kind fail.");
    assertThat(headline(QUICK, QUICK, QUICK, QUICK)).isEqualTo("Clients are served.");
  }
}
