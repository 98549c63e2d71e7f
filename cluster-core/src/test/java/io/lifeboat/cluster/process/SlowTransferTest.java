package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.ExternalEngine;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkEffects;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A repair takes as long as its link needs, and fails only when nothing arrives. */
@Timeout(600)
class SlowTransferTest {
  private static final int BYTES = 5_000_000;

  private static ClusterConfig config(EngineKind engine) {
    return ClusterConfig.defaults(7)
        .withSize(3)
        .withEngine(engine)
        .withTime(engine.isExternal() ? TimeMode.REAL : TimeMode.SIMULATED)
        .withWorkload(WorkloadSettings.DEFAULT.withOperationsPerSecond(5));
  }

  private static void disturb(Driven run, NodeId node, Set<MessageKind> kinds, LinkEffect effect) {
    List<NodeId> others =
        run.cluster.config().nodes().stream().filter(n -> !n.equals(node)).toList();
    run.ok(
        new NemesisCommand.DisturbLinks(
            LinkShapes.between(List.of(node), others), kinds, effect, 0));
  }

  private static void repairOver(ClusterConfig config, LinkEffect effect) {
    try (Driven run = new Driven(config)) {
      Import items = new Import(run, 60_000);
      items.fill(BYTES);
      if (config.engine() == EngineKind.ATOMIX) {
        run.outcome(new OperatorCommand.CompactLog(run.leader()));
      }
      NodeId follower = run.follower();
      disturb(run, follower, Set.of(), effect);

      run.ok(new OperatorCommand.RebuildNode(follower));

      run.ok(new NemesisCommand.HealAll("repaired"));
      makeLeader(run, follower);
      items.assertKeptBy(run);
    }
  }

  /** Reads then come from its copy. It may have won a regular election already. */
  private static void makeLeader(Driven run, NodeId node) {
    run.until(
        node + " leads",
        () ->
            run.outcome(new OperatorCommand.TransferLeadership(node))
                .explanation()
                .is(Explanation.IS_LEADER));
  }

  @Test
  @Tag("integration")
  void paxosCopyOutlastsTheLimitOfOneRequest() {
    repairOver(config(EngineKind.PAXOS).withTime(TimeMode.REAL), LinkEffects.bandwidth(1_000_000));
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(EngineKind.class)
  void repairOutlastsHalfAMinute(EngineKind engine) {
    if (Engine.of(engine) instanceof ExternalEngine external) {
      assumeTrue(external.unavailableReason().isEmpty());
    }
    repairOver(config(engine), LinkEffects.bandwidth(130_000));
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void lostPartDoesNotRestartTheTransfer(Algorithm algorithm) {
    repairOver(config(EngineKind.of(algorithm)), LinkEffect.NONE.withLoss(5));
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void nodeCatchesUpOverAThinLink(Algorithm algorithm) {
    try (Driven run = new Driven(config(EngineKind.of(algorithm)))) {
      NodeId follower = run.follower();
      run.ok(new NemesisCommand.KillNode(follower, 0));
      new Import(run, 60_000).fill(BYTES);
      disturb(run, follower, Set.of(), LinkEffects.bandwidth(500_000));
      long missed = run.commitIndex();

      run.ok(new OperatorCommand.StartNode(follower));

      run.until(
          "it has caught up",
          () ->
              run.cluster.report().nodes().stream()
                  .allMatch(each -> each.appliedIndex() >= missed));
    }
  }

  @Test
  @Tag("slow")
  void paxosCopyFailsWhenNoPartArrives() {
    try (Driven run = new Driven(config(EngineKind.PAXOS))) {
      NodeId follower = run.follower();
      disturb(run, follower, Set.of(MessageKind.INSTALL), LinkEffect.CUT);

      Outcome outcome = run.outcome(new OperatorCommand.RebuildNode(follower));

      assertThat(outcome).isInstanceOf(Outcome.Fail.class);
      assertThat(outcome.explanation().is(Explanation.COPY_STALLED)).isTrue();
      run.assertNothingIsLost();
    }
  }
}
