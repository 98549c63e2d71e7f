package io.lifeboat.console.application.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.NemesisCommand.ChangeState;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.SlowDisk;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.Reserve;
import io.lifeboat.console.application.training.ConcurrentPlays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the plan of recovery out of seeded mixtures of faults and of an operator's own work. */
@Tag("slow")
@Timeout(600)
class FollowedPlanTest {
  private static final Logger LOG = LoggerFactory.getLogger(FollowedPlanTest.class);
  private static final long FIRST_SEED = Long.getLong("plan.firstSeed", 1);

  @TempDir private Path directory;

  static LongStream seedsOfRaftAndPaxos() {
    return seeds(Integer.getInteger("plan.states", 18));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seedsOfRaftAndPaxos")
  void planRestoresHealthOnRaftAndPaxos(long seed) throws IOException {
    follow(seed, seed % 2 == 0 ? EngineKind.PAXOS : EngineKind.ATOMIX);
  }

  @TestFactory
  @Tag("exclusive")
  Stream<DynamicTest> planRestoresHealthOnEtcd() {
    assumeTrue(
        CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty(), "etcd is not installed");
    try (ConcurrentPlays plays = new ConcurrentPlays(ConcurrentPlays.USUAL)) {
      seeds(Integer.getInteger("plan.etcdStates", 6))
          .forEach(seed -> plays.start("seed " + seed, () -> follow(seed, EngineKind.ETCD)));
      return plays.tests().stream();
    }
  }

  @Test
  void detectsPlanThatRepairsBeforeQuorum() throws IOException {
    try (ProbedCluster cluster =
        new ProbedCluster(ClusterConfig.defaults(1).withSize(3), directory)) {
      SeededOperator operator = new SeededOperator(cluster, new Random(1));
      cluster.start();
      operator.give(ChangeState.ofPrice(NodeId.of(1), false));
      operator.give(new KillNode(NodeId.of(2), 0));
      operator.give(new KillNode(NodeId.of(3), 0));
      PlanFollower follower =
          new PlanFollower(
              cluster, operator, new Random(1), state -> RecoveryPlan.of(state).steps().reversed());

      assertThatThrownBy(follower::followToEnd)
          .hasMessageStartingWith("Not true: the step is possible")
          .hasMessageContaining("step: Repair n1");
    }
  }

  @Test
  void detectsMarginThatCountsSlowNode() throws IOException {
    try (ProbedCluster cluster =
        new ProbedCluster(ClusterConfig.defaults(1).withSize(3), directory)) {
      SeededOperator operator = new SeededOperator(cluster, new Random(1));
      cluster.start();
      NodeId leader = Objects.requireNonNull(cluster.state().service().leader());
      operator.give(new SlowDisk(NodeId.of(leader.number() % 3 + 1), 5_000, 0));
      PlanFollower follower = new PlanFollower(cluster, operator, new Random(1), _ -> List.of());

      assertThat(promisedMargin(cluster.state())).isZero();
      assertThatThrownBy(() -> follower.tryReserve(state -> state.service().margin(), leader))
          .hasMessageStartingWith("Not true: a node may fail");
    }
  }

  /** The status bar names damaged voters instead of a number. */
  private static int promisedMargin(ConsoleState state) {
    return state.nodes().stream().filter(ObservedNode::canParticipate).anyMatch(state::isDamaged)
        ? 0
        : Reserve.marginOf(state);
  }

  private static LongStream seeds(int count) {
    String listed = System.getProperty("plan.seeds");
    return listed == null
        ? LongStream.range(FIRST_SEED, FIRST_SEED + count)
        : Stream.of(listed.split(",", -1)).mapToLong(Long::parseLong);
  }

  private void follow(long seed, EngineKind engine) throws IOException {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    boolean isOld = random.nextBoolean();
    ClusterConfig config =
        ClusterConfig.defaults(seed)
            .withEngine(engine)
            .withSize(random.nextInt(3) == 0 ? 3 : 5)
            .withTolerance(random.nextBoolean() ? ToleranceLevel.LOW : ToleranceLevel.MEDIUM)
            .withPolicy(
                BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA));
    String name =
        "seed %d, %s, %d nodes, %s, %s"
            .formatted(
                seed, engine, config.nodes().size(), config.tolerance(), isOld ? "old" : "young");
    try (ProbedCluster cluster = new ProbedCluster(config, directory.resolve("s" + seed))) {
      SeededOperator operator = new SeededOperator(cluster, random);
      cluster.note(name);
      cluster.start();
      if (isOld) {
        operator.age();
      }
      if (random.nextInt(4) == 0) {
        operator.give(new SetSwitch(SwitchName.AUTO_REPAIR, true));
      }
      operator.meddle();
      PlanFollower follower =
          new PlanFollower(cluster, operator, random, state -> RecoveryPlan.of(state).steps());
      FaultMixture mixture = new FaultMixture(random);
      for (int left = 2 + random.nextInt(3); left > 0; ) {
        if (mixture.draw(cluster.state()).stream().filter(operator::give).count() > 0) {
          left--;
          cluster.letTimePass(random.nextInt(2_000));
          if (random.nextInt(3) == 0) {
            follower.tryReserve(
                FollowedPlanTest::promisedMargin, mixture.drawNode(cluster.state()));
          }
        }
      }
      follower.followToEnd();
      LOG.warn("Passed: {}", cluster.story());
    }
  }
}
