package io.lifeboat.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A value that changes in a replica's memory is found before anybody is told it. */
@Timeout(300)
@Tag("integration")
class ChangedMemoryClusterTest {
  private EmbeddedCluster cluster;
  private FactWatch watch;
  private NodeId leader;

  private void begin(int size, TimeMode time) throws Exception {
    cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(20_261_123)
                .withSize(size)
                .withTime(time)
                .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false)));
    watch = new FactWatch(cluster);
    cluster.environment().get(cluster.start());
    leader = watch.awaitLeaderAfter(0).node();
    // The request itself must find the change, not a scrub that happens to come first.
    ask(new SwitchCommand.SetSwitch(SwitchName.SCRUBBING, false));
    ask(new OperatorCommand.ClientWrite("key", "value"));
    ask(new OperatorCommand.ClientWrite("other", "sound"));
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  @Test
  void newLeaderServesClientWhileCorruptLeaderServesNone() throws Exception {
    begin(3, TimeMode.REAL);
    ask(new NemesisCommand.ChangeState(leader, "key", false, null));
    assertThat(ask(new OperatorCommand.ClientRead("key", null)).detail()).startsWith("value (");
    assertTold(leader);
    assertThat(watch.awaitLeaderAfter(termOf(leader)).node()).isNotEqualTo(leader);
    assertThat(ask(new OperatorCommand.LocalRead(leader, "other")))
        .isInstanceOfSatisfying(
            Outcome.Fail.class, fail -> assertThat(fail.reason()).isEqualTo(FailReason.UNSAFE));

    ask(new OperatorCommand.RestartNode(leader, 0));
    new Poller(cluster.environment(), Duration.ofMinutes(1))
        .until(
            "the value",
            () -> ask(new OperatorCommand.LocalRead(leader, "key")).detail().startsWith("value ("));
  }

  @Test
  void writeOnCorruptEntryUsesIntactStateAndRebuildsReplica() throws Exception {
    begin(3, TimeMode.REAL);
    ask(new SwitchCommand.SetSwitch(SwitchName.AUTO_REPAIR, true));
    ask(new NemesisCommand.ChangeState(leader, "key", false, null));
    assertThat(ask(new OperatorCommand.ClientWrite("key", "next"))).isInstanceOf(Outcome.Ok.class);
    assertTold(leader);
    watch.await(
        Fact.RepairChanged.class,
        f -> f.node().equals(leader) && f.phase() == RepairPhase.COMPLETED);
    assertThat(ask(new OperatorCommand.LocalRead(leader, "key")).detail()).startsWith("next (");
    ask(new OperatorCommand.CompareReplicas());
    watch.await(Fact.ReplicasAgree.class, f -> f.nodes().size() == 3);
    assertThat(watch.all(Fact.ReplicasDiffer.class)).isEmpty();
  }

  @Test
  void followerRejectsLocalReadOfCorruptValue() throws Exception {
    begin(3, TimeMode.REAL);
    NodeId follower = FactWatch.otherThan(leader, 3);
    new Poller(cluster.environment(), Duration.ofMinutes(1))
        .until(
            "the value",
            () ->
                ask(new OperatorCommand.LocalRead(follower, "key")).detail().startsWith("value ("));
    ask(new NemesisCommand.ChangeState(follower, "key", false, null));
    assertThat(ask(new OperatorCommand.LocalRead(follower, "key")))
        .isInstanceOf(Outcome.Fail.class);
    assertTold(follower);
    assertThat(ask(new OperatorCommand.ClientRead("key", null)).detail()).startsWith("value (");
    assertThat(ask(new OperatorCommand.BackUp())).isInstanceOf(Outcome.Ok.class);
  }

  @Tag("slow")
  @Test
  void readsAndBackupsNeverExposeCorruptValueWithoutIntactReplica() throws Exception {
    begin(1, TimeMode.SIMULATED);
    ask(new NemesisCommand.ChangeState(leader, "key", true, null));
    assertThat(ask(new OperatorCommand.BackUp()))
        .isInstanceOfSatisfying(
            Outcome.Fail.class, fail -> assertThat(fail.reason()).isEqualTo(FailReason.UNSAFE));
    assertTold(leader);
    for (String key : List.of("key", "other")) {
      assertThat(ask(new OperatorCommand.ClientRead(key, null)).explanation())
          .isEqualTo(Explanation.NO_SOUND_REPLICA.of());
    }

    ask(new OperatorCommand.RestartNode(leader, 0));

    new Poller(cluster.environment(), Duration.ofMinutes(1))
        .until(
            "the value",
            () ->
                ask(new OperatorCommand.ClientRead("other", null)).detail().startsWith("sound ("));
  }

  private void assertTold(NodeId node) {
    Fact.DamageFound found = watch.await(Fact.DamageFound.class, f -> true);
    assertThat(found.node()).isEqualTo(node);
    assertThat(found.occasion()).isEqualTo(ScanOccasion.READ);
    Finding finding = found.findings().getFirst();
    assertThat(finding.kind()).isEqualTo(FindingKind.CHANGED_VALUE);
    assertThat(finding.file()).isEqualTo("key");
    assertThat(finding.stored()).isNotEqualTo(finding.computed());
  }

  private long termOf(NodeId node) {
    return watch.all(Fact.LeaderReady.class).stream()
        .filter(ready -> ready.node().equals(node))
        .mapToLong(Fact.LeaderReady::term)
        .max()
        .orElseThrow();
  }

  private Outcome ask(Command command) {
    Environment environment = cluster.environment();
    return environment.join(
        environment.orTimeout(
            cluster.submit(command).outcome().toCompletableFuture(), Duration.ofMinutes(1)));
  }
}
