package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.SystemFormat;
import io.lifeboat.cluster.text.JsonMappers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** What Lifeboat says about a layout is what a cluster with that layout does. */
@Tag("integration")
class SeededLayoutsTest {
  private static final Logger LOG = LoggerFactory.getLogger(SeededLayoutsTest.class);

  static LongStream firstSeeds() {
    return LongStream.range(0, 6);
  }

  static LongStream otherSeeds() {
    return LongStream.range(6, Long.getLong("sites.layouts", 200));
  }

  /** The sites are points on a map, so that no detour is faster than the direct way. */
  private static SystemDescription draw(SplittableRandom random) throws BadScenarioException {
    int count = random.nextInt(2, SystemFormat.MAX_SITES + 1);
    int[] sizes = new int[count];
    Arrays.fill(sizes, 1);
    random
        .ints(random.nextInt(NodeId.MAX_NUMBER - count + 1), 0, count)
        .forEach(site -> sizes[site]++);
    double span = List.of(15.0, 100.0, 210.0).get(random.nextInt(3));
    double[] x = random.doubles(count, 0, span).toArray();
    double[] y = random.doubles(count, 0, span).toArray();
    int home = random.nextInt(count);
    ObjectNode file = JsonMappers.ONE_LINE.createObjectNode();
    for (int i = 0; i < count; i++) {
      ObjectNode site =
          file.withArrayProperty("sites")
              .addObject()
              .put("name", "s" + i)
              .put("clients", i == home);
      for (int node = 0; node < sizes[i]; node++) {
        site.withArrayProperty("nodes").add("s" + i + "-" + node);
      }
      for (int other = 0; other < i; other++) {
        site.withObjectProperty("roundTripMs")
            .put("s" + other, 2 + (int) Math.hypot(x[i] - x[other], y[i] - y[other]));
      }
    }
    return SystemFormat.parse("drawn", file.toString());
  }

  @ParameterizedTest
  @MethodSource("firstSeeds")
  void outlookHolds(long seed) throws BadScenarioException {
    SplittableRandom random = new SplittableRandom(seed);
    SystemDescription system = draw(random);
    try (SiteRun run =
        new SiteRun(system, seed % 2 == 0 ? Algorithm.RAFT : Algorithm.PAXOS, seed)) {
      disturb(run, random);
      NodeId leader = run.state().leader();
      if (leader != null && run.serves()) {
        int statedMs =
            run.state()
                .sites()
                .writeTime(Objects.requireNonNull(run.state().leader()))
                .orElseThrow()
                .ms(run.cluster.config().engine(), WorkloadSettings.DEFAULT);
        double measuredMs = run.measureWriteMs();
        LOG.warn("seed {}: stated {} ms, measured {} ms", seed, statedMs, measuredMs);
        // The statement has whole milliseconds.
        assertThat((double) statedMs)
            .as("%s", system)
            .isCloseTo(measuredMs, within(Math.max(0.5, measuredMs / 5)));
      }

      List<Site> up = run.state().system().sites().stream().filter(Site::isUp).toList();
      Site site = up.get(random.nextInt(up.size()));
      boolean canLose = run.state().sites().canLose(site);
      run.ok(new NemesisCommand.LoseSite(site.name(), 0));

      assertThat(run.serves())
          .as("after the loss of %s in %s", site.name(), run.state())
          .isEqualTo(canLose);
    }
  }

  @ParameterizedTest
  @MethodSource("otherSeeds")
  @Tag("slow")
  void outlookHoldsForMoreLayouts(long seed) throws BadScenarioException {
    outlookHolds(seed);
  }

  /** Three of five clusters have a fault already, or a leader in any place. */
  private static void disturb(SiteRun run, SplittableRandom random) {
    SystemDescription system = run.state().system();
    NodeId node = NodeId.of(random.nextInt(1, system.size() + 1));
    Command command =
        switch (random.nextInt(5)) {
          case 0 -> new NemesisCommand.KillNode(node, 0);
          case 1 -> new NemesisCommand.CutSite(system.siteOf(node).orElseThrow().name(), 0);
          case 2 -> new OperatorCommand.TransferLeadership(node);
          default -> new OperatorCommand.ClientRead("probe", null);
        };
    run.submit(command);
    run.pass(Duration.ofMillis(6L * ClusterConfig.electionTimeoutMsFor(system)));
  }
}
