package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.SafetyState.Property;
import io.lifeboat.console.application.state.SafetyState.Verdict;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.headline.WriteCount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the console shows after restores with etcd's own tools. */
@Tag("slow")
@Timeout(600)
class EtcdRestoreTest {
  private static final List<NodeId> NODES = List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));
  private static final WorkloadSettings LOAD = ClusterConfig.defaults(52).workload();

  @TempDir Path home;
  private EtcdTerminal etcd;
  private int restores;

  @BeforeEach
  void start() throws IOException {
    etcd = new EtcdTerminal(home, 3);
  }

  @AfterEach
  void close() {
    if (etcd != null) {
      etcd.close();
    }
  }

  /** Runs a step while the load pauses, and returns how many writes were acknowledged before. */
  private long whileQuiet(Callable<?> step) throws Exception {
    etcd.carryOut(new OperatorCommand.SetWorkload(LOAD.withEnabled(false)));
    long acknowledged = etcd.cluster.auditWrites().toCompletableFuture().join().acknowledged();
    step.call();
    etcd.carryOut(new OperatorCommand.SetWorkload(LOAD));
    return acknowledged;
  }

  private long save(String file) throws Exception {
    long saved =
        whileQuiet(() ->
            etcd.type(
                "export ETCDCTL_ENDPOINTS=$N2_CLIENT; etcdctl put flush 1; etcdctl snapshot"
                    + " save "
                    + file));
    etcd.awaitWrites(30);
    return saved;
  }

  private long stopAll() throws Exception {
    return whileQuiet(() -> {
      for (NodeId node : NODES) {
        if (etcd.state().members().isMember(node)) {
          etcd.carryOut(new OperatorCommand.StopNode(node));
        }
      }
      return NODES;
    });
  }

  private void restore(NodeId node, String snapshot) throws Exception {
    String folder = node + "-r" + ++restores;
    etcd.type(
        "$etcdutl snapshot restore %s --name %s --data-dir $LIFEBOAT_DATA/%s"
                .formatted(snapshot, node, folder)
            + " --initial-cluster n1=$N1_PEER,n2=$N2_PEER,n3=$N3_PEER"
            + " --initial-advertise-peer-urls $N%d_PEER".formatted(node.number()));
    etcd.carryOut(new OperatorCommand.StartWithFlags(node, List.of("--data-dir", folder)));
  }

  private void restoreAll(String snapshot) throws Exception {
    for (NodeId node : NODES) {
      restore(node, snapshot);
    }
  }

  private void assertHealthyWithLoss(long lost) throws Exception {
    etcd.awaitWrites(100);
    assertThat(WriteCount.of(etcd.state()).orElseThrow().lost()).isEqualTo(lost);
    whileQuiet(() -> {
      assertThat(etcd.cluster.auditWrites().toCompletableFuture().join())
          .extracting(WriteAudit::lost, WriteAudit::doubled)
          .containsExactly(lost, 0L);
      return assertThat(etcd.cluster.judgeOperations().toCompletableFuture().join().linearizable())
          .isTrue();
    });
    assertThat(etcd.state().safety().hasViolation()).as("%s", etcd.state().safety()).isFalse();
    assertThat(etcd.state().alarms().active())
        .filteredOn(alarm -> alarm.state() != AlarmState.RETURNED)
        .extracting(alarm -> alarm.key().kind())
        .doesNotContain(AlarmKind.REPLICA_LAGGING, AlarmKind.SAFETY_BROKEN, AlarmKind.NO_LEADER);
  }

  @Test
  void eachRestoreCountsTheWritesThatItsSnapshotLacks() throws Exception {
    for (NodeId node : NODES) {
      var _ = etcd.run(new OperatorCommand.TransferLeadership(node));
      etcd.awaitWrites(40);
    }
    long early = save("early.db");
    long late = save("late.db");
    String bump =
        etcd.type("$etcdutl snapshot restore --help").contains("--bump-revision")
            ? " --bump-revision 10000000000 --mark-compacted"
            : "";

    long lost = stopAll() - early;
    restoreAll("early.db" + bump);
    assertHealthyWithLoss(lost);
    assertThat(new EtcdAdapter().canBumpRevision(etcd.state())).isEqualTo(!bump.isEmpty());
    assertThat(etcd.state().run().deployment().external().setBack() == null)
        .isEqualTo(!bump.isEmpty());

    long second = save("second.db");
    lost += stopAll() - second;
    restoreAll("second.db");
    assertHealthyWithLoss(lost);

    // This one has writes that the first restore had lost.
    lost = stopAll() - late;
    restoreAll("late.db");
    assertHealthyWithLoss(lost);
    assertThat(etcd.state().run().deployment().external().setBack()).isNotNull();
  }

  @Test
  void forcedClusterCountsTheWritesThatItsSurvivorMissed() throws Exception {
    NodeId survivor = NODES.getFirst();
    long kept =
        whileQuiet(() -> {
          etcd.type("ETCDCTL_ENDPOINTS=$N1_CLIENT etcdctl put flush 1");
          return etcd.run(new OperatorCommand.StopNode(survivor));
        });
    etcd.awaitWrites(100);
    long all =
        whileQuiet(() -> {
          NODES.subList(1, 3).forEach(node -> etcd.carryOut(new OperatorCommand.StopNode(node)));
          return NODES;
        });
    etcd.carryOut(new OperatorCommand.StartWithFlags(survivor, List.of("--force-new-cluster")));
    assertHealthyWithLoss(all - kept);
  }

  @Test
  void membersFromDifferentSnapshotsDifferEvenWithoutWrites() throws Exception {
    for (NodeId node : NODES) {
      save(node + ".db");
    }
    stopAll();
    etcd.carryOut(new OperatorCommand.SetWorkload(LOAD.withEnabled(false)));
    for (NodeId node : NODES) {
      restore(node, node + ".db");
    }
    etcd.awaitState(
        state -> state.safety().verdict(Property.STATE_MACHINE_SAFETY) == Verdict.BROKEN);
    etcd.awaitState(state ->
        state.nodes().stream().map(ObservedNode::digest).filter(Objects::nonNull).distinct().count()
            == 3);
  }
}
