package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.Facts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades with two real programs. The newer one is named by {@code -Detcd.new=PATH}. */
@Tag("integration")
@Timeout(300)
class EtcdUpgradeTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  @TempDir Path home;

  private static ExternalState external(ConsoleState state) {
    return state.run().deployment().external();
  }

  private static String versionOf(NodeId node, EtcdTerminal etcd) {
    return external(etcd.state()).memberVersions().getOrDefault(node, "");
  }

  /** Asks the process itself, because the console keeps the last known version. */
  private static String askVersion(NodeId node, EtcdTerminal etcd) throws Exception {
    String ask = "ETCDCTL_ENDPOINTS=$N" + node.number() + "_CLIENT etcdctl endpoint status";
    // A new member of 3.6 may serve clients only when it has repeated its first proposal, after 7
    // s.
    await().atMost(Duration.ofMinutes(1)).until(() -> etcd.attempt(ask).code() == 0);
    String output = etcd.type(ask);
    String version = output.split(", ", -1)[2];
    etcd.awaitState(_ -> versionOf(node, etcd).equals(version));
    return version;
  }

  private static String restart(NodeId node, String flags, EtcdTerminal etcd) throws Exception {
    etcd.type("lifeboat member stop %1$s; lifeboat member start %1$s %2$s".formatted(node, flags));
    etcd.awaitWrites(20);
    return askVersion(node, etcd);
  }

  private static void awaitStorageVersion(NodeId node, String version, EtcdTerminal etcd) {
    String ask =
        "curl -s --noproxy 127.0.0.1 --cacert \"$CACERT\" --cert \"$CERT\" --key \"$KEY\""
            + " $N%d_CLIENT/version".formatted(node.number());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> etcd.type(ask).contains("\"storage\":\"" + version));
  }

  /** With TLS, because its flags differ between the versions. */
  @Test
  @Tag("slow")
  void rollingUpgradeAndDowngradeLoseNoWrite() throws Exception {
    String path = System.getProperty("etcd.new", "");
    assumeTrue(!path.isEmpty(), "-Detcd.new=PATH names no newer etcd");
    System.setProperty(EngineKind.NEW_ETCD_PATH, path);
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3, ToleranceLevel.HIGH)) {
      assertThat(CommandSupport.of(EngineKind.ETCD).upgradeObstacle()).isEmpty();
      etcd.awaitState(state -> external(state).clusterVersion() != null);
      String before = external(etcd.state()).clusterVersion();
      String old = askVersion(N1, etcd);

      String newer = restart(N1, "--program new", etcd);
      assertThat(newer).isNotEqualTo(old);
      assertThat(external(etcd.state()).settingsOf(N1).orElseThrow().flags()).isEmpty();
      assertThat(restart(N1, "", etcd)).isEqualTo(newer);
      assertThat(restart(N1, "--program=old", etcd)).isEqualTo(old);

      assertThat(restart(N1, "--program new", etcd)).isEqualTo(newer);
      etcd.carryOut(new OperatorCommand.RebuildNode(N1));
      assertThat(askVersion(N1, etcd)).isEqualTo(old);

      for (NodeId node : List.of(N1, N2, N3)) {
        assertThat(external(etcd.state()).clusterVersion()).isEqualTo(before);
        assertThat(restart(node, "--program new", etcd)).isEqualTo(newer);
      }
      String after = newer.replaceFirst("\\d+$", "0");
      etcd.awaitState(state -> after.equals(external(state).clusterVersion()));
      etcd.awaitWrites(20);

      EtcdTerminal.Result back =
          etcd.attempt("lifeboat member stop n2; lifeboat member start n2 --program old");
      assertThat(back.code()).as(back.output()).isEqualTo(1);
      assertThat(back.output())
          .contains("etcd exited")
          .containsAnyOf("downgrade", "is not supported");
      etcd.type("lifeboat member start n2 --program new");
      assertThat(etcd.type("lifeboat status")).contains("Cluster version: " + after);

      etcd.carryOut(new OperatorCommand.ReplaceNode(N3, NodeId.of(4)));
      assertThat(askVersion(NodeId.of(4), etcd)).isEqualTo(newer);

      if (!old.startsWith("3.4.")) {
        etcd.type(
            "ETCDCTL_ENDPOINTS=$N1_CLIENT '%s' downgrade enable %s"
                .formatted(
                    EtcdEnvironment.toolFolders(path, null, "").getFirst().resolve("etcdctl"),
                    old.substring(0, old.lastIndexOf('.'))));
        etcd.awaitState(state -> before.equals(external(state).clusterVersion()));
        for (NodeId node : List.of(N1, N2, NodeId.of(4))) {
          awaitStorageVersion(node, before, etcd);
          assertThat(restart(node, "--program old", etcd)).isEqualTo(old);
        }
      }

      etcd.carryOut(new OperatorCommand.SetWorkload(etcd.state().workload().withEnabled(false)));
      assertThat(etcd.cluster.auditWrites().toCompletableFuture().join())
          .extracting(WriteAudit::lost, WriteAudit::doubled)
          .containsExactly(0L, 0L);
    } finally {
      System.clearProperty(EngineKind.NEW_ETCD_PATH);
    }
  }

  @Test
  void newProgramIsRefusedUnlessItWasNamed() throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 1)) {
      EtcdTerminal.Result refused =
          etcd.attempt("lifeboat member stop n1; lifeboat member start n1 --program new");

      assertThat(refused.code()).isEqualTo(1);
      assertThat(refused.output()).contains("--new-etcd PATH");
      etcd.type("lifeboat member start n1 --program old");
    }
  }

  @Test
  void commandForFilesFollowsClustersVersion() {
    Facts facts = Facts.healthyEtcd(3).add(new Fact.MembersSetUp("3.4.23", "data", List.of()));
    List<String> lines = List.of("etcdutl snapshot status db");
    assertThat(new EtcdAdapter().forInstalledVersion(lines, facts.state()))
        .containsExactly("etcdctl snapshot status db");

    facts.add(new Fact.VersionsObserved(Map.of(N1, "3.5.30"), "3.5.0"));
    assertThat(new EtcdAdapter().forInstalledVersion(lines, facts.state())).isEqualTo(lines);
  }

  @Test
  void newerToolsDoNotHideOlderOnes() throws IOException {
    Path old = Files.createDirectory(home.resolve("old"));
    Path newer = Files.createDirectory(home.resolve("new"));
    Files.createFile(old.resolve("etcdctl"));
    String searchPath = home + File.pathSeparator + old;

    assertThat(EtcdEnvironment.toolFolders(null, null, searchPath)).isEmpty();
    assertThat(EtcdEnvironment.toolFolders(null, newer.toString(), searchPath))
        .containsExactly(old, newer);
    assertThat(EtcdEnvironment.toolFolders(old.resolve("etcd").toString(), newer.toString(), ""))
        .containsExactly(old, newer);
  }
}
