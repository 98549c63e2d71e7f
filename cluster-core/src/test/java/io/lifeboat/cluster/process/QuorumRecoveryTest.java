package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.datadir.PendingRecovery;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.SnapshotFiles;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@Tag("integration")
class QuorumRecoveryTest {

  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final String FOLDER = "before-recovery-1";
  private static final ClusterConfig QUIET =
      Driven.three().withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));

  @TempDir Path directory;

  @Test
  void upToDateSurvivorLosesNothingUnderLoad() throws Exception {
    String file =
        """
        {"name": "recover", "nodes": 3, "durationMs": 7000, "settleMs": 60000,
         "workload": {"operationsPerSecond": 100, "keys": 10},
         "steps": [
           {"atMs": 200, "do": "recover-quorum", "target": "survivor", "expect": "fail"},
           {"atMs": 500, "do": "kill", "target": ["follower", "follower"], "durationMs": 3000},
           {"atMs": 1500, "do": "recover-quorum", "target": "survivor"},
           {"atMs": 1500, "when": "leader-ready", "withinMs": 60000,
            "do": "add-node", "node": "n4"},
           {"atMs": 1500, "do": "add-node", "node": "n5"}],
         "checks": [
           {"name": "acknowledged-writes-readable"}, {"name": "linearizable"},
           {"name": "digests-agree"}]}
        """;
    List<FactRecord> facts = new ArrayList<>();

    ScenarioReport report =
        new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT)
            .run(ScenarioParser.parse("recover.json", file), 42, facts::add);

    assertThat(report.checks()).as(report.toJson()).allMatch(c -> c.verdict() == Verdict.HOLDS);
    assertThat(facts.stream().map(FactRecord::fact))
        .filteredOn(Fact.QuorumRecovered.class::isInstance)
        .singleElement()
        .matches(fact -> ((Fact.QuorumRecovered) fact).lostWrites() == 0);
    assertThat(facts.stream().map(FactRecord::fact))
        .anyMatch(f -> f instanceof Fact.ReplicasAgree same && same.nodes().size() == 3);
    assertThat(violations(facts)).isZero();
  }

  @Test
  void cutOffSurvivorLosesExactlyTheWritesItLacked() {
    recoverFromDeposedLeader(QUIET);
  }

  @Tag("slow")
  @Test
  void cutOffSurvivorLosesExactlyTheWritesItLackedWithProcesses() {
    recoverFromDeposedLeader(QUIET.withHosting(Hosting.PROCESSES));
  }

  @Tag("slow")
  @Test
  void processThatIsKilledWhileItJoinsStaysMember() {
    NodeId added = NodeId.of(4);
    try (Driven run = new Driven(QUIET.withHosting(Hosting.PROCESSES))) {
      run.ok(new OperatorCommand.AddNode(added));
      run.ok(
          new NemesisCommand.DisturbLinks(
              Set.of(new Link(N1, added), new Link(N2, added), new Link(N3, added)),
              Set.of(MessageKind.APPEND),
              LinkEffect.CUT,
              0));
      run.ok(new OperatorCommand.RemoveNode(added));
      var adding = run.cluster.submit(new OperatorCommand.AddNode(added)).outcome();
      run.until("the learner runs", () -> running(run).contains(added));

      run.ok(new NemesisCommand.KillNode(added, 0));

      assertThat(adding.toCompletableFuture().join()).isInstanceOf(Outcome.Info.class);
      run.ok(new OperatorCommand.StartNode(added));
    }
  }

  /** Its log ends with entries that were never committed, at the indices of the lost writes. */
  private void recoverFromDeposedLeader(ClusterConfig config) {
    try (Driven run = new Driven(config)) {
      NodeId survivor = run.leader();
      List<NodeId> others = List.of(run.follower(), FactWatch.otherThan(run.follower(), 3));
      write(run, "kept", 40);
      run.ok(new NemesisCommand.PartitionNodes(Set.of(survivor), Set.copyOf(others), 0));
      // Processes learn of the partition a moment later, and would still commit these writes.
      run.facts.await(Fact.FaultChanged.class, fault -> fault.phase() == FaultPhase.VERIFIED);
      List<String> retried = List.of("a", "b", "c", "d", "e", "f");
      List<Outcome> sent =
          retried.stream()
              .map(key -> run.cluster.submit(new OperatorCommand.ClientWrite(key, "lost")))
              .toList()
              .stream()
              .map(submitted -> submitted.outcome().toCompletableFuture().join())
              .toList();
      write(run, "lost", 80);

      assertRefused(run, new OperatorCommand.RecoverQuorum(survivor), Explanation.QUORUM_EXISTS);
      // The leader of the later term stays behind the partition.
      NodeId frozen = others.get(run.leader().equals(others.getFirst()) ? 1 : 0);
      run.ok(new NemesisCommand.FreezeNode(frozen, 0));

      run.ok(new OperatorCommand.RecoverQuorum(survivor));

      Fact.QuorumRecovered recovered = run.facts.await(Fact.QuorumRecovered.class, f -> true);
      run.served();
      long lacking =
          80
              + retried.stream()
                  .filter(key -> sent.get(retried.indexOf(key)) instanceof Outcome.Ok)
                  .filter(key ->
                      run.outcome(new OperatorCommand.ClientRead(key, null))
                          .detail()
                          .equals("no value"))
                  .count();
      assertThat(recovered.lostWrites()).isEqualTo(lacking);
      assertThat(recovered.retired()).containsExactlyInAnyOrderElementsOf(others);
      run.ok(new NemesisCommand.HealAll(""));
      for (NodeId old : others) {
        assertRefused(run, new OperatorCommand.StartNode(old), Explanation.REMOVED_SO_ADD);
        assertThat(run.outcome(new OperatorCommand.LocalRead(old, "lost0")))
            .isNotInstanceOf(Outcome.Ok.class);
      }
      assertThat(running(run)).containsExactly(survivor);
      run.served();
      write(run, "new", 120);
      run.ok(new OperatorCommand.AddNode(others.getFirst()));
      run.ok(new OperatorCommand.AddNode(NodeId.of(4)));
      run.ok(new NemesisCommand.RearmFaults());
      run.ok(new NemesisCommand.KillNode(survivor, 0));
      run.served();
      run.ok(new OperatorCommand.CompareReplicas());

      WriteAudit audit = run.cluster.auditWrites().toCompletableFuture().join();
      assertThat(audit.lost()).as("%s", audit).isEqualTo(lacking);
      assertThat(audit.doubled()).isZero();
      run.facts.await(Fact.WritesCounted.class, f -> Long.valueOf(lacking).equals(f.lost()));
      assertThat(run.cluster.judgeOperations().toCompletableFuture().join().linearizable())
          .isFalse();
      List<FactRecord> facts = run.facts.seen();
      assertThat(violations(facts)).isZero();
      DigestAgreement digests = new DigestAgreement();
      facts.forEach(digests::accept);
      assertThat(digests.result().verdict()).isNotEqualTo(Verdict.BROKEN);
      assertThat(violations(facts.stream().filter(each -> !each.fact().equals(recovered)).toList()))
          .as("the same break in the history without a recovery")
          .isPositive();
    }
  }

  @Test
  void oldFilesAreKeptAndDirectoryOpensWithTheNewMembers() throws Exception {
    ClusterConfig config = QUIET.withDataDirectory(directory);
    try (Driven run = new Driven(config)) {
      run.ok(new OperatorCommand.AddNode(NodeId.of(4)));
      write(run, "kept", 3);
      awaitEqualLogs(run);
      for (NodeId node : List.of(N1, N2, N3, NodeId.of(4))) {
        run.ok(new NemesisCommand.KillNode(node, 0));
      }
      run.ok(new NemesisCommand.DamageFiles(N1, FileDamage.FLIP_BITS, 0, 1, false));
      assertRefused(run, new OperatorCommand.RecoverQuorum(N1), Explanation.SURVIVOR_DAMAGED);
      assertThat(directory.resolve(FOLDER)).doesNotExist();

      run.ok(new OperatorCommand.RecoverQuorum(NodeId.of(4)));
    }
    for (String node : List.of("n1", "n2", "n3", "n4")) {
      assertThat(directory.resolve(FOLDER).resolve(node).resolve(node + "-1.log")).exists();
    }
    assertThat(directory.resolve("n2")).doesNotExist();
    try (Driven run = new Driven(config)) {
      assertThat(running(run)).containsExactly(NodeId.of(4));
      assertThat(run.outcome(new OperatorCommand.ClientRead("kept2", null)).detail())
          .contains("value");
    }
  }

  @Test
  void crashLeavesTheOldClusterBeforeTheCommitAndTheNewOneAfterIt() throws Exception {
    ClusterConfig config = QUIET.withDataDirectory(directory);
    new Driven(config).close();
    try (DataDirectory data = DataDirectory.open(directory, 3)) {
      prepare(data);
    }
    try (Driven run = new Driven(config)) {
      assertThat(running(run)).containsExactly(N1, N2, N3);
      write(run, "kept", 1);
      awaitEqualLogs(run);
    }
    try (DataDirectory data = DataDirectory.open(directory, 3)) {
      PendingRecovery recovery = prepare(data);
      recovery.commit(data);
      // The next start repeats this step, and moves the other nodes' files.
      Engine.of(EngineKind.ATOMIX)
          .files()
          .makeSoleMember(N2, data.of(N2), recovery.lastIndex(), recovery.term());
    }
    try (Driven run = new Driven(config)) {
      assertThat(running(run)).containsExactly(N2);
      assertThat(run.outcome(new OperatorCommand.ClientRead("kept0", null)).detail())
          .contains("value");
      assertThat(directory.resolve("before-recovery-2/n3/n3-1.log")).exists();
      run.ok(new OperatorCommand.AddNode(N1));
    }
    try (Driven run = new Driven(config)) {
      assertThat(running(run)).containsExactly(N1, N2);
    }
  }

  @Test
  void compactedSurvivorRecoversAfterFailedReplacement() {
    try (Driven run = new Driven(QUIET)) {
      NodeId survivor = run.leader();
      for (int i = 0; i < 40; i++) {
        run.ok(new OperatorCommand.ClientWrite("large" + i, "x".repeat(4_000)));
      }
      run.ok(new OperatorCommand.CompactLog(survivor));
      run.facts.await(Fact.LogCompacted.class, f -> f.firstIndex() > 1);
      NodeId dead = run.follower();
      run.ok(new NemesisCommand.KillNode(dead, 0));
      run.ok(new NemesisCommand.KillNewMember(0));
      assertThat(run.outcome(new OperatorCommand.ReplaceNode(dead, NodeId.of(4))))
          .isInstanceOf(Outcome.Info.class);

      run.ok(new OperatorCommand.RecoverQuorum(survivor));

      run.served();
      run.ok(new OperatorCommand.AddNode(NodeId.of(4)));
      run.ok(new OperatorCommand.CompareReplicas());
      assertThat(running(run)).containsExactly(survivor, NodeId.of(4));
      assertThat(run.cluster.auditWrites().toCompletableFuture().join().lost()).isZero();
      assertThat(violations(run.facts.seen())).isZero();
    }
  }

  @Test
  void refusalStopsNoNodeAndEndsNoFault() {
    try (Driven run = new Driven(QUIET)) {
      write(run, "kept", 3);
      awaitEqualLogs(run);
      run.ok(new NemesisCommand.KillNode(N2, 0));
      run.ok(new NemesisCommand.FreezeNode(N3, 0));
      for (NodeId node : List.of(N2, N3)) {
        run.ok(new NemesisCommand.DamageFiles(node, FileDamage.FLIP_BITS, 0, 1, true));
        assertRefused(run, new OperatorCommand.RecoverQuorum(node), Explanation.SURVIVOR_DAMAGED);
      }
      run.ok(new NemesisCommand.RevertFault("f2"));
      run.facts.await(Fact.NodeUnfrozen.class, f -> true);

      assertThat(run.facts.all(Fact.NodeKilled.class))
          .containsExactly(new Fact.NodeKilled(N2, null));
      assertThat(run.facts.all(Fact.FaultChanged.class))
          .filteredOn(f -> f.id().equals("f1"))
          .allMatch(f -> f.phase().isActive());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void survivorServesFromASnapshotThatItsLogDoesNotLeadTo(boolean conflicts) throws Exception {
    try (Driven run = new Driven(QUIET.withDataDirectory(directory))) {
      NodeId survivor = killAfterSnapshotArrived(run, conflicts);
      running(run).forEach(node -> run.ok(new NemesisCommand.KillNode(node, 0)));

      run.ok(new OperatorCommand.RecoverQuorum(survivor));

      assertThat(run.facts.await(Fact.QuorumRecovered.class, f -> true).lostWrites()).isEqualTo(3);
      run.served();
      run.ok(new OperatorCommand.AddNode(NodeId.of(4)));
      run.ok(new OperatorCommand.RestartNode(survivor, 0));
      run.served();
      run.eventually(OperatorCommand.CompareReplicas::new);
      assertThat(run.outcome(new OperatorCommand.ClientRead("large39", null)).detail())
          .contains("xxx");
      assertThat(run.facts.all(Fact.DamageFound.class)).isEmpty();
    }
  }

  @Test
  void followerWhoseLogEndsBeforeItsSnapshotCompletesAMajority() throws Exception {
    try (Driven run = new Driven(QUIET.withDataDirectory(directory))) {
      NodeId follower = killAfterSnapshotArrived(run, false);
      run.ok(new NemesisCommand.KillNode(run.leader(), 0));

      run.ok(new OperatorCommand.StartNode(follower));

      run.served();
      run.eventually(OperatorCommand.CompareReplicas::new);
      assertThat(run.facts.all(Fact.ReplicasDiffer.class)).isEmpty();
    }
  }

  /**
   * Leaves a dead follower with the leader's snapshot, which lacks three writes.
   *
   * @param conflicts whether its log reaches past the snapshot with another term, or ends before it
   */
  private NodeId killAfterSnapshotArrived(Driven run, boolean conflicts) throws Exception {
    NodeId leader = run.leader();
    NodeId follower = run.follower();
    run.ok(new SwitchCommand.SetSwitch(SwitchName.SCRUBBING, false));
    awaitEqualLogs(run);
    if (!conflicts) {
      run.ok(new NemesisCommand.KillNode(follower, 0));
    }
    for (int i = 0; i < 40; i++) {
      run.ok(new OperatorCommand.ClientWrite("large" + i, "x".repeat(4_000)));
    }
    run.ok(new OperatorCommand.CompactLog(leader));
    long index =
        run.facts.await(Fact.LogCompacted.class, f -> f.node().equals(leader)).snapshotIndex();
    SnapshotImage sent =
        SnapshotImage.read(directory.resolve(leader + "/" + leader + "-" + index + ".snapshot"));
    write(run, "later", 3);
    if (conflicts) {
      awaitEqualLogs(run);
      run.ok(new NemesisCommand.KillNode(follower, 0));
    }
    try (SnapshotFiles files = new SnapshotFiles(follower, directory.resolve(follower.value()))) {
      long term = sent.term() + (conflicts ? 1 : 0);
      files.replaceWith(SnapshotImage.of(index, term, sent.timeMs(), sent.content()));
    }
    return follower;
  }

  @Test
  void paxosAndHostsRefuseWithTheirReason() {
    Command recover = new OperatorCommand.RecoverQuorum(N1);

    assertThat(NotOffered.by(EngineKind.PAXOS, Placement.THREADS, recover))
        .contains(Explanation.PAXOS_FIXED_MEMBERS);
    assertThat(NotOffered.by(EngineKind.ATOMIX, Placement.HOSTS, recover))
        .contains(Explanation.FILES_ELSEWHERE);
  }

  private static PendingRecovery prepare(DataDirectory data) throws Exception {
    long last =
        Engine.of(EngineKind.ATOMIX)
            .files()
            .scanStopped(N2, data.of(N2), ScanOptions.forStoppedNode(), true)
            .readableIndex();
    return PendingRecovery.prepare(data, N2, last, 20);
  }

  private static void write(Driven run, String prefix, int count) {
    for (int i = 0; i < count; i++) {
      Command write = new OperatorCommand.ClientWrite(prefix + i, "value");
      run.eventually(() -> write);
    }
  }

  private static void awaitEqualLogs(Driven run) {
    run.ok(new OperatorCommand.CompareReplicas());
    run.until(
        "equal logs",
        () ->
            run.cluster.report().nodes().stream().map(NodeReport::lastLogIndex).distinct().count()
                == 1);
  }

  private static void assertRefused(Driven run, Command command, Explanation reason) {
    assertThat(run.outcome(command))
        .isInstanceOf(Outcome.Fail.class)
        .matches(outcome -> outcome.explanation().is(reason), reason.name());
  }

  private static List<NodeId> running(Driven run) {
    return run.cluster.report().nodes().stream()
        .filter(node -> node.status() == NodeStatus.RUNNING)
        .map(NodeReport::node)
        .toList();
  }

  private static int violations(List<FactRecord> facts) {
    SafetyChecker checker = SafetyChecker.start();
    for (FactRecord record : facts) {
      checker = checker.next(record);
    }
    return checker.violations();
  }
}
