package io.lifeboat.console.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.Workplace;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SessionHttpTest {
  @Test
  void drillThatHidesClusterRefusesEveryPath() throws Exception {
    Set<Boolean> seen = new HashSet<>();
    try (HttpGateway http = new HttpGateway()) {
      assertThat(http.open(0)).isEmpty();
      for (String name : BuiltInDrills.Chapter.IN_TERMINAL.drills()) {
        Drill drill = BuiltInDrills.load(name);
        Cluster cluster = new EmbeddedCluster(DrillCluster.config(drill, 1).orElseThrow());
        try (Session session = Session.of(cluster, null, drill, 1)) {
          session.serveHttp(http);
          boolean hides = session.drill().status().workplace() == Workplace.TERMINAL_ONLY;
          seen.add(hides);
          for (String path : List.of("/health", "/metrics", "/kv/a")) {
            Programs.Reply reply =
                Programs.curl(
                    "curl "
                        + (http.needsToken() ? http.tokenOption() + " " : "")
                        + http.url().orElseThrow()
                        + path);
            assertThat(reply.status()).as(path).isIn(hides ? List.of(403) : List.of(200, 503));
          }
        }
      }
    }
    assertThat(seen).hasSize(2);
  }
}
