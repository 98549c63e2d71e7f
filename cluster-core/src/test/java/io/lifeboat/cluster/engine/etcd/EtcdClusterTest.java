package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real etcd processes, changed by commands and by the real etcdctl. */
@Timeout(300)
@Tag("integration")
class EtcdClusterTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N4 = NodeId.of(4);
  private static final ClusterConfig CONFIG =
      ClusterConfig.defaults(36).withEngine(EngineKind.ETCD).withSize(3).withTimeouts(1_000, 100);

  private EmbeddedCluster cluster;
  private FactWatch facts;
  private NodeId leader;

  @BeforeAll
  static void requireEtcd() {
    Optional<Phrase> missing = new EtcdEngine().unavailableReason();
    assumeTrue(missing.isEmpty(), missing::toString);
  }

  private void start(ClusterConfig config) {
    cluster = new EmbeddedCluster(config);
    facts = new FactWatch(cluster);
    cluster.start().toCompletableFuture().join();
    leader = facts.await(Fact.FirstWriteAcknowledged.class, first -> true).leader();
    // A majority acknowledges that write. The others may not have reported their leader yet.
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            cluster.report().nodes().stream()
                .filter(node ->
                    node.status() == NodeStatus.RUNNING || node.status() == NodeStatus.STARTING)
                .allMatch(node -> node.leader() != null));
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private Outcome run(Command command) {
    return cluster.submit(command).outcome().toCompletableFuture().join();
  }

  private void carryOut(Command command) {
    assertThat(run(command)).as(command.toString()).isInstanceOf(Outcome.Ok.class);
  }

  private MemberSettings settings(NodeId node) {
    return facts.all(Fact.MembersSetUp.class).getLast().nodes().get(node.number() - 1);
  }

  private boolean etcdctl(NodeId via, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("etcdctl")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.command().addAll(List.of(arguments));
    builder.environment().put("ETCDCTL_ENDPOINTS", settings(via).clientUrl());
    return builder.start().waitFor() == 0;
  }

  @Test
  void keyOfAnotherClientIsFoundOnEveryMember() throws Exception {
    start(CONFIG);
    assertThat(etcdctl(leader, "put", "zebra", "striped")).isTrue();
    carryOut(new OperatorCommand.FindKeys("ze"));
    Fact.ValuesSampled sample =
        facts.await(
            Fact.ValuesSampled.class,
            f ->
                f.current().size() == 3
                    && f.keys().stream().anyMatch(key -> key.key().equals("zebra")));
    assertThat(sample.keys())
        .allMatch(key -> key.values().size() == 1 && key.values().getFirst().nodes().size() == 3);
    assertThat(sample.keys().getLast().values().getFirst().value()).isEqualTo("striped");
  }

  @Test
  void standbyWorkerTakesOverTheLease() {
    start(CONFIG);
    carryOut(new OperatorCommand.StartWorkers(3_000, 2_000, 300));
    facts.await(Fact.LedgerWritten.class, write -> write.token() == 1);

    carryOut(
        new NemesisCommand.KillWorker(
            WorkerTarget.valueOf(facts.all(Fact.LedgerWritten.class).getFirst().worker()), 0));

    assertThat(facts.await(Fact.LedgerWritten.class, write -> write.token() > 1).stale()).isFalse();
  }

  @Test
  void versionsAndMaintenanceBecomeFacts(@TempDir Path folder) throws Exception {
    start(CONFIG);
    String version = EtcdProgram.find().version();
    NodeId other = FactWatch.otherThan(leader, 3);
    Fact.VersionsObserved seen =
        facts.await(
            Fact.VersionsObserved.class, f -> f.members().size() == 3 && f.cluster() != null);
    assertThat(seen.members().values()).containsOnly(version);
    assertThat(seen.cluster()).isEqualTo(version.replaceFirst("\\d+$", "0"));

    assertThat(etcdctl(other, "defrag")).isTrue();
    assertThat(etcdctl(other, "snapshot", "save", folder.resolve("db").toString())).isTrue();
    facts.await(Fact.MaintenanceObserved.class, f -> f.work() == Maintenance.SNAPSHOT);
    facts.await(Fact.SnapshotsChecked.class, f -> !f.restorable());
    String data = facts.all(Fact.MembersSetUp.class).getLast().directory();
    Files.move(folder.resolve("db"), Path.of(data, "db"));
    facts.await(Fact.SnapshotsChecked.class, Fact.SnapshotsChecked::restorable);
    carryOut(new OperatorCommand.StopNode(other));

    assertThat(facts.all(Fact.MaintenanceObserved.class))
        .containsExactly(
            new Fact.MaintenanceObserved(other, Maintenance.DEFRAGMENTATION),
            new Fact.MaintenanceObserved(other, Maintenance.SNAPSHOT));
    assertThat(facts.all(Fact.VersionsObserved.class).getLast()).isEqualTo(seen);
    carryOut(new OperatorCommand.RemoveNode(other));
    facts.await(
        Fact.VersionsObserved.class,
        f -> f.cluster() != null && f.members().size() == 2 && !f.members().containsKey(other));
  }

  @Test
  void defragmentingTheClusterTakesOneMemberAtATime() throws Exception {
    start(CONFIG);

    assertThat(etcdctl(leader, "defrag", "--cluster")).isTrue();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> facts.all(Fact.MaintenanceObserved.class).size() >= 3);

    await()
        .during(Duration.ofSeconds(1))
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            facts.all(Fact.MaintenanceObserved.class).stream()
                .allMatch(f -> f.work() == Maintenance.DEFRAGMENTATION));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void freezeEndsWhenSignalResumesTheMember() throws Exception {
    start(CONFIG);
    NodeId other = FactWatch.otherThan(leader, 3);
    String flag = "--advertise-client-urls=" + settings(other).clientUrl() + " ";
    long pid =
        etcdProcesses().stream()
            .filter(each -> each.info().commandLine().orElse("").contains(flag))
            .findFirst()
            .orElseThrow()
            .pid();
    carryOut(new NemesisCommand.FreezeNode(other, 0));
    await()
        .during(Duration.ofSeconds(6))
        .atMost(Duration.ofMinutes(1))
        .until(() -> facts.all(Fact.NodeUnfrozen.class).isEmpty());

    assertThat(new ProcessBuilder("sh", "-c", "kill -CONT " + pid).start().waitFor()).isZero();

    facts.await(Fact.NodeUnfrozen.class, f -> f.node().equals(other));
    facts.await(Fact.FaultChanged.class, f -> f.phase() == FaultPhase.COMPLETED);
    carryOut(new OperatorCommand.TransferLeadership(other));
  }

  private WriteAudit audit() {
    carryOut(new OperatorCommand.SetWorkload(CONFIG.workload().withEnabled(false)));
    return cluster.auditWrites().toCompletableFuture().join();
  }

  private static List<ProcessHandle> etcdProcesses() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("etcd"))
        .toList();
  }

  @Test
  void faultsOfLinksAndProcessesLoseAndDoubleNoWrite() {
    start(CONFIG);
    Set<Link> links = new HashSet<>(LinkShapes.between(Set.of(NodeId.CLIENT), CONFIG.nodes()));
    LinkEffect twice = new LinkEffect(false, 0, 0, DelayShape.UNIFORM, 0, 100, 0, 0, 0);
    carryOut(new NemesisCommand.DisturbLinks(links, Set.of(), twice, 0));
    facts.await(Fact.FaultChanged.class, fault -> fault.phase() == FaultPhase.VERIFIED);

    for (Function<NodeId, Command> fault :
        List.<Function<NodeId, Command>>of(
            node -> new NemesisCommand.IsolateNode(node, 0),
            node -> new NemesisCommand.FreezeNode(node, 0),
            node -> new NemesisCommand.KillNode(node, 0))) {
      long before = facts.lastSequence();
      NodeId lost = facts.all(Fact.FirstWriteAcknowledged.class).getLast().leader();
      carryOut(fault.apply(lost));
      facts.awaitAfter(
          before, Fact.FirstWriteAcknowledged.class, first -> !first.leader().equals(lost));
      String id =
          facts
              .awaitAfter(
                  before,
                  Fact.FaultChanged.class,
                  changed -> changed.phase() == FaultPhase.VERIFIED)
              .id();
      carryOut(new NemesisCommand.RevertFault(id));
      facts.awaitAfter(
          facts.lastSequence(), Fact.ReplicaDigest.class, digest -> digest.node().equals(lost));
    }

    assertThat(audit()).extracting(WriteAudit::lost, WriteAudit::doubled).containsExactly(0L, 0L);
    assertThat(cluster.judgeOperations().toCompletableFuture().join().linearizable()).isTrue();
    assertThat(facts.all(Fact.MessageAnswered.class))
        .anyMatch(vote -> vote.message() == MessageKind.VOTE && vote.granted());
  }

  @Test
  void changesWithEtcdctlBecomeFactsAndCloseLeavesNothing() throws Exception {
    start(CONFIG);
    NodeId other = FactWatch.otherThan(leader, 3);
    assertThat(etcdctl(leader, "move-leader", settings(other).id())).isTrue();
    facts.await(Fact.LeaderReady.class, ready -> ready.node().equals(other));

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            etcdctl(
                other, "member", "add", "n4", "--learner", "--peer-urls", settings(N4).peerUrl()));
    facts.await(Fact.NodeStartRefused.class, waiting -> waiting.node().equals(N4));
    assertThat(
            run(new OperatorCommand.StartWithFlags(N4, List.of("--data-dir", "/tmp/n4")))
                .explanation()
                .is(Explanation.ETCD_BAD_DIRECTORY))
        .isTrue();
    carryOut(new OperatorCommand.StartWithFlags(N4, List.of("--data-dir", "n4-new")));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> etcdctl(other, "member", "promote", settings(N4).id()));
    facts.await(
        Fact.RoleChanged.class, role -> role.node().equals(N4) && role.role() == Role.FOLLOWER);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> etcdctl(other, "member", "remove", settings(leader).id()));
    facts.await(Fact.NodeRemoved.class, removed -> removed.node().equals(leader));

    List<ProcessHandle> processes = etcdProcesses();
    carryOut(new NemesisCommand.FreezeNode(N4, 0));
    cluster.close();
    assertThat(processes).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    assertThat(Path.of(facts.all(Fact.MembersSetUp.class).getLast().directory())).doesNotExist();
  }

  /** The follower still hears its leader, so it goes on forwarding. */
  @Test
  @Tag("slow")
  @EnabledOnOs(OS.LINUX)
  void leaseIsNotRenewedAcrossCutLink() throws Exception {
    start(CONFIG);
    NodeId cut = FactWatch.otherThan(leader, 3);
    NodeId linked =
        CONFIG.nodes().stream().filter(n -> !n.equals(cut) && !n.equals(leader)).findFirst().get();
    String lease = output(leader, "lease", "grant", "600").split(" ", -1)[1];
    assertThat(etcdctl(cut, "lease", "keep-alive", "--once", lease)).isTrue();

    Set<Link> toLeader = Set.of(new Link(cut, leader));
    LinkEffect broken = new LinkEffect(true, 0, 0, DelayShape.UNIFORM, 0, 0, 0, 0, 0);
    carryOut(new NemesisCommand.DisturbLinks(toLeader, Set.of(), broken, 0));
    assertThat(etcdctl(cut, "lease", "keep-alive", "--once", lease)).isFalse();
    assertThat(etcdctl(linked, "lease", "keep-alive", "--once", lease)).isTrue();

    carryOut(new NemesisCommand.HealAll(""));
    carryOut(new NemesisCommand.RearmFaults());
    LinkEffect lossy = new LinkEffect(false, 0, 0, DelayShape.UNIFORM, 100, 0, 0, 0, 0);
    carryOut(new NemesisCommand.DisturbLinks(toLeader, Set.of(), lossy, 0));
    assertThat(etcdctl(cut, "lease", "keep-alive", "--once", lease)).isFalse();

    carryOut(new NemesisCommand.HealAll(""));
    assertThat(etcdctl(cut, "lease", "keep-alive", "--once", lease)).isTrue();
  }

  private String output(NodeId via, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("etcdctl", "--endpoints", settings(via).clientUrl());
    builder.command().addAll(List.of(arguments));
    builder.environment().remove("ETCDCTL_ENDPOINTS");
    return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void statusShowsLeaderWhenLogIsSilent() {
    start(CONFIG.withSize(1));
    long term = facts.all(Fact.LeaderReady.class).getLast().term();

    carryOut(new OperatorCommand.StopNode(N1));
    carryOut(new OperatorCommand.StartWithFlags(N1, List.of("--log-level=error")));

    assertThat(facts.await(Fact.FirstWriteAcknowledged.class, first -> first.term() > term).term())
        .isEqualTo(term + 1);
  }

  @Test
  @Tag("slow")
  void memberJoinsWhileTheFirstPeerIsCutOff() {
    start(CONFIG);
    // A joining member asks its peers in the order of their URLs.
    if (leader.equals(N1)) {
      carryOut(new OperatorCommand.TransferLeadership(NodeId.of(2)));
    }
    carryOut(new NemesisCommand.IsolateNode(N1, 0));
    Outcome added = run(new OperatorCommand.AddNode(N4));

    // etcd may refuse the change, once it has noticed that n1 is inactive.
    assertThat(added.explanation().toString()).doesNotContain("peerURLs");
    assertThat(settings(N4).id() != null).isEqualTo(added instanceof Outcome.Ok);
  }

  @Test
  @Tag("slow")
  void learnerThatCannotStartIsNotReportedAsFailedAdd() throws IOException {
    start(CONFIG);
    int port = URI.create(settings(N4).clientUrl()).getPort();
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(run(new OperatorCommand.AddNode(N4))).isInstanceOf(Outcome.Info.class);
    }

    carryOut(new OperatorCommand.StartNode(N4));

    facts.await(
        Fact.ConfigurationChanged.class,
        now -> now.members().contains(new Member(N4, MemberType.VOTER)));
  }

  @Test
  @Tag("slow")
  void corruptStoreOutlastsRestartAndEndsWithRebuild() throws IOException {
    start(CONFIG);
    NodeId victim = FactWatch.otherThan(leader, 3);
    carryOut(new NemesisCommand.CorruptStore(victim, 0));
    assertThat(run(new NemesisCommand.CorruptStore(leader, 0))).isInstanceOf(Outcome.Fail.class);
    carryOut(new OperatorCommand.RestartNode(victim, 0));

    assertThat(output(victim, "get", "drill/price")).contains("900");
    assertThat(output(leader, "get", "drill/price")).contains("100");
    facts.await(Fact.ReplicasDiffer.class, f -> f.suspects().equals(List.of(victim)));
    carryOut(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM));
    facts.await(Fact.HealthMeasured.class, f -> !f.health().checksumOk());

    carryOut(new OperatorCommand.RebuildNode(victim));
    assertThat(output(victim, "get", "drill/price")).contains("100");
    facts.await(Fact.ReplicasAgree.class, f -> f.nodes().size() == 3);
  }

  /** The member fails at the leader's first heartbeat, before or after it has answered us. */
  @Test
  @Tag("slow")
  void filesOfFailedStartAreMarkedAsUsed(@TempDir Path data) {
    start(CONFIG.withDataDirectory(data));
    NodeId wiped = FactWatch.otherThan(leader, 3);
    carryOut(new NemesisCommand.WipeDisk(wiped, false));

    List<String> failures = new ArrayList<>();
    for (int attempt = 0; attempt < 20; attempt++) {
      String directory = wiped + "-" + attempt;
      List<String> flags = List.of("--initial-cluster-state=existing", "--data-dir", directory);

      Outcome started = run(new OperatorCommand.StartWithFlags(wiped, flags));

      assertThat(data.resolve(directory).resolve(History.MARKER)).exists();
      if (started instanceof Outcome.Ok) {
        // The heartbeat was late, or a new leader does not know what the member had.
        var _ = run(new NemesisCommand.KillNode(wiped, 0));
      } else {
        failures.add(started.detail());
      }
    }
    assertThat(failures).isNotEmpty().allMatch(detail -> detail.contains("tocommit"));
  }

  /** The member runs until the leader's first heartbeat is let through. */
  @Test
  @Tag("slow")
  void killIsNotRevertedByStartWhoseMemberExits() throws Exception {
    start(CONFIG);
    NodeId victim = FactWatch.otherThan(leader, 3);
    // It exits only if the leader knows that it had entries. The second proposal follows its
    // acknowledgement of the first.
    assertThat(etcdctl(victim, "put", "first", "1")).isTrue();
    assertThat(etcdctl(victim, "put", "second", "2")).isTrue();
    carryOut(new NemesisCommand.KillNode(victim, 0));
    carryOut(
        new NemesisCommand.DisturbLinks(
            Set.of(new Link(leader, victim)),
            Set.of(MessageKind.HEARTBEAT, MessageKind.APPEND),
            LinkEffect.CUT,
            0));
    List<String> empty =
        List.of("--initial-cluster-state=existing", "--data-dir", victim + "-empty");

    var start = cluster.submit(new OperatorCommand.StartWithFlags(victim, empty));
    var outcome = start.outcome().toCompletableFuture();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> outcome.isDone() || facts.all(Fact.NodeStarted.class).size() > 3);
    assertThat(outcome).isNotDone();
    carryOut(new NemesisCommand.HealAll(""));

    assertThat(outcome.join())
        .isInstanceOfSatisfying(
            Outcome.Fail.class, fail -> assertThat(fail.detail()).contains("tocommit"));
    Fact.FaultChanged kill =
        facts.await(
            Fact.FaultChanged.class, f -> f.fault() == FaultKind.KILL && !f.phase().isActive());
    assertThat(kill.phase()).isEqualTo(FaultPhase.FAILED);
  }

  @Test
  @Tag("slow")
  void wipedMemberIsRefusedUntilRebuilt() {
    start(CONFIG);
    NodeId wiped = FactWatch.otherThan(leader, 3);
    carryOut(new NemesisCommand.WipeDisk(wiped, false));

    assertThat(run(new OperatorCommand.StartNode(wiped)).explanation().toString())
        .contains("already been bootstrapped");
    assertThat(run(new OperatorCommand.AddNode(N4))).isInstanceOf(Outcome.Fail.class);
    facts.await(Fact.NodeRemoved.class, removed -> removed.node().equals(N4));
    carryOut(new OperatorCommand.RebuildNode(wiped));

    assertThat(audit().lost()).isZero();
    long rebuilt = facts.lastSequence();
    carryOut(new OperatorCommand.CompareReplicas());
    assertThat(facts.awaitAfter(rebuilt, Fact.ReplicasAgree.class, _ -> true).nodes()).hasSize(3);
  }

  @Test
  @Tag("slow")
  void smallQuotaRefusesWritesUntilReverted() {
    start(CONFIG);
    carryOut(new NemesisCommand.SmallQuota(leader, 0));
    facts.await(Fact.SpaceAlarm.class, Fact.SpaceAlarm::raised);
    assertThat(run(new OperatorCommand.ClientWrite("a", "1"))).isInstanceOf(Outcome.Fail.class);

    carryOut(new NemesisCommand.HealAll(""));
    facts.await(Fact.SpaceAlarm.class, alarm -> !alarm.raised());
    carryOut(new OperatorCommand.ClientWrite("a", "2"));
    assertThat(audit()).extracting(WriteAudit::lost, WriteAudit::doubled).containsExactly(0L, 0L);
  }

  @Test
  @Tag("slow")
  void quotaRevertedWithoutQuorumIsDisarmedByTheNextLeader() {
    start(CONFIG);
    carryOut(new NemesisCommand.SmallQuota(N1, 0));
    facts.await(Fact.SpaceAlarm.class, Fact.SpaceAlarm::raised);
    List<NodeId> others = List.of(NodeId.of(2), NodeId.of(3));
    others.forEach(node -> carryOut(new OperatorCommand.StopNode(node)));
    carryOut(new NemesisCommand.FreezeNode(N1, 0));

    carryOut(new NemesisCommand.HealAll(""));
    others.forEach(node -> carryOut(new OperatorCommand.StartNode(node)));

    facts.await(Fact.SpaceAlarm.class, alarm -> !alarm.raised());
    carryOut(new OperatorCommand.ClientWrite("a", "1"));
    assertThat(settings(N1).flags()).isEmpty();
  }

  @Test
  @Tag("slow")
  void keptDirectoryContinuesWithItsMembersAndPorts(@TempDir Path data) {
    start(CONFIG.withDataDirectory(data));
    carryOut(new OperatorCommand.ClientWrite("a", "kept"));
    carryOut(new OperatorCommand.ReplaceNode(leader, N4));
    String url = settings(N4).clientUrl();
    cluster.close();

    start(CONFIG.withDataDirectory(data));

    assertThat(ReadAnswer.of(run(new OperatorCommand.ClientRead("a", null))).value())
        .isEqualTo("kept");
    assertThat(settings(N4).clientUrl()).isEqualTo(url);
    assertThat(facts.all(Fact.HistoryRestarted.class)).isEmpty();
  }
}
