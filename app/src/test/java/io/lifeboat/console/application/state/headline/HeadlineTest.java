package io.lifeboat.console.application.state.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RenewCertificates;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.command.QuorumForecast;
import io.lifeboat.console.application.healing.PlanStep;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the sentence under the ring says, from facts alone. */
class HeadlineTest {
  private static final NodeId N2 = NodeId.of(2);

  private static String said(Facts facts) {
    return Messages.of(Language.ENGLISH).format(headline(facts).sentence());
  }

  private static @Nullable Command nextCommand(ConsoleState state) {
    return RecoveryPlan.of(state).nextAction().map(PlanStep::command).orElse(null);
  }

  private static Headline headline(Facts facts) {
    return Headline.of(facts.fold().state());
  }

  private static Facts leaderKilled() {
    return Facts.healthy(5)
        .pause(5_000)
        .requested("c1", new KillNode(NodeId.of(1), 0))
        .fault("f1", FaultKind.KILL, 1, FaultPhase.INJECTING, null)
        .add(new Fact.NodeKilled(NodeId.of(1), null), "c1")
        .fault("f1", FaultKind.KILL, 1, FaultPhase.RUNNING, null);
  }

  @Test
  void namesLeaderOfHealthyCluster() {
    assertThat(said(Facts.starting(3))).isEqualTo("The first election is in progress.");
    assertThat(said(Facts.healthy(5))).isEqualTo("n1 leads. 5 of 5 nodes up.");
  }

  @Test
  void idleClientsThatAreCutOffAreNotSaidToBeServed() {
    Facts facts = Facts.healthy(3).add(new Fact.LinkCut(NodeId.CLIENT, NodeId.of(1)));
    assertThat(said(facts)).endsWith("n1 leads, but its link to the clients is cut.");
  }

  @Test
  void longListOfDisturbancesLeavesRoomForEffect() {
    LinkDisturbance loss = new LinkDisturbance("f1", Set.of(), LinkEffect.NONE.withLoss(5), false);
    List<LinkDisturbance> many = Collections.nCopies(4, loss);
    Facts facts = Facts.healthy(5).add(new Fact.LinkDisturbed(NodeId.of(1), N2, List.of(loss)));
    assertThat(said(facts)).contains("5 % lost");

    facts.add(new Fact.LinkDisturbed(NodeId.of(1), N2, many), "c1");
    assertThat(said(facts))
        .isEqualTo(
            "Messages from n1 to n2 are disrupted: the details are in Events. The cluster keeps"
                + " working, and can lose one more node.");

    facts.add(new Fact.LinkDisturbed(N2, NodeId.of(1), many), "c1");
    assertThat(said(facts))
        .startsWith("Messages between n1 and n2 are disrupted: the details are in Events. ");
  }

  @Test
  void outageIsNotClaimedWithoutRequests() {
    Facts facts = Facts.healthy(3).add(new Fact.ServiceUnavailable(0));
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.DOWN);

    facts.add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT.withEnabled(false)));
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.UP);

    facts.add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT));
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.DOWN);
  }

  @Test
  void refusalLeavesWhenBothNodesWork() {
    Facts facts =
        Facts.healthy(3)
            .add(new Fact.ConnectionRefused(NodeId.of(1), N2, RefusalReason.NO_NEW_CONNECTIONS));
    assertThat(said(facts)).contains("n2");

    assertThat(said(facts.pause(11_000).levels(1, 1, 1, 12)))
        .isEqualTo("n1 leads. 3 of 3 nodes up.");
  }

  @Test
  void announcesOnlyRequestedBackups() {
    Fact written =
        new Fact.BackupWritten(new BackupInfo("b1", 600, 214, 18_912, "2026-07-01T10:00:00Z"), 31);

    assertThat(said(Facts.healthy(5).add(written))).isEqualTo("n1 leads. 5 of 5 nodes up.");
    assertThat(said(Facts.healthy(5).add(written, "c1"))).startsWith("A backup has been written");
  }

  @Test
  void newMemberIsNotSaidToBeBack() {
    NodeId added = NodeId.of(6);
    Facts facts =
        leaderKilled()
            .ready(2, 2)
            .pause(5_000)
            .requested("c9", new OperatorCommand.AddNode(added))
            .add(new Fact.NodeStarted(added, 0, 0), "c9");

    assertThat(said(facts)).startsWith("n6 joins the cluster.");
  }

  @Test
  void startOfSurvivorDoesNotHideItsRecovery() {
    Facts facts =
        leaderKilled()
            .pause(5_000)
            .add(new Fact.QuorumRecovered(N2, 5, List.of(NodeId.of(1)), 3, "old", null), "c9")
            .add(new Fact.NodeStarted(N2, 1, 5), "c9")
            .ready(2, 2);

    assertThat(said(facts))
        .startsWith(
            "The quorum was recovered from n2. 3 acknowledged writes of this run were lost.");
  }

  @Test
  void writesAreNotCalledKeptBeforeLeaderIsReady() {
    Facts facts = leaderKilled().pause(600).elected(2, 2);
    facts.add(new Fact.LogShape(N2, 1, 20, 0, List.of(new TermRun(1, 1), new TermRun(20, 2))));

    assertThat(said(facts)).endsWith("Whether a write was lost is not known yet.");
    assertThat(said(facts.ready(2, 2))).endsWith("No acknowledged write was lost.");
  }

  @Test
  void failoverThatEndsInALossyRecoveryAdmitsTheLoss() {
    Fact recovered = new Fact.QuorumRecovered(N2, 5, List.of(NodeId.of(1)), 3, "old", null);
    Facts facts =
        leaderKilled().add(recovered).ready(2, 2).add(new Fact.FirstWriteAcknowledged(N2, 2));

    assertThat(said(facts)).endsWith("A committed write was lost.");
  }

  @Test
  void followsLeaderLossToItsReturn() {
    assertThat(said(leaderKilled()))
        .isEqualTo(
            "Clients are not served. n1 died. There is no leader; the nodes are electing one.");
    Facts elected =
        leaderKilled()
            .pause(600)
            .asks(2, 3, MessageKind.VOTE, 2)
            .ready(2, 2)
            .add(new Fact.FirstWriteAcknowledged(N2, 2))
            .add(new Fact.ServiceAvailable(512));
    assertThat(said(elected)).startsWith("n1 died. n2 was elected after 0.6 s. ");
    Facts back =
        elected
            .pause(5_000)
            .fault("f1", FaultKind.KILL, 1, FaultPhase.COMPLETED, null)
            .add(new Fact.NodeStarting(NodeId.of(1)))
            .add(new Fact.NodeStarted(NodeId.of(1), 2, 10));
    assertThat(said(back))
        .isEqualTo("n1 is back up. The cluster keeps working, and can lose 2 more nodes.");
  }

  @Test
  void nodeThatStartsDuringItsRepairIsNotBackUp() {
    Facts facts =
        Facts.healthy(5)
            .add(
                new Fact.RepairChanged(
                    N2, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null))
            .add(new Fact.NodeStopped(N2))
            .add(new Fact.NodeStarting(N2))
            .add(new Fact.NodeStarted(N2, 1, 10));

    assertThat(said(facts)).contains("n2 is being repaired.").doesNotContain("back up");
  }

  @Test
  void firstStartOfAddedNodeIsNoReturn() {
    NodeId n4 = NodeId.of(4);
    Facts facts =
        Facts.healthy(3)
            .killed(3)
            .pause(5_000)
            .add(new Fact.NodeStarting(n4))
            .add(new Fact.NodeStarted(n4, 1, 0));
    assertThat(said(facts)).startsWith("n4 joins");
  }

  @Test
  void omitsKeepsWorkingClaimBeforeFirstWrite() {
    Facts facts =
        Facts.starting(5)
            .add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT))
            .ready(1, 1)
            .pause(5_000)
            .killed(2);

    assertThat(said(facts)).endsWith("n1 leads now.");
    assertThat(said(facts.add(new Fact.FirstWriteAcknowledged(NodeId.of(1), 1))))
        .contains("keeps working");
  }

  @Test
  void omitsDurationOfVeryShortElection() {
    Facts elected = leaderKilled().pause(10).asks(2, 3, MessageKind.VOTE, 2).ready(2, 2);

    assertThat(said(elected)).startsWith("n1 died. n2 leads now. ");
  }

  @Test
  void reportsNodesNeededForQuorum() {
    Facts facts = Facts.healthy(5).pause(5_000).killed(1).killed(2).killed(3);
    assertThat(said(facts)).contains("Only 2 of 5 nodes can work together, and 3 are needed.");
  }

  @Test
  void doesNotCallWipedDiskPartlyDamaged() {
    Facts wiped =
        Facts.healthy(5)
            .pause(5_000)
            .fault("f1", FaultKind.WIPED_DISK, 2, FaultPhase.VERIFIED, null, "deleted", "c1")
            .fault("f1", FaultKind.WIPED_DISK, 2, FaultPhase.COMPLETED, null);
    assertThat(said(wiped)).startsWith("All of n2’s files were deleted.");
  }

  @Test
  void offersScanThenRebuildForSilentCorruption() {
    Facts damaged =
        Facts.healthy(5)
            .pause(5_000)
            .fault("f1", FaultKind.FILES, 2, FaultPhase.INJECTING, null)
            .fault("f1", FaultKind.FILES, 2, FaultPhase.VERIFIED, null, "1 bit", "c1")
            .fault("f1", FaultKind.FILES, 2, FaultPhase.COMPLETED, null);
    assertThat(said(damaged)).isEqualTo("Part of n2’s files was damaged. Not detected yet.");
    assertThat(nextCommand(damaged.fold().state())).isEqualTo(new ScrubNode(N2));
    assertThat(damaged.fold().state().ledger().damage()).hasSize(1);

    Finding finding =
        new Finding(
            FilePart.JOURNAL, FindingKind.CORRUPT_RECORD, "raft.log", 5L, 64, 158, "a", "b", 1);
    damaged.add(new Fact.DamageFound(N2, ScanOccasion.ON_DEMAND, List.of(finding), 1));
    assertThat(nextCommand(damaged.fold().state())).isEqualTo(new RebuildNode(N2));

    damaged.add(
        new Fact.RepairChanged(
            N2, RepairKind.RECORDS, RepairPhase.COMPLETED, Phrase.verbatim("1 record"), null));
    assertThat(damaged.fold().state().ledger().damage()).isEmpty();
    assertThat(said(damaged))
        .as("the finding stands")
        .isEqualTo("A scan found damage in n2’s files.");
  }

  @Test
  void leaderLosingMajorityIsNotReportedDead() {
    assertThat(said(Facts.healthy(3).pause(5_000).killed(2).pause(5_000).killed(3)))
        .startsWith(
            "Clients are not served. n3 is killed. The leader n1 lost its majority. Only 1 of 3"
                + " nodes");
  }

  @Test
  void delayedFactDoesNotMakeLeaderDead() {
    Facts facts = Facts.healthy(3).pause(5_000).killed(2).pause(5_000).killed(3);

    facts.pause(-100).silent(1, 2, MessageKind.CONFIGURE, 1);

    assertThat(said(facts))
        .startsWith("Clients are not served. n3 is killed. The leader n1 lost its majority.");
  }

  @Test
  void newFaultReplacesRepairHeadline() {
    Facts facts =
        Facts.healthy(5)
            .pause(5_000)
            .add(
                new Fact.RepairChanged(
                    N2, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null))
            .pause(1_000)
            .add(new Fact.ServiceUnavailable(5_500_000));
    assertThat(said(facts)).isEqualTo("Clients are not served. n1 leads. 5 of 5 nodes up.");

    facts.fault("f1", FaultKind.LOAD_BURST, 1, FaultPhase.INJECTING, null);
    assertThat(said(facts)).isEqualTo("Clients are not served. Fault injected: load burst.");
  }

  @Test
  void leadershipLossNamesActiveFault() {
    Facts facts =
        Facts.healthy(5)
            .pause(5_000)
            .fault("f1", FaultKind.LOAD_BURST, 1, FaultPhase.INJECTING, null)
            .pause(3_000)
            .ready(2, 2);

    assertThat(said(facts)).startsWith("n1 lost leadership during a fault: load burst.");
  }

  @Test
  void reportsRejectedCertificatesAndOffersRenewal() {
    List<Link> refused = List.of(new Link(N2, NodeId.of(1)), new Link(NodeId.of(3), NodeId.of(1)));
    Facts facts =
        Facts.healthy(3)
            .pause(5_000)
            .add(
                new Fact.Certificates(
                    List.of(new CertificateInfo(N2, "ab", 1, 0)), refused, Map.of()))
            .pause(600)
            .ready(2, 2);

    assertThat(said(facts)).startsWith("n1 lost its connections due to refused certificates.");
    assertThat(nextCommand(facts.fold().state())).isEqualTo(new RenewCertificates());
  }

  @Test
  void isolatedFollowerCannotRaiseTerm() {
    assertThat(said(Facts.healthy(5).pause(5_000).isolated(3, 5)))
        .startsWith("n3 is cut off. Its pre-votes get no answer, so it cannot raise the term.");
  }

  @Test
  void unresponsiveProcessCountsAsLost() {
    Facts facts = Facts.healthy(3).pause(5_000).add(new Fact.NodeAnswering(N2, false));

    assertThat(said(facts))
        .isEqualTo(
            "n2 is not responding. The cluster keeps working, but cannot lose another node.");
    assertThat(QuorumForecast.of(new KillNode(NodeId.of(3), 0), facts.state()).hasQuorum())
        .isFalse();
    assertThat(facts.add(new Fact.NodeAnswering(N2, true)).state().service().margin()).isOne();
  }

  @Test
  void traineeGetsNoSuggestedAction() {
    Facts facts =
        Facts.healthy(3).pause(5_000).add(new Fact.NodeQuarantined(N2, Phrase.verbatim("damage")));
    facts.add(
        new Fact.DamageFound(
            N2,
            ScanOccasion.ON_DEMAND,
            List.of(
                new Finding(
                    FilePart.JOURNAL,
                    FindingKind.CORRUPT_RECORD,
                    "raft.log",
                    5L,
                    64,
                    158,
                    "a",
                    "b",
                    1)),
            1));
    ConsoleReducer trainee = ConsoleReducer.ofTrainee();
    for (FactRecord record : facts.records()) {
      trainee = trainee.next(record);
    }

    assertThat(nextCommand(facts.fold().state())).isEqualTo(new RebuildNode(N2));
    assertThat(nextCommand(trainee.state())).isNull();
  }

  @Test
  void recoveringPaxosNodeDoesNotCountTowardsQuorum() {
    List<NodeId> nodes = List.of(NodeId.of(1), N2, NodeId.of(3));
    Facts facts =
        new Facts()
            .add(new Fact.ClusterStarting(nodes, 500, 100, false, 42, EngineKind.PAXOS, false));
    nodes.forEach(node -> facts.add(new Fact.NodeStarted(node, 0, 0)));
    facts.ready(1, 11);
    assertThat(facts.state().service().margin()).isOne();

    facts.add(new Fact.RoleChanged(N2, Role.PROMOTABLE, 0));

    assertThat(facts.state().service().margin()).isZero();
  }

  @Test
  void stoppedClusterHasNoLeader() {
    ConsoleState stopped = Facts.healthy(3).add(new Fact.ClusterStopped()).state();

    assertThat(Headline.of(stopped).sentence().key()).isEqualTo(FactsMsg.CLUSTER_STOPPED);
  }

  @Test
  void offersStartWhileRepairWouldCostQuorum() {
    Finding finding =
        new Finding(
            FilePart.JOURNAL, FindingKind.CORRUPT_RECORD, "raft.log", 5L, 64, 158, "a", "b", 1);
    Facts facts = Facts.healthy(5).killed(4).killed(5).pause(5_000);
    facts.add(new Fact.DamageFound(N2, ScanOccasion.ON_DEMAND, List.of(finding), 1));

    assertThat(nextCommand(facts.fold().state()))
        .isEqualTo(new OperatorCommand.StartNode(NodeId.of(4)));
  }
}
