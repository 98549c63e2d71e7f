package io.lifeboat.cluster.history;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.JudgementLimit;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkEffects;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationConflict;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.cluster.model.TroubleSign;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** One fact of every kind, one command of every kind, one outcome of every kind. */
public final class SampleFacts {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private static final ClientOperation READ =
      new ClientOperation(
          "client-1", "k1", ClientAction.READ, null, null, "17", OperationEnding.OK, 5, 9L, 2L, N1);

  private SampleFacts() {}

  /** At least one command of every kind. */
  public static List<Command> everyCommand() {
    return facts().stream()
        .filter(Fact.CommandRequested.class::isInstance)
        .map(asked -> ((Fact.CommandRequested) asked).command())
        .toList();
  }

  static List<FactRecord> all() {
    List<FactRecord> records = new ArrayList<>();
    for (Fact fact : facts()) {
      long sequence = records.size() + 1L;
      CommandId cause = fact instanceof Fact.NodeKilled ? new CommandId("c1") : null;
      records.add(new FactRecord(sequence, sequence * 1_000, FactRecord.CONDUCTOR, cause, fact));
    }
    return records;
  }

  private static List<Fact> facts() {
    List<Fact> facts = new ArrayList<>();
    facts.addAll(
        List.of(
            new Fact.ClusterStarting(
                List.of(N1, N2, N3), 500, 100, false, 42, EngineKind.ATOMIX, false),
            new Fact.NodeStarting(N1),
            new Fact.NodeStarted(N1, 0, 0),
            new Fact.NodeStartRefused(
                N2, Phrase.verbatim("the log begins at 329 and no snapshot covers the gap")),
            new Fact.RoleChanged(N1, Role.CANDIDATE, 1),
            new Fact.TermAdvanced(N1, 1),
            new Fact.MessageSent(N1, N2, MessageKind.VOTE, 1),
            new Fact.MessageAnswered(N1, N2, MessageKind.VOTE, 1, true),
            new Fact.MessageUnanswered(N1, N3, MessageKind.POLL, 1),
            new Fact.LeaderElected(N1, 1),
            new Fact.LeaderReady(N1, 1, 1),
            new Fact.FirstWriteAcknowledged(N1, 1),
            new Fact.NodeLevels(N1, 1, N1, 10, 9, 11),
            new Fact.NodeLevels(N2, 1, null, 10, 10, 10),
            new Fact.ReplicaDigest(N1, 9, "00ff00ff00ff00ff"),
            new Fact.Traffic(
                200,
                List.of(
                    new LinkTraffic(
                        N1,
                        N2,
                        Map.of(MessageKind.HEARTBEAT, 2L, MessageKind.APPEND, 17L),
                        3,
                        null,
                        null))),
            new Fact.ClientOperations(1_000, 20, 25, 1, 2, 3, 4, 900, 4_000, 9_000),
            new Fact.WorkloadChanged(WorkloadSettings.DEFAULT),
            new Fact.NodeKilled(N1, null),
            new Fact.NodeStopped(N2),
            new Fact.NodeFrozen(N3),
            new Fact.NodeUnfrozen(N3),
            new Fact.SteppedDown(N1, 1),
            new Fact.LogCompacted(N2, 330, 329),
            new Fact.LinkCut(N1, NodeId.CLIENT),
            new Fact.LinkHealed(N1, NodeId.CLIENT)));
    facts.addAll(
        List.of(
            new Fact.FaultChanged(
                "f1", FaultKind.KILL, List.of(N1), FaultPhase.RUNNING, 4_000L, Phrase.EMPTY),
            new Fact.FaultChanged(
                "f1",
                FaultKind.KILL,
                List.of(N1),
                FaultPhase.VERIFIED,
                null,
                Phrase.verbatim("no answer")),
            new Fact.FaultsBlocked("end of the exercise"),
            new Fact.FaultsRearmed(),
            new Fact.SwitchChanged(SwitchName.SCRUBBING, true),
            new Fact.ServiceUnavailable(1_000),
            new Fact.ServiceAvailable(640),
            new Fact.FactsDropped(7)));
    addCommands(facts);
    addOutcomes(facts);
    addBroken(facts);
    facts.addAll(DamageSamples.facts());
    facts.addAll(DegradationSamples.facts());
    facts.addAll(LogbookSamples.facts());
    facts.add(new Fact.OperationHistory(1, List.of(READ), 3_000, 4));
    OperationConflict conflict =
        new OperationConflict(List.of(READ), List.of(), "READ_OF_UNWRITTEN", 0, null);
    facts.add(new Fact.OperationsJudged(false, 7, 2, 4, null, conflict, 3_000));
    facts.add(new Fact.OperationsJudged(null, 7, 2, 0, JudgementLimit.TIME, null, 3_000));
    facts.add(new Fact.MachinePaused(1_200));
    facts.add(new Fact.NodeDied(N2, Phrase.verbatim("No space left on device")));
    facts.add(new Fact.Slots(new SlotRow(N2, 7, "DDNa.a")));
    facts.add(
        new Fact.SlotsTakenOver(
            N2, 22, 3, 1, 1, List.of(new SlotRow(N1, 7, "D.a")), new SlotRow(N2, 7, "DNa")));
    facts.add(new Fact.BallotOvertaken(N1, 21, N2, 22));
    facts.add(new Fact.NodesHosted(Map.of(N1, "a")));
    facts.add(new Fact.LeaderPlaced());
    facts.add(new Fact.LeaseTimesSet(LeaseTimes.DEFAULT));
    facts.add(new Fact.LeaseWritten("A", 3, 6_000));
    facts.add(new Fact.WorkerChanged(new Worker("A", 3, Worker.Status.FROZEN, true)));
    facts.add(new Fact.LedgerWritten("A", 3, true, false));
    facts.add(new Fact.WorkersRemoved());
    Site east = new Site("East", List.of(N1), Map.of("West", 60), true, Site.Status.UP);
    Site west = new Site("West", List.of(N2), Map.of("East", 60), false, Site.Status.LOST);
    facts.add(
        new Fact.SystemChanged(
            new SystemDescription(
                "Shop",
                List.of(east, west),
                2,
                Map.of(N1, "east-1"),
                Map.of(NodeId.of(3), "West"),
                Map.of("search", "Find"),
                Map.of("seat", "sold"))));
    facts.add(new Fact.ProcessFigures(N1, 4_711, 90_000_000L, 8_000_000, 160_000_000, 3, 12, 40));
    facts.add(new Fact.HostClock("a", true, -1_200, 150));
    facts.add(
        new Fact.Certificates(
            List.of(new CertificateInfo(N1, "ab12", 1_000, 0)),
            List.of(new Link(N1, N2)),
            Map.of(N2, 7_200L)));
    facts.add(new Fact.ConnectionRefused(N2, N1, RefusalReason.EXPIRED));
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c90"), new OperatorCommand.RenewCertificates(), null, null));
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c91"), new NemesisCommand.SkewClock(N1, 7_200, 0), null, null));
    facts.add(new Fact.RecordWithheld(N1, 50));
    facts.add(new Fact.NodeAnswering(N3, false));
    facts.add(new Fact.DiskLatency(N1, true, 1_002));
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c92"), new NemesisCommand.SlowDisk(N2, 1_000, 0), null, null));
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c93"), new NemesisCommand.WipeDisk(N2, false), null, null));
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c92"), new OperatorCommand.RecoverQuorum(N2), null, null));
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c93"), new NemesisCommand.KillNewMember(0), null, null));
    facts.add(new Fact.QuorumRecovered(N2, 40, List.of(N1, N3), 7, "before-recovery-1", null));
    List<String> flags = List.of("--data-dir=n2-restored");
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c94"), new OperatorCommand.StartWithFlags(N2, flags), null, null));
    facts.add(
        new Fact.MembersSetUp(
            "3.4.23",
            "data",
            List.of(
                new MemberSettings(
                    N2,
                    "8e9e05c52164694d",
                    "http://127.0.0.1:2379",
                    "http://127.0.0.1:2380",
                    "n2-restored",
                    flags))));
    facts.add(new Fact.KeysObserved(Map.of("drill/leader", "n1")));
    facts.add(new Fact.SpaceAlarm(true, 2_097_152));
    facts.add(new Fact.KeysDeleted(List.of("drill/price")));
    facts.add(new Fact.StoreMeasured(N2, 2_097_152, 4_000_000, 12));
    facts.add(new Fact.HistoryRestarted(N2, HistoryOrigin.SNAPSHOT));
    facts.add(new Fact.HistoryResumed(925));
    facts.add(new Fact.StateReceived(N2, N1, 40));
    facts.add(new Fact.RepairWaiting(N2, Explanation.REPAIR_NEEDS_LEADER.of()));
    facts.add(
        new Fact.ValuesSampled(
            40,
            List.of(N1),
            List.of(N2),
            1,
            "p",
            List.of(new KeySample("price", List.of(new KeySample.Held("100", 38, List.of(N1)))))));
    facts.add(new Fact.RequestAnswered(new CommandId("c1"), N1, 4_000));
    facts.add(new Fact.StoreAlarm(StoreAlarmKind.CORRUPT, "n2 (8e9e05c52164694d)", true));
    facts.add(new Fact.BackupsCounted(2_000, Map.of("backup-1", 1_400L)));
    facts.add(
        new Fact.BackupsListed(
            List.of(new BackupInfo("b", 6, 2, 90, "2026-07-01T10:00:00Z")),
            List.of("b"),
            Map.of("b", 4L)));
    facts.add(new Fact.KeysOverwritten(List.of("drill/price")));
    facts.add(new Fact.KeyChanged("price", null, true));
    facts.add(new Fact.QuotaUsed(1_048_576, 71_303_168));
    facts.add(new Fact.StoreDiscarded(N2));
    facts.add(new Fact.MetricsScraped(Map.of(N2, Map.of(MemberMetric.FSYNC_SECONDS, 0.509))));
    facts.add(
        new Fact.OutputSampled(N2, TroubleSign.STOPPED_PROCESS, "ps -o stat= -p 7", List.of("Tl")));
    Stream.of(
            new NemesisCommand.StarveHost(N2, 300, 0),
            new NemesisCommand.TearStore(N2, false),
            new NemesisCommand.GrowStore(1, 8_000, 0))
        .forEach(
            fault -> facts.add(new Fact.CommandRequested(new CommandId("c94"), fault, null, null)));
    facts.add(new Fact.VersionsObserved(Map.of(N1, "3.4.23"), null));
    facts.add(new Fact.VersionsObserved(Map.of(N1, "3.5.30", N2, "3.4.23"), "3.4.0"));
    facts.add(new Fact.MaintenanceObserved(N2, Maintenance.SNAPSHOT));
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c95"), new NemesisCommand.DeleteWal(N2), null, null));
    facts.add(new Fact.ElectionTimer(N2, 741, 480));
    List.of(
            new NemesisCommand.LoseHost(N2, 900),
            new NemesisCommand.LoseSite("West", 900),
            new NemesisCommand.CutSite("West", 0),
            new OperatorCommand.FenceSite("West"),
            new OperatorCommand.StartWorkers(6_000, 4_000, 500),
            new OperatorCommand.SetLease(15_000, 10_000, 2_000),
            new NemesisCommand.FreezeWorker(WorkerTarget.ACTIVE, 900),
            new NemesisCommand.KillWorker(WorkerTarget.A, 0),
            new NemesisCommand.CutWorker(WorkerTarget.STANDBY, 0),
            new OperatorCommand.StartWorker(WorkerTarget.A),
            new OperatorCommand.RaiseToken(),
            new OperatorCommand.ConfirmProgram(),
            new OperatorCommand.RemoveWorkers(),
            new NemesisCommand.ExhaustMemory(N2, 0),
            new NemesisCommand.FillDisk(N2, 0),
            new NemesisCommand.ExpireCertificate(N2, 30, 0),
            new NemesisCommand.ReplaceKey(N2, 0),
            new NemesisCommand.Stranger(N2, 0),
            new NemesisCommand.RefuseConnections(N2, 0),
            new NemesisCommand.SmallQuota(N2, 0),
            new NemesisCommand.CorruptStore(N2, 0))
        .forEach(
            fault -> facts.add(new Fact.CommandRequested(new CommandId("c96"), fault, null, null)));
    facts.add(new Fact.RevisionSetBack(203, 3));
    facts.add(new Fact.SnapshotsChecked(false));
    facts.add(new Fact.MachineBusy(400, 1_000));
    addClock(facts);
    facts.add(new Fact.ClusterStopped());
    return facts;
  }

  private static void addClock(List<Fact> facts) {
    List.of(
            new ClockCommand.Pause(),
            new ClockCommand.Step(StepEvent.VOTE),
            new ClockCommand.SetSpeed(25),
            new ClockCommand.Resume())
        .forEach(
            each -> facts.add(new Fact.CommandRequested(new CommandId("c97"), each, null, null)));
    facts.add(new Fact.ClockChanged(true, 25));
    facts.add(new Fact.ClockStepped(StepEvent.VOTE, Explanation.STEP_VOTE.of(N1, N2, 2, 3)));
    facts.add(new Fact.ClusterAtRest(List.of(new CommandId("c96"))));
    facts.add(
        new Fact.WriteFollowed(
            "k",
            "v",
            List.of(StepEvent.WRITE_STORED),
            List.of(N1),
            Explanation.WRITE_STORED.of(N1)));
    facts.add(new Fact.ClockWaited(420));
  }

  /** Links that do not do as they should, members that come and go, logs looked into. */
  private static void addBroken(List<Fact> facts) {
    LinkEffect slow =
        LinkEffects.bandwidth(64_000).withDelay(200, 50, DelayShape.NORMAL).withLoss(12.5);
    LinkDisturbance disturbance =
        new LinkDisturbance("f2", Set.of(MessageKind.APPEND, MessageKind.VOTE), slow, false);
    InFlightMessage message =
        new InFlightMessage(
            7, N1, N2, MessageKind.VOTE, false, 3L, 120, 5_000, null, List.of("f2"));
    facts.addAll(
        List.of(
            new Fact.LinkDisturbed(N1, N2, List.of(disturbance)),
            new Fact.MessagesInFlight(1, List.of(message)),
            new Fact.MessageActedOn(message, MessageAction.DROP),
            new Fact.LogShape(N1, 1, 40, 0, List.of(new TermRun(1, 1), new TermRun(20, 3))),
            new Fact.LogBlock(N1, 1, 64, 3, "00ff00ff00ff00ff"),
            new Fact.LogEntries(N1, List.of(new LogEntry(5, 1, "Command", 90, "put k7"))),
            new Fact.Replication(N1, 3, List.of(new ReplicationProgress(N2, 41, 40, 0))),
            new Fact.LeaderHeard(N2, N1, 3, 123_456),
            new Fact.VoteRefused(N3, N2, 3, N1),
            new Fact.DiskSpace(N1, "/var (/dev/sda1)", 1_000, 196_608),
            new Fact.ConfigurationChanged(
                N1,
                12,
                1,
                List.of(
                    new Member(N1, MemberType.VOTER),
                    new Member(N2, MemberType.PROMOTABLE),
                    new Member(N3, MemberType.PASSIVE))),
            new Fact.NodeRemoved(N3),
            new Fact.OperationsNotKnown(2, 1_000, 2_000),
            new Fact.WritesCounted(2_000, 0L, null, null),
            new Fact.ClientTally(4_000, 10, 2, 3)));
    CommandId id = new CommandId("c2");
    Set<Link> links = Set.of(new Link(N2, N1), new Link(N1, N2));
    List.of(
            new OperatorCommand.RestartNode(N1, 500),
            new OperatorCommand.RollingRestart(0),
            new OperatorCommand.AddNode(NodeId.of(4)),
            new OperatorCommand.RemoveNode(N3),
            new OperatorCommand.ReplaceNode(N3, NodeId.of(4)),
            new OperatorCommand.InspectLog(N1, 1, 50),
            new NemesisCommand.BridgeNodes(N1, 5_000),
            new NemesisCommand.MajoritiesRing(5_000),
            new NemesisCommand.DisturbLinks(links, Set.of(MessageKind.APPEND), slow, 5_000),
            new NemesisCommand.HoldMessages(links, Set.of(), 5_000),
            new NemesisCommand.CatchMessage(N1, N2, MessageKind.VOTE, MessageAction.HOLD, 5_000),
            new NemesisCommand.ActOnMessage(7, MessageAction.RELEASE),
            new NemesisCommand.StepDown(N1),
            new NemesisCommand.ForceElection(N2),
            new NemesisCommand.SplitVote(3_000),
            new NemesisCommand.FlapLeader(1_000, 10_000),
            new NemesisCommand.LoadBurst(1_000, 5_000),
            new NemesisCommand.Overload(2, 5_000),
            new NemesisCommand.SlowClient(200, 50, 5_000),
            new NemesisCommand.HotKey(90, 5_000))
        .forEach(command -> facts.add(new Fact.CommandRequested(id, command, null, null)));
  }

  private static void addCommands(List<Fact> facts) {
    CommandId id = new CommandId("c1");
    List.of(
            new OperatorCommand.StartNode(N1),
            new OperatorCommand.StopNode(N1),
            new OperatorCommand.TransferLeadership(N2),
            new OperatorCommand.CompactLog(N1),
            new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT.withEnabled(false)),
            new OperatorCommand.ClientWrite("k1", "värde \"1\" 值"),
            new OperatorCommand.ClientRead("k1", null),
            new OperatorCommand.LocalRead(N2, "k1"),
            new NemesisCommand.KillNode(N1, 5_000),
            new NemesisCommand.FreezeNode(N1, 0),
            new NemesisCommand.UnfreezeNode(N1),
            new NemesisCommand.IsolateNode(N1, 0),
            new NemesisCommand.RejoinNode(N1),
            new NemesisCommand.PartitionNodes(Set.of(N2, N1), Set.of(N3, NodeId.CLIENT), 0),
            new NemesisCommand.RevertFault("f1"),
            new NemesisCommand.HealAll("enough"),
            new NemesisCommand.RearmFaults(),
            new SwitchCommand.SetSwitch(SwitchName.SCRUBBING, true))
        .forEach(command -> facts.add(new Fact.CommandRequested(id, command, null, null)));
  }

  private static void addOutcomes(List<Fact> facts) {
    CommandId id = new CommandId("c1");
    List.of(
            Outcome.Ok.PLAIN,
            new Outcome.Fail(FailReason.WRONG_STATE, Phrase.verbatim("n1 is stopped")),
            new Outcome.Info(Phrase.verbatim("no answer yet")))
        .forEach(outcome -> facts.add(new Fact.CommandCompleted(id, outcome)));
  }
}
