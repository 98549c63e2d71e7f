package io.lifeboat.console.application.state.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.clients.ServiceBar.Part;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ServiceBarTest {
  private static ServiceBar second(RequestCounts counts, long late, long retries) {
    return new ServiceBar(0, 1_000_000, counts, late, retries);
  }

  @Test
  void heightsAreCountsOnOneAxis() {
    assertThat(second(new RequestCounts(100, 80, 0, 20, 0, 0, 0), 30, 60).stack(200, 100))
        .containsExactly(
            new Part(ServiceLayer.SERVED, 0, 25),
            new Part(ServiceLayer.LATE, 25, 15),
            new Part(ServiceLayer.REFUSED, 40, 10),
            new Part(ServiceLayer.RETRIES, 50, 30));
  }

  @Test
  void longerBarShowsRate() {
    assertThat(new ServiceBar(0, 4_000_000, ClientSamples.SERVED, 0, 0).stack(100, 100))
        .containsExactly(new Part(ServiceLayer.SERVED, 0, 25));
  }

  @Test
  void outageUnderLightLoadStaysVisibleNextToOverload() {
    assertThat(second(new RequestCounts(20, 0, 0, 20, 0, 0, 0), 0, 0).stack(6_000, 60))
        .containsExactly(new Part(ServiceLayer.REFUSED, 0, 5));
  }

  @Test
  void oneLateAnswerAmongThousandsStaysVisible() {
    assertThat(second(new RequestCounts(5_000, 5_000, 0, 0, 0, 0, 0), 1, 0).stack(6_000, 60))
        .containsExactly(new Part(ServiceLayer.SERVED, 0, 48), new Part(ServiceLayer.LATE, 48, 2));
  }

  @Test
  void everyRequestIsInExactlyOneLayer() {
    for (long late = 0; late <= ClientSamples.TROUBLED.answered(); late++) {
      ServiceBar bar = second(ClientSamples.TROUBLED, late, 0);

      assertThat(bar.layers().stream().mapToLong(layer -> layer.count(bar)).sum()).isEqualTo(100);
    }
  }

  @Test
  void longReportIsJoinedIntoFewBars() {
    List<ServiceBar> periods =
        LongStream.range(0, 3_600)
            .mapToObj(at ->
                new ServiceBar(at * 1_000_000, (at + 1) * 1_000_000, ClientSamples.SERVED, 1, 0))
            .toList();

    ServiceHistory history = ServiceHistory.ofPeriods(3_600_000_000L, periods, List.of(), true);

    assertThat(history.bars()).hasSize(300).allMatch(bar -> bar.load() == 100 && bar.late() == 12);
  }
}
