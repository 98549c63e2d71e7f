package io.lifeboat.cluster.runtime;

import static io.lifeboat.cluster.runtime.ClusterWaits.await;
import static io.lifeboat.cluster.runtime.ClusterWaits.pause;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.Seeds;
import io.lifeboat.cluster.checker.ReadAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkEffects;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs clusters through transfers of leadership, with and without slow entries, and through random
 * faults, while clients write and read one key. No linearizable read may miss a write that was
 * acknowledged before it started. {@code -Dfirst=N -Dcampaigns=M} chooses the seeds.
 */
@Timeout(1_800)
@Tag("integration")
class LinearizableReadsTest {

  private static final int STEPS = 8;
  private static final WorkloadSettings ONE_KEY = new WorkloadSettings(true, 100, 30, 1, 64, null);

  static IntStream seeds() {
    int first = Integer.getInteger("first", 3);
    return IntStream.range(first, first + Seeds.count("campaigns", 6));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void readsNeverMissAcknowledgedWrites(int seed) throws Exception {
    ReadAudit audit = run(seed);

    assertThat(audit.wrong()).as("%s", audit).isZero();
  }

  private static ReadAudit run(int seed) throws Exception {
    Random random = new Random(seed);
    ClusterConfig config =
        ClusterConfig.defaults(seed)
            .withSize(seed % 4 == 3 ? 5 : 3)
            .withWorkload(ONE_KEY)
            .withTime(TimeMode.SIMULATED);
    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      FactWatch watch = new FactWatch(cluster);
      Poller poller = new Poller(cluster.environment(), Duration.ofSeconds(10));
      await(cluster, cluster.start());
      watch.awaitLeaderAfter(0);
      poller.until("a read", () -> reads(cluster).linearizable() > 0);
      if (seed % 3 == 0) {
        cluster.submit(slowEntries(config.nodes()));
      }
      for (int step = 0; step < STEPS; step++) {
        pause(cluster, 400 + random.nextInt(600));
        cluster.submit(
            seed % 3 == 2
                ? fault(random, config.nodes())
                : new OperatorCommand.TransferLeadership(one(random, config.nodes())));
      }
      pause(cluster, 1_000);
      cluster.submit(new NemesisCommand.HealAll("the campaign is over"));
      long healed = reads(cluster).linearizable();
      poller.until("reads after healing", () -> reads(cluster).linearizable() > healed + 100);
      return reads(cluster);
    }
  }

  private static ReadAudit reads(EmbeddedCluster cluster) {
    return cluster.clients().orElseThrow().reads();
  }

  private static Command slowEntries(List<NodeId> nodes) {
    return new NemesisCommand.DisturbLinks(
        links(nodes, link -> true), Set.of(MessageKind.APPEND), late(80), 0);
  }

  private static LinkEffect unreliable(int ms) {
    return LinkEffects.duplicates(20).withDelay(ms, ms / 2, DelayShape.UNIFORM).withLoss(5);
  }

  private static LinkEffect late(int ms) {
    return LinkEffect.NONE.withDelay(ms, ms / 2, DelayShape.UNIFORM);
  }

  private static Set<Link> links(List<NodeId> nodes, Predicate<Link> which) {
    return nodes.stream()
        .flatMap(from -> nodes.stream().map(to -> new Link(from, to)))
        .filter(link -> !link.from().equals(link.to()))
        .filter(which)
        .collect(Collectors.toSet());
  }

  private static NodeId one(Random random, List<NodeId> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  private static Command fault(Random random, List<NodeId> nodes) {
    NodeId node = one(random, nodes);
    long durationMs = 300L + random.nextInt(1_500);
    return switch (random.nextInt(7)) {
      case 0 -> new NemesisCommand.KillNode(node, durationMs);
      case 1 -> new NemesisCommand.IsolateNode(node, durationMs);
      case 2, 3 -> new NemesisCommand.FreezeNode(node, durationMs);
      case 4 -> oneWay(random, node, nodes, durationMs);
      case 5 ->
          new NemesisCommand.DisturbLinks(
              links(nodes, link -> true),
              Set.of(),
              unreliable(20 + random.nextInt(100)),
              durationMs);
      default -> new OperatorCommand.TransferLeadership(node);
    };
  }

  /** The node is heard by the others and does not hear them, or the other way round. */
  private static Command oneWay(Random random, NodeId node, List<NodeId> nodes, long durationMs) {
    boolean hears = random.nextBoolean();
    return new NemesisCommand.DisturbLinks(
        links(nodes, link -> node.equals(hears ? link.from() : link.to())),
        Set.of(),
        LinkEffect.CUT,
        durationMs);
  }
}
