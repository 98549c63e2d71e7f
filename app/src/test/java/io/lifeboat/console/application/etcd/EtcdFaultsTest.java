package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.TroubleSign;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.healing.NodeRepair;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults of etcd's machines, as its own metrics and an operator's tools show them. */
@Tag("integration")
@Timeout(300)
class EtcdFaultsTest {
  private static final NodeId N2 = NodeId.of(2);
  private static final String REMOVE_N2 =
      """
      id=$(etcdctl member list | grep ", n2," | cut -d, -f1)
      export ETCDCTL_ENDPOINTS=$N1_CLIENT
      until etcdctl member remove $id; do sleep 1; done
      """;

  @TempDir Path home;

  private static void requireStrace() {
    assumeTrue(
        CommandSupport.of(EngineKind.ETCD)
            .unavailableReason(new NemesisCommand.SlowDisk(N2, 1, 0))
            .isEmpty());
  }

  private static Map<NodeId, Double> exceeding(MemberMetric metric, ConsoleState state) {
    return state.run().deployment().external().exceeding(metric);
  }

  private static boolean isRaised(AlarmKind kind, ConsoleState state) {
    return state.alarms().active().stream()
        .anyMatch(line -> line.key().kind() == kind && line.clearedMicros() == null);
  }

  @Test
  void slowDiskOutlastsRestartAndEndsWithItsMember() throws Exception {
    requireStrace();
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3)) {
      etcd.carryOut(new NemesisCommand.SlowDisk(N2, 350, 0));
      etcd.carryOut(new NemesisCommand.KillNode(N2, 0));
      etcd.awaitState(state -> exceeding(MemberMetric.DOWN, state).containsKey(N2));
      etcd.carryOut(new OperatorCommand.StartNode(N2));
      etcd.awaitState(state -> isRaised(AlarmKind.HIGH_FSYNC_DURATIONS, state));
      assertThat(exceeding(MemberMetric.FSYNC_SECONDS, etcd.state())).containsKey(N2);

      etcd.type(REMOVE_N2);
      etcd.awaitState(
          state -> state.faults().isEmpty() && !isRaised(AlarmKind.HIGH_FSYNC_DURATIONS, state));
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void memberWithoutWalServesUntilItStopsAndIsRepaired() throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3)) {
      Queue<Fact.OutputSampled> samples = new ConcurrentLinkedQueue<>();
      var _ =
          etcd.cluster.subscribe(record -> {
            if (record.fact() instanceof Fact.OutputSampled f && f.sign() == TroubleSign.NO_FILES) {
              samples.add(f);
            }
          });
      etcd.carryOut(new NemesisCommand.DeleteWal(N2));
      assertThat(etcd.run(new NemesisCommand.DeleteWal(NodeId.of(3))).explanation())
          .isEqualTo(Explanation.COPY_IS_NEEDED.of(NodeId.of(3)));
      assertThat(etcd.run(new NemesisCommand.TearStore(NodeId.of(3), false)).explanation())
          .isEqualTo(Explanation.LAST_SOUND_FILES.of());

      await().atMost(Duration.ofMinutes(1)).until(() -> !samples.isEmpty());
      Fact.OutputSampled sample = samples.element();
      assertThat(sample.command()).isEqualTo("ls \"$LIFEBOAT_DATA/n2/member/wal\"");
      assertThat(etcd.type(sample.command()).lines()).isEqualTo(sample.lines());
      etcd.type("ETCDCTL_ENDPOINTS=$N2_CLIENT etcdctl put a 1");

      etcd.carryOut(new OperatorCommand.StopNode(N2));
      assertThat(etcd.run(new NemesisCommand.DeleteWal(N2))).isInstanceOf(Outcome.Fail.class);
      assertThat(etcd.run(new OperatorCommand.StartNode(N2))).isInstanceOf(Outcome.Fail.class);
      etcd.awaitState(state -> new EtcdAdapter().hasLostFiles(state.node(N2).orElseThrow()));

      etcd.carryOut(Objects.requireNonNull(NodeRepair.of(N2, etcd.state())));
      assertThat(etcd.type("ETCDCTL_ENDPOINTS=$N2_CLIENT etcdctl get a").lines())
          .containsExactly("a", "1");
      etcd.carryOut(new NemesisCommand.DeleteWal(NodeId.of(3)));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  void otherEnginesHaveNoWalToDelete(EngineKind engine) {
    assertThat(CommandSupport.of(engine).refusalReason(new NemesisCommand.DeleteWal(N2)))
        .contains(Explanation.NEEDS_ETCD);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  @DisabledOnOs(OS.WINDOWS)
  void healAllReplacesLeaderWithoutWal(boolean isKilled) throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3)) {
      NodeId node = Objects.requireNonNull(etcd.state().service().leader());
      etcd.carryOut(new NemesisCommand.DeleteWal(node));
      if (isKilled) {
        etcd.carryOut(new NemesisCommand.KillNode(node, 0));
      }
      etcd.awaitState(
          state -> state.cluster().isDamaged(node) && state.faults().isEmpty() != isKilled);

      HealingProcedure healing =
          new HealingProcedure(
              etcd.state(),
              "",
              false,
              (command, now) -> CommandService.checkWithAllRights(command, now).isAllowed(),
              System.nanoTime());
      etcd.awaitState(state -> {
        healing.nextCommands(state, System.nanoTime()).forEach(etcd::run);
        return healing.isFinished();
      });

      etcd.awaitState(healing::isNormal);
      etcd.type("ls $LIFEBOAT_DATA/" + node + "/member/wal/*.wal");
      etcd.carryOut(new OperatorCommand.RestartNode(node, 0));
      etcd.carryOut(new OperatorCommand.SetWorkload(etcd.state().workload().withEnabled(false)));
      assertThat(etcd.cluster.auditWrites().toCompletableFuture().join().lost()).isZero();
    }
  }

  @Test
  void onlyCertificateThatClientsAcceptEndsExpiry() throws Exception {
    Programs.assumeInstalled("openssl");
    String sign =
        """
        cd "$LIFEBOAT_DATA/pki"
        openssl req -new -key n1.key -subj /CN=n1 -out n1.csr
        openssl x509 -req -in n1.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out n1.crt\
        """;
    try (EtcdTerminal etcd = new EtcdTerminal(home, 1, ToleranceLevel.HIGH)) {
      etcd.type("etcdctl put a 1");
      assertThat(
              etcd.attempt("unset ETCDCTL_CERT ETCDCTL_KEY; etcdctl --command-timeout=1s get a")
                  .code())
          .isNotZero();
      assertThat(etcd.run(new SwitchCommand.SetTolerance(ToleranceLevel.LOW)))
          .isInstanceOf(Outcome.Fail.class);

      etcd.carryOut(new NemesisCommand.ExpireCertificate(NodeId.of(1), 0, 0));
      etcd.awaitState(state ->
          state.service().downSinceMicros() != null
              && isRaised(AlarmKind.CERTIFICATE_REFUSED, state));
      etcd.carryOut(new OperatorCommand.RestartNode(NodeId.of(1), 0));
      etcd.type(sign); // it lacks the member's address
      etcd.awaitState(state -> !isRaised(AlarmKind.CERTIFICATE_EXPIRING, state));
      assertThat(etcd.attempt("etcdctl --command-timeout=1s get a").code()).isNotZero();
      assertThat(etcd.state().faults()).hasSize(1);

      // The openssl of macOS signs with SHA-1 unless it is told otherwise.
      for (String digest : List.of("-sha1", "-sha224")) {
        etcd.type(sign + " -extfile member.ext " + digest);
        await()
            .during(Duration.ofSeconds(5))
            .atMost(Duration.ofMinutes(1))
            .until(() -> etcd.state().faults().size() == 1);
      }

      etcd.type(sign + " -extfile member.ext -sha256; etcdctl snapshot save backup.db");
      etcd.awaitState(state -> state.faults().isEmpty());
      etcd.awaitWrites(5);
    }
  }

  @Test
  @Tag("slow")
  void prometheusSeesValuesThatRaisedAlerts() throws Exception {
    requireStrace();
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3, ToleranceLevel.HIGH)) {
      Programs.assumeInstalled("prometheus");
      Programs.assumeInstalled("promtool");
      etcd.type("lifeboat env --prometheus >prometheus.yml");
      String address;
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        address = "127.0.0.1:" + free.getLocalPort();
      }
      Process prometheus =
          new ProcessBuilder(
                  "prometheus",
                  "--config.file=prometheus.yml",
                  "--storage.tsdb.path=tsdb",
                  "--web.listen-address=" + address)
              .directory(home.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      try {
        etcd.carryOut(new NemesisCommand.SlowDisk(N2, 350, 0));
        etcd.carryOut(new NemesisCommand.GrowStore(0, 256_000, 0));
        etcd.run(new OperatorCommand.TransferLeadership(NodeId.of(1)));
        etcd.awaitState(state ->
            isRaised(AlarmKind.HIGH_FSYNC_DURATIONS, state)
                && isRaised(AlarmKind.DATABASE_GROWTH, state));

        awaitSameValue(
            etcd,
            address,
            MemberMetric.FSYNC_SECONDS,
            "histogram_quantile(0.99,"
                + " rate(etcd_disk_wal_fsync_duration_seconds_bucket{member=\"n2\"}[5s]))");
        awaitSameValue(
            etcd,
            address,
            MemberMetric.PREDICTED_QUOTA_PERCENT,
            "100 * predict_linear(etcd_mvcc_db_total_size_in_bytes{member=\"n2\"}[20s], 4 * 3600) /"
                + " etcd_server_quota_backend_bytes");
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  private static void awaitSameValue(
      EtcdTerminal etcd, String address, MemberMetric metric, String query) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          Matcher value =
              Pattern.compile("=> ([\\d.]+) @")
                  .matcher(
                      etcd.type("promtool query instant http://" + address + " '" + query + "'"));
          assertThat(value.find()).isTrue();
          double theirs = Double.parseDouble(value.group(1));
          assertThat(exceeding(metric, etcd.state()).get(N2))
              .isCloseTo(theirs, within(theirs / 20));
        });
  }
}
