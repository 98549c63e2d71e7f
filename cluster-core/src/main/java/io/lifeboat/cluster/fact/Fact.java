package io.lifeboat.cluster.fact;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.JournalRecord;
import io.lifeboat.cluster.model.JudgementLimit;
import io.lifeboat.cluster.model.KeyDifference;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationConflict;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SegmentSummary;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.model.TroubleSign;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An observation, with one record for each kind. The name in {@link JsonTypeName} is the stable
 * name in histories. Only the latest level (see {@link Level}) of a kind and subject matters, so
 * older ones may be dropped. All other facts are events and are never replaced by later ones.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonInclude(JsonInclude.Include.NON_NULL)
public sealed interface Fact {

  /** A fact that the next one of its kind and subject replaces. */
  sealed interface Level extends Fact {}

  // The run

  /**
   * The cluster starts.
   *
   * @param flushOnCommit whether "acknowledged" means "flushed to disk" in this run
   */
  @JsonTypeName("cluster-starting")
  record ClusterStarting(
      List<NodeId> nodes,
      int electionTimeoutMs,
      int heartbeatMs,
      boolean flushOnCommit,
      long seed,
      EngineKind engine,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean simulated,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SystemDescription system)
      implements Fact {
    /** A cluster without a system of the user's. */
    public ClusterStarting(
        List<NodeId> nodes,
        int electionTimeoutMs,
        int heartbeatMs,
        boolean flushOnCommit,
        long seed,
        EngineKind engine,
        boolean simulated) {
      this(nodes, electionTimeoutMs, heartbeatMs, flushOnCommit, seed, engine, simulated, null);
    }

    public ClusterStarting {
      nodes = List.copyOf(nodes);
    }
  }

  /** A node was given its site, or a site's state has changed. */
  @JsonTypeName("system-changed")
  record SystemChanged(SystemDescription system) implements Fact {}

  /**
   * The first leader has been moved to the clients. That belongs to the start: it is no failover.
   */
  @JsonTypeName("leader-placed")
  record LeaderPlaced() implements Fact {}

  @JsonTypeName("cluster-stopped")
  record ClusterStopped() implements Fact {}

  /** A bounded queue overflowed, and this many facts are missing here. */
  @JsonTypeName("facts-dropped")
  record FactsDropped(long count) implements Fact {}

  /**
   * No thread of this process ran for this long, because the machine was busy or suspended. No node
   * is at fault.
   */
  @JsonTypeName("machine-paused")
  record MachinePaused(long pausedMs) implements Fact {
    /** From this length on, a pause is taken for a sleep. A busy machine pauses for less. */
    public static final long SLEEP_MS = 2_000;
  }

  /**
   * During a drill, the threads of this process waited {@code lateMs} for a processor in the last
   * {@code periodMs}. That is enough to slow the nodes down.
   */
  @JsonTypeName("machine-busy")
  record MachineBusy(long lateMs, long periodMs) implements Fact {}

  // The clock

  /** The cluster's clock was paused or resumed, or got another speed. */
  @JsonTypeName("clock-changed")
  record ClockChanged(boolean paused, int percent) implements Fact {}

  /** A step of the paused clock has reached an event. */
  @JsonTypeName("clock-stepped")
  record ClockStepped(StepEvent event, Phrase explanation) implements Fact {}

  /**
   * In a pause, everything has happened that needs no time.
   *
   * @param waiting the commands that cannot end until the clock moves
   */
  @JsonTypeName("cluster-at-rest")
  record ClusterAtRest(List<CommandId> waiting) implements Fact {
    public ClusterAtRest {
      waiting = List.copyOf(waiting);
    }
  }

  /**
   * How far the write has come that an operator made during a pause.
   *
   * @param value its start, if it is long
   * @param reached its events so far, in their order
   * @param holders the nodes that have stored it
   */
  @JsonTypeName("write-followed")
  record WriteFollowed(
      String key, String value, List<StepEvent> reached, List<NodeId> holders, Phrase explanation)
      implements Fact {
    public WriteFollowed {
      reached = List.copyOf(reached);
      holders = List.copyOf(holders);
    }
  }

  /** How long the clock has waited in all, because the machine did not let the cluster run. */
  @JsonTypeName("clock-waited")
  record ClockWaited(long totalMs) implements Level {}

  // Processes

  @JsonTypeName("node-starting")
  record NodeStarting(NodeId node) implements Fact {}

  /** The node's log is open and it takes part in Raft. */
  @JsonTypeName("node-started")
  record NodeStarted(NodeId node, long term, long lastLogIndex) implements Fact {}

  /** The node was not started, to protect its data or because the engine refused. */
  @JsonTypeName("node-start-refused")
  record NodeStartRefused(NodeId node, Phrase explanation) implements Fact {}

  @JsonTypeName("node-stopped")
  record NodeStopped(NodeId node) implements Fact {}

  /**
   * A node's process has ended without a handover.
   *
   * @param exited true if no command ended it, and a {@link NodeDied} follows; null if one did
   */
  @JsonTypeName("node-killed")
  record NodeKilled(
      NodeId node, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean exited)
      implements Fact {}

  /** Why a process ended without a command. It follows the {@link NodeKilled} of that node. */
  @JsonTypeName("node-died")
  record NodeDied(NodeId node, Phrase explanation) implements Fact {}

  @JsonTypeName("node-frozen")
  record NodeFrozen(NodeId node) implements Fact {}

  @JsonTypeName("node-unfrozen")
  record NodeUnfrozen(NodeId node) implements Fact {}

  /**
   * A node's process has sent nothing for about two seconds, although no command has frozen it, or
   * it answers again.
   */
  @JsonTypeName("node-answering")
  record NodeAnswering(NodeId node, boolean answers) implements Fact {}

  /**
   * The nodes of this run are separate processes.
   *
   * @param hosts the name of each node's machine; empty when all are on this one
   */
  @JsonTypeName("nodes-hosted")
  record NodesHosted(Map<NodeId, String> hosts) implements Level {
    public NodesHosted {
      hosts = ImmutableMap.copyOf(hosts);
    }
  }

  /**
   * The resource usage of a node's process.
   *
   * @param residentBytes null where the system does not report it
   * @param cpuPercent of one core, since the last report
   * @param pauses garbage collections since its start
   * @param pausedMs their total length
   */
  @JsonTypeName("process-figures")
  record ProcessFigures(
      NodeId node,
      long pid,
      @Nullable Long residentBytes,
      long heapBytes,
      long heapLimitBytes,
      int cpuPercent,
      long pauses,
      long pausedMs)
      implements Level {}

  /**
   * The clock of another machine.
   *
   * @param answers whether the machine has answered lately; if not, the state of its nodes is not
   *     known
   * @param aheadMicros how far its wall clock is ahead of the console's
   * @param errorMicros the maximum error in the corrected times of its facts
   */
  @JsonTypeName("host-clock")
  record HostClock(String host, boolean answers, long aheadMicros, long errorMicros)
      implements Level {}

  // Security

  /**
   * The certificates in use; none while connections are not protected.
   *
   * @param refused the links on which one end does not accept the other's certificate
   * @param clocksAhead by how many seconds each wrong wall clock is ahead
   */
  @JsonTypeName("certificates")
  record Certificates(List<CertificateInfo> all, List<Link> refused, Map<NodeId, Long> clocksAhead)
      implements Level {
    public Certificates {
      all = List.copyOf(all);
      refused = List.copyOf(refused);
      clocksAhead = ImmutableMap.copyOf(clocksAhead);
    }
  }

  /**
   * A connection was refused. Both ends know the reason, and their reports are merged into this
   * fact.
   *
   * @param peer null for a program that is not part of the cluster
   */
  @JsonTypeName("connection-refused")
  record ConnectionRefused(NodeId by, @Nullable NodeId peer, RefusalReason reason)
      implements Fact {}

  // Raft

  @JsonTypeName("role-changed")
  record RoleChanged(NodeId node, Role role, long term) implements Fact {}

  @JsonTypeName("term-advanced")
  record TermAdvanced(NodeId node, long term) implements Fact {}

  /** A node won an election (Raft §5.2). It may not be able to commit anything yet. */
  @JsonTypeName("leader-elected")
  record LeaderElected(NodeId node, long term) implements Fact {}

  /** The leader's first entry of its term was committed at this index (Raft §5.4.2). */
  @JsonTypeName("leader-ready")
  record LeaderReady(NodeId node, long term, long index) implements Fact {}

  /** A node that led this term no longer leads. */
  @JsonTypeName("stepped-down")
  record SteppedDown(NodeId node, long term) implements Fact {}

  /** A node's report about its log and the leader; {@code leader} is null when it knows of none. */
  @JsonTypeName("node-levels")
  record NodeLevels(
      NodeId node,
      long term,
      @Nullable NodeId leader,
      long commitIndex,
      long appliedIndex,
      long lastLogIndex)
      implements Level {}

  /** The node's log was compacted and now starts at {@code firstIndex}, after a snapshot. */
  @JsonTypeName("log-compacted")
  record LogCompacted(NodeId node, long firstIndex, long snapshotIndex) implements Fact {}

  /**
   * The terms of all entries of a node's log, as runs, which can describe millions of entries.
   * Reported when the runs, the start or the snapshot changed, or when entries were removed.
   *
   * @param firstIndex the first index in the log
   * @param lastIndex the last index at that moment
   * @param snapshotIndex the last index that a snapshot covers, 0 for none
   * @param runs in order; when there are very many the oldest are left out
   */
  @JsonTypeName("log-shape")
  record LogShape(
      NodeId node, long firstIndex, long lastIndex, long snapshotIndex, List<TermRun> runs)
      implements Level {
    public LogShape {
      runs = List.copyOf(runs);
    }
  }

  /**
   * The digest of committed entries in a node's journal. Blocks with equal indices must have equal
   * digests on all nodes (Raft Figure 3, Log Matching).
   *
   * @param term the term of the last entry
   * @param digest 16 hexadecimal digits
   */
  @JsonTypeName("log-block")
  record LogBlock(NodeId node, long fromIndex, long toIndex, long term, String digest)
      implements Level {}

  /** Entries that were read from a node's journal on request. */
  @JsonTypeName("log-entries")
  record LogEntries(NodeId node, List<LogEntry> entries) implements Fact {
    public LogEntries {
      entries = List.copyOf(entries);
    }
  }

  /** The replication progress of the other members, according to the leader. */
  @JsonTypeName("replication")
  record Replication(NodeId leader, long term, List<ReplicationProgress> members) implements Level {
    public Replication {
      members = List.copyOf(members);
    }
  }

  /** When a node last heard from a leader. */
  @JsonTypeName("leader-heard")
  record LeaderHeard(NodeId node, NodeId leader, long term, long heardAtMicros) implements Level {}

  /**
   * A node's election timer has outlasted two heartbeats, or has ended since.
   *
   * @param timeoutMs the time that the node drew; 0 if the timer was reset before it ran out
   */
  @JsonTypeName("election-timer")
  record ElectionTimer(NodeId node, long timeoutMs, long leftMs) implements Fact {
    public boolean ranOut() {
      return timeoutMs > 0 && leftMs == 0;
    }
  }

  /**
   * A node has measured that its writes to disk are slow, or no longer are.
   *
   * @param writeMs how long its last write took
   */
  @JsonTypeName("disk-latency")
  record DiskLatency(NodeId node, boolean slow, long writeMs) implements Fact {}

  /**
   * The disk with a node's log is almost full, or has space again. The engine starts a log segment
   * only when there is room for three.
   *
   * @param disk its mount point and name
   */
  @JsonTypeName("disk-space")
  record DiskSpace(NodeId node, String disk, long freeBytes, long neededBytes) implements Fact {
    /** Whether the node's log cannot grow. */
    public boolean lacksSpace() {
      return freeBytes < neededBytes;
    }
  }

  /**
   * The vote guard rejected a second vote of this node in the same term.
   *
   * @param grantedTo the candidate that has the node's vote in that term
   */
  @JsonTypeName("vote-refused")
  record VoteRefused(NodeId node, NodeId candidate, long term, NodeId grantedTo) implements Fact {}

  /**
   * The record guard found the record at this index damaged, when it was to be sent or applied. The
   * node steps down if it leads.
   */
  @JsonTypeName("record-withheld")
  record RecordWithheld(NodeId node, long index) implements Fact {}

  // Paxos

  /** The end of a Paxos node's log. */
  @JsonTypeName("slots")
  record Slots(SlotRow row) implements Level {}

  /**
   * A proposer has the promises of a majority, and completes the slots that earlier leaders left
   * open ("Paxos Made Simple" §3).
   *
   * @param behind how many decided slots it must fetch from other nodes
   * @param adopted the number of open slots for which it proposes a value that an acceptor reported
   * @param filled for how many holes it proposes a no-op
   * @param promises what each of these acceptors reported
   * @param proposals what it proposes: accepted for an adopted value, no-op for a hole
   */
  @JsonTypeName("slots-taken-over")
  record SlotsTakenOver(
      NodeId node,
      long ballot,
      long behind,
      long adopted,
      long filled,
      List<SlotRow> promises,
      SlotRow proposals)
      implements Fact {
    public SlotsTakenOver {
      promises = List.copyOf(promises);
    }
  }

  /** A proposer gave up its ballot because of a higher one ("Paxos Made Simple" §2.4). */
  @JsonTypeName("ballot-overtaken")
  record BallotOvertaken(NodeId node, long ballot, NodeId rival, long rivalBallot)
      implements Fact {}

  // External engines

  /**
   * The program that the members run, and the settings of all nodes that can become members.
   *
   * @param version that of the program that they start with; see {@link VersionsObserved}
   * @param directory the cluster's data directory
   */
  @JsonTypeName("member-settings")
  record MembersSetUp(String version, String directory, List<MemberSettings> nodes)
      implements Level {
    public MembersSetUp {
      nodes = List.copyOf(nodes);
    }
  }

  /** The first keys under {@value #PREFIX} according to the latest leader. */
  @JsonTypeName("keys-observed")
  record KeysObserved(Map<String, String> values) implements Level {
    public static final String PREFIX = "drill/";
    public static final int MAX_KEYS = 32;

    public KeysObserved {
      values = ImmutableMap.copyOf(values);
    }
  }

  /** These keys had a value, and the leader now has none. */
  @JsonTypeName("keys-deleted")
  record KeysDeleted(List<String> keys) implements Fact {
    public static final String LOAD_PREFIX = "run-";

    /** Stands for any number of the load's keys. */
    public static final String LOAD_KEYS = LOAD_PREFIX + "…";

    /** The key whose values fill a small quota. */
    public static final String REPORT_KEY = "reports/latest";

    private static final Pattern LOAD_KEY = Pattern.compile(LOAD_PREFIX + "\\w+/k\\d+");

    public KeysDeleted {
      keys = List.copyOf(keys);
    }

    /** Whether this is one of the load's keys, or stands for them. */
    public static boolean isLoadKey(String key) {
      return key.equals(LOAD_KEYS) || LOAD_KEY.matcher(key).matches();
    }
  }

  /** Another client has replaced Lifeboat's values. Keys are named as in {@link KeysDeleted}. */
  @JsonTypeName("keys-overwritten")
  record KeysOverwritten(List<String> keys) implements Fact {
    public KeysOverwritten {
      keys = List.copyOf(keys);
    }
  }

  /**
   * An outside client has written or deleted a key that a script wrote, or may have.
   *
   * @param value the start of its value; null if it has none
   * @param acknowledged whether this is the client's write; otherwise it was read later
   */
  @JsonTypeName("key-changed")
  record KeyChanged(String key, @Nullable String value, boolean acknowledged) implements Fact {}

  /**
   * The size of the database file of an external engine's member.
   *
   * @param compacted the revision up to which its history is compacted; 0 if it is whole
   */
  @JsonTypeName("store-measured")
  record StoreMeasured(NodeId node, long bytes, long quotaBytes, long compacted) implements Level {}

  /** What the metrics of each member of an external engine show. Zeros are left out. */
  @JsonTypeName("metrics-scraped")
  record MetricsScraped(Map<NodeId, Map<MemberMetric, Double>> members) implements Level {
    public MetricsScraped {
      members = ImmutableMap.copyOf(members);
    }
  }

  /**
   * The versions that the members of an external engine report.
   *
   * @param members the last known one for a member that does not run
   * @param cluster the one that they have agreed on; null until a leader has told it
   */
  @JsonTypeName("versions-observed")
  record VersionsObserved(Map<NodeId, String> members, @Nullable String cluster) implements Level {
    public VersionsObserved {
      members = Collections.unmodifiableMap(new TreeMap<>(members));
    }
  }

  /** A member of an external engine has logged this work. */
  @JsonTypeName("maintenance-observed")
  record MaintenanceObserved(NodeId node, Maintenance work) implements Fact {}

  /**
   * The files of the snapshots that members have sent to clients were looked for.
   *
   * @param restorable whether one of them was found, with the right checksum
   */
  @JsonTypeName("snapshots-checked")
  record SnapshotsChecked(boolean restorable) implements Fact {}

  /** The lines that this command for a POSIX shell prints at this moment. */
  @JsonTypeName("output-sampled")
  record OutputSampled(NodeId node, TroubleSign sign, String command, List<String> lines)
      implements Fact {
    public OutputSampled {
      lines = List.copyOf(lines);
    }
  }

  /**
   * How much of its quota the store of an embedded engine uses. A write that would exceed it is
   * refused.
   *
   * @param bytes keys and values in UTF-8, and a fixed overhead for each entry
   */
  @JsonTypeName("quota-used")
  record QuotaUsed(long bytes, long quotaBytes) implements Level {
    /** Whether the store is full. Smaller writes may still fit. */
    public boolean refusesLargestWrite() {
      return quotaBytes - bytes < KeyLimits.MAX_BYTES + KeyLimits.ENTRY_OVERHEAD;
    }
  }

  /**
   * The alarm NOSPACE was raised or disarmed. While it is raised, all members refuse writes.
   *
   * @param storeBytes the size of the leader's database
   */
  @JsonTypeName("space-alarm")
  record SpaceAlarm(boolean raised, long storeBytes) implements Fact {}

  /**
   * Another condition of an external store has started or ended.
   *
   * @param subject the member that it names, or the text of an unknown alarm; may be empty
   */
  @JsonTypeName("store-alarm")
  record StoreAlarm(StoreAlarmKind type, String subject, boolean raised) implements Fact {}

  /**
   * All members have stopped, and this one starts another cluster. Terms, indices and revisions may
   * be used again, so earlier ones cannot be compared with later ones.
   */
  @JsonTypeName("history-restarted")
  record HistoryRestarted(NodeId node, HistoryOrigin origin) implements Fact {}

  /**
   * The cluster of the last {@link HistoryRestarted} has its first leader.
   *
   * @param lostWrites how many of all acknowledged writes of this run it lacks
   */
  @JsonTypeName("history-resumed")
  record HistoryResumed(long lostWrites) implements Fact {}

  /**
   * The cluster of the last {@link HistoryRestarted} uses revisions again that clients have seen.
   *
   * @param from the highest revision that a member of an earlier cluster has reported
   */
  @JsonTypeName("revision-set-back")
  record RevisionSetBack(long from, long to) implements Fact {}

  // Membership

  /**
   * A node applied a new configuration (Raft §6).
   *
   * @param node the node that applied it
   * @param index the log index of the configuration; 0 for the initial one
   */
  @JsonTypeName("configuration-changed")
  record ConfigurationChanged(NodeId node, long index, long term, List<Member> members)
      implements Fact {
    public ConfigurationChanged {
      members = List.copyOf(members);
    }
  }

  /**
   * The node left the cluster, or was refused as a new member. Its files were deleted, or set aside
   * by a quorum recovery.
   */
  @JsonTypeName("node-removed")
  record NodeRemoved(NodeId node) implements Fact {}

  /**
   * An operator made one node the only member. The history continues from its log, whatever was
   * committed before. A {@link NodeRemoved} follows for each retired member.
   *
   * @param lastIndex the end of its log
   * @param lostWrites how many acknowledged writes of this run's ledger are not in that log
   * @param folder the folder in the data directory with the old files of all members
   * @param undoneRestores the backups whose restore is not in that log; null for none
   */
  @JsonTypeName("quorum-recovered")
  record QuorumRecovered(
      NodeId node,
      long lastIndex,
      List<NodeId> retired,
      long lostWrites,
      String folder,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> undoneRestores)
      implements Fact {
    public QuorumRecovered {
      retired = List.copyOf(retired);
      undoneRestores =
          undoneRestores == null || undoneRestores.isEmpty() ? null : List.copyOf(undoneRestores);
    }
  }

  // Messages

  /**
   * Messages that faults delay or hold.
   *
   * @param total the number of such messages
   * @param oldest the first 200 of them
   */
  @JsonTypeName("messages-in-flight")
  record MessagesInFlight(long total, List<InFlightMessage> oldest) implements Level {
    public MessagesInFlight {
      oldest = List.copyOf(oldest);
    }
  }

  /** One message was dropped, held, released or duplicated. */
  @JsonTypeName("message-acted-on")
  record MessageActedOn(InFlightMessage message, MessageAction action) implements Fact {}

  /** The faults on one direction of a link from now on, except complete cuts; empty for none. */
  @JsonTypeName("link-disturbed")
  record LinkDisturbed(NodeId from, NodeId to, List<LinkDisturbance> disturbances) implements Fact {
    public LinkDisturbed {
      disturbances = List.copyOf(disturbances);
    }
  }

  /** A poll, vote, install, configure or transfer request was sent by {@code from}. */
  @JsonTypeName("message-sent")
  record MessageSent(NodeId from, NodeId to, MessageKind message, long term) implements Fact {}

  /** The response to such a request reached its sender, {@code from}. */
  @JsonTypeName("message-answered")
  record MessageAnswered(NodeId from, NodeId to, MessageKind message, long term, boolean granted)
      implements Fact {}

  /** Such a request got no response in time, so it is not known what the other node did. */
  @JsonTypeName("message-unanswered")
  record MessageUnanswered(NodeId from, NodeId to, MessageKind message, long term)
      implements Fact {}

  /** The messages on all links in the last {@code periodMs} milliseconds. */
  @JsonTypeName("traffic")
  record Traffic(long periodMs, List<LinkTraffic> links) implements Level {
    public Traffic {
      links = List.copyOf(links);
    }
  }

  @JsonTypeName("link-cut")
  record LinkCut(NodeId from, NodeId to) implements Fact {}

  @JsonTypeName("link-healed")
  record LinkHealed(NodeId from, NodeId to) implements Fact {}

  // State

  /**
   * The digest of a replica's state right after it applied {@code index}. Equal indices of two
   * replicas must have equal digests (Raft Figure 3, State Machine Safety).
   *
   * @param index a revision, if the engine has {@link EngineKind.Trait#REVISIONS}
   * @param digest 16 hexadecimal digits; 8 if the engine computes it
   */
  @JsonTypeName("replica-digest")
  record ReplicaDigest(NodeId node, long index, String digest) implements Level {}

  /**
   * A few keys as each running replica holds them. Looking at them is no read.
   *
   * @param index as in {@link ReplicaDigest}
   * @param current the replicas whose values are those at this index
   * @param behind the replicas whose values are of an earlier one
   * @param keyCount how many keys there are, without settings
   * @param search the prefix whose first keys are included, or empty
   * @param keys first those that differed or were used by hand
   */
  @JsonTypeName("values-sampled")
  record ValuesSampled(
      long index,
      List<NodeId> current,
      List<NodeId> behind,
      long keyCount,
      String search,
      List<KeySample> keys)
      implements Level {
    public ValuesSampled {
      current = List.copyOf(current);
      behind = List.copyOf(behind);
      keys = List.copyOf(keys);
    }
  }

  /** The node that answered an operator's read or write, and how long the client waited. */
  @JsonTypeName("request-answered")
  record RequestAnswered(CommandId id, NodeId node, long micros) implements Level {}

  // Self-detection

  /** The progress of a scan. */
  @JsonTypeName("scrub-progress")
  record ScrubProgress(NodeId node, ScanOccasion occasion, long bytesDone, long bytesTotal)
      implements Level {}

  /**
   * A scan of a node's files has ended.
   *
   * @param findings how many problems it found; {@link DamageFound} lists them
   * @param snapshotIndex the last index that an intact snapshot covers, 0 for none
   * @param segments the last 64 of them
   */
  @JsonTypeName("node-scrubbed")
  record NodeScrubbed(
      NodeId node,
      ScanOccasion occasion,
      ScanVerdict verdict,
      long findings,
      long records,
      long bytes,
      long firstIndex,
      long lastIndex,
      long snapshotIndex,
      long micros,
      List<SegmentSummary> segments)
      implements Level {
    public NodeScrubbed {
      segments = List.copyOf(segments);
    }
  }

  /**
   * A scan of files, or a read of memory, found new damage.
   *
   * @param findings the first 20
   */
  @JsonTypeName("damage-found")
  record DamageFound(NodeId node, ScanOccasion occasion, List<Finding> findings, long total)
      implements Fact {
    public DamageFound {
      findings = List.copyOf(findings);
    }
  }

  /** The node was not started, because its files are damaged. The files stay unchanged. */
  @JsonTypeName("node-quarantined")
  record NodeQuarantined(NodeId node, Phrase explanation) implements Fact {}

  /** Records of a node's journal that were requested. */
  @JsonTypeName("journal-records")
  record JournalRecords(NodeId node, List<JournalRecord> records) implements Fact {
    public JournalRecords {
      records = List.copyOf(records);
    }
  }

  /** The states of these replicas were recomputed from memory and are equal. */
  @JsonTypeName("replicas-agree")
  record ReplicasAgree(long index, String digest, List<NodeId> nodes) implements Level {
    public ReplicasAgree {
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * Replicas have different states although they applied the same entries.
   *
   * @param suspects the replicas that differ from a majority of the members; empty when there is no
   *     majority, because then it is not known which are wrong. The leader counts like the others
   */
  @JsonTypeName("replicas-differ")
  record ReplicasDiffer(long index, List<DigestGroup> groups, List<NodeId> suspects)
      implements Fact {
    public ReplicasDiffer {
      groups = List.copyOf(groups);
      suspects = List.copyOf(suspects);
    }
  }

  /**
   * The keys that differ between two replicas.
   *
   * @param reference the replica that it was compared with
   * @param differences the first 50
   * @param total how many keys differ
   * @param compared how many keys were compared
   * @param keys how many keys the reference holds
   */
  @JsonTypeName("keys-differ")
  record KeysDiffer(
      NodeId node,
      NodeId reference,
      long index,
      List<KeyDifference> differences,
      long total,
      long compared,
      long keys)
      implements Fact {
    public KeysDiffer {
      differences = List.copyOf(differences);
    }
  }

  /**
   * How long each node has gone without hearing from each other node, and the resulting suspicion
   * level.
   */
  @JsonTypeName("suspicions")
  record Suspicions(List<LinkSuspicion> links) implements Level {
    public Suspicions {
      links = List.copyOf(links);
    }
  }

  // Recovery

  /** A node received another node's state, in place of the log entries up to this index. */
  @JsonTypeName("state-received")
  record StateReceived(NodeId node, NodeId from, long index) implements Fact {}

  /**
   * A member of an external engine starts again without its database, to get it from the others.
   */
  @JsonTypeName("store-discarded")
  record StoreDiscarded(NodeId node) implements Fact {}

  /** An automatic repair is due but not safe yet. It is reported again if the reason changes. */
  @JsonTypeName("repair-waiting")
  record RepairWaiting(NodeId node, Phrase explanation) implements Fact {}

  /**
   * A repair reached another phase.
   *
   * @param explanation what was done, or why it failed
   * @param foundMicros when the damage was found, on the clock of the facts; null when an operator
   *     started the repair without known damage
   */
  @JsonTypeName("repair-changed")
  record RepairChanged(
      NodeId node,
      RepairKind repair,
      RepairPhase phase,
      Phrase explanation,
      @Nullable Long foundMicros)
      implements Fact {
    /**
     * Whether the node's files are intact as of this fact. A rebuild on Raft has replaced them
     * earlier, at {@link NodeRemoved}, and they may have been damaged again since.
     */
    public boolean endsDamage(Algorithm algorithm) {
      return phase == RepairPhase.COMPLETED
          && (repair == RepairKind.RECORDS || algorithm == Algorithm.PAXOS);
    }
  }

  /**
   * All backups in the data directory, the oldest first, also those of earlier runs.
   *
   * @param beforeRestore the names of those that a restore wrote
   * @param sharedIndices by name, the index after which a quorum recovery gave up a backup's log
   */
  @JsonTypeName("backups-listed")
  record BackupsListed(
      List<BackupInfo> backups, List<String> beforeRestore, Map<String, Long> sharedIndices)
      implements Level {
    public BackupsListed {
      backups = List.copyOf(backups);
      beforeRestore = List.copyOf(beforeRestore);
      sharedIndices = ImmutableMap.copyOf(sharedIndices);
    }
  }

  /** A backup was written and verified. */
  @JsonTypeName("backup-written")
  record BackupWritten(BackupInfo backup, long micros) implements Fact {}

  /**
   * A backup was verified, or could not be written.
   *
   * @param damage which file is damaged and how, in English; null when it is intact
   */
  @JsonTypeName("backup-checked")
  record BackupChecked(String name, @Nullable String damage) implements Fact {}

  /**
   * A backup has replaced the state.
   *
   * @param undoneWrites how many acknowledged writes that undid; null if it is not known
   */
  @JsonTypeName("backup-restored")
  record BackupRestored(
      BackupInfo backup,
      long index,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long undoneWrites)
      implements Fact {}

  /**
   * How many acknowledged writes a restore would undo. Each later write adds one to every count.
   *
   * @param acknowledged the total of {@link WritesCounted} at this moment
   * @param missingWrites by the name of the backup; it has no entry if its count is not known
   */
  @JsonTypeName("backups-counted")
  record BackupsCounted(long acknowledged, Map<String, Long> missingWrites) implements Level {
    public BackupsCounted {
      missingWrites = Collections.unmodifiableMap(new TreeMap<>(missingWrites));
    }
  }

  // Commands and faults

  /**
   * A command was submitted.
   *
   * @param by who submitted it, or null for the operator
   * @param name the person who submitted it, if several people can act as the operator
   */
  @JsonTypeName("command-requested")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CommandRequested(CommandId id, Command command, @Nullable Actor by, @Nullable String name)
      implements Fact {
    public CommandRequested {
      by = by == Actor.OPERATOR ? null : by;
    }

    public Actor actor() {
      return by == null ? Actor.OPERATOR : by;
    }
  }

  @JsonTypeName("command-completed")
  record CommandCompleted(CommandId id, Outcome outcome) implements Fact {}

  /**
   * A fault entered a phase.
   *
   * @param id "f1", "f2" …
   * @param remainingMs time until it reverts automatically, or null when it stays until reverted
   * @param explanation what verified the fault or why it failed; else empty
   */
  @JsonTypeName("fault-changed")
  record FaultChanged(
      String id,
      FaultKind fault,
      List<NodeId> targets,
      FaultPhase phase,
      @Nullable Long remainingMs,
      Phrase explanation)
      implements Fact {
    public FaultChanged {
      targets = List.copyOf(targets);
    }
  }

  /** Faults were locked: no new fault until they are unlocked. */
  @JsonTypeName("faults-blocked")
  record FaultsBlocked(String reason) implements Fact {}

  @JsonTypeName("faults-rearmed")
  record FaultsRearmed() implements Fact {}

  @JsonTypeName("switch-changed")
  record SwitchChanged(SwitchName name, boolean on) implements Fact {}

  // Degradation

  /**
   * A degrade switch changed: its position, what the policy wants, or whether it is on.
   *
   * @param position whether the policy or an operator controls it
   * @param computedOn whether the policy wants it on
   * @param on whether it is on
   * @param local whether only this gateway knows the position so far
   * @param by who set it, or null when it was never set
   * @param sinceMillis when it was set, in milliseconds since 1970
   * @param untilMillis when the policy decides again, in milliseconds since 1970; null for never
   */
  @JsonTypeName("degrade-switch-changed")
  record DegradeSwitchChanged(
      DegradeSwitch name,
      SwitchPosition position,
      boolean computedOn,
      boolean on,
      boolean local,
      @Nullable String by,
      @Nullable String reason,
      @Nullable Long sinceMillis,
      @Nullable Long untilMillis)
      implements Fact {}

  /**
   * The service level or its cause changed.
   *
   * @param cause the most important cause of the reduction; null when nothing is reduced
   * @param chosen the level an operator chose, or null while the policy decides
   * @param local whether only this gateway knows the choice so far
   * @param by who chose it, or null
   * @param untilMillis when the choice expires, in milliseconds since 1970; null for never
   */
  @JsonTypeName("service-level-changed")
  record ServiceLevelChanged(
      ServiceLevel level,
      @Nullable TreatmentCause cause,
      @Nullable ServiceLevel chosen,
      boolean local,
      @Nullable String by,
      @Nullable String reason,
      @Nullable Long untilMillis)
      implements Fact {}

  /**
   * Request handling changed for at least one class of requests.
   *
   * @param classes all classes
   * @param health the measurement at the time of the change
   * @param basis why the policy answers differently; null if it does not, and in older recordings
   */
  @JsonTypeName("treatments-changed")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record TreatmentsChanged(
      List<ClassTreatment> classes, Health health, @Nullable DecisionBasis basis) implements Fact {
    public TreatmentsChanged {
      classes = List.copyOf(classes);
    }
  }

  /**
   * The current measurement for policies.
   *
   * @param reasons for each switch that the policy wants on, inputs without which it would be off.
   *     There are none if no single input decides, and in older recordings
   */
  @JsonTypeName("health-measured")
  record HealthMeasured(
      Health health,
      @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable Map<DegradeSwitch, List<HealthInput>> reasons)
      implements Level {
    public HealthMeasured {
      reasons =
          reasons == null || reasons.isEmpty()
              ? null
              : Collections.unmodifiableMap(new TreeMap<>(reasons));
    }
  }

  /** The circuit breaker changed its state. */
  @JsonTypeName("breaker-changed")
  record BreakerChanged(BreakerView breaker) implements Fact {}

  /**
   * The gateway's own figures of the last {@code periodMs} milliseconds.
   *
   * @param classes the classes with requests in the period
   * @param inFlight requests that were sent to the cluster and have no answer yet
   * @param inFlightLimit the highest number of such requests (the bulkhead); 0 without limits
   * @param retries how many retries were sent in the period
   * @param retryBudget how many retries are left until new requests arrive
   * @param requests the news for the clients' account; null in older recordings
   * @param attempts null without impatient clients
   * @param capacity the requests per second to which an overload limits the cluster; null without
   *     one, and in older recordings
   */
  @JsonTypeName("gateway-figures")
  record GatewayFigures(
      long periodMs,
      List<ClassFigures> classes,
      List<PriorityFigures> priorities,
      BreakerView breaker,
      int inFlight,
      int inFlightLimit,
      long retries,
      int retryBudget,
      @Nullable List<DueRequests> requests,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AttemptFigures attempts,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer capacity)
      implements Level {
    public GatewayFigures {
      classes = List.copyOf(classes);
      priorities = List.copyOf(priorities);
      requests = requests == null ? null : List.copyOf(requests);
    }

    /** Whether the priority queue and the circuit breaker were in use. */
    public boolean hasLimits() {
      return inFlightLimit > 0;
    }
  }

  /**
   * Another policy was activated.
   *
   * @param by who activated it; null for the first one of a run
   * @param sinceMillis when, in milliseconds since 1970
   */
  @JsonTypeName("policy-activated")
  record PolicyActivated(PolicySource policy, @Nullable String by, long sinceMillis)
      implements Fact {}

  /**
   * The policy returned no valid table. Reported once for each fault until the policy works again.
   */
  @JsonTypeName("policy-faulted")
  record PolicyFaulted(PolicyFault fault, PolicyConsequence consequence) implements Fact {}

  /** The policy returns valid tables again. */
  @JsonTypeName("policy-recovered")
  record PolicyRecovered(String policy) implements Fact {}

  /** The tolerance level changed. */
  @JsonTypeName("tolerance-changed")
  record ToleranceChanged(ToleranceLevel level) implements Fact {}

  // Clients

  @JsonTypeName("workload-changed")
  record WorkloadChanged(WorkloadSettings settings) implements Fact {}

  /**
   * How client requests ended in the last {@code periodMs} milliseconds.
   *
   * @param acknowledgedReads reads that succeeded
   * @param refused refused by the gateway with a reason, certainly without effect
   * @param failed failed for another reason, certainly without effect
   * @param notKnown not answered in time; they may or may not have taken effect
   * @param inFlight operations without an answer at the end of the period
   * @param p50Micros latency percentiles of successful operations in microseconds, 0 when there
   *     were none
   */
  @JsonTypeName("client-operations")
  record ClientOperations(
      long periodMs,
      long acknowledgedReads,
      long acknowledgedWrites,
      long refused,
      long failed,
      long notKnown,
      int inFlight,
      long p50Micros,
      long p99Micros,
      long maxMicros)
      implements Level {}

  /**
   * How all client operations since the start of the run ended. Reported with the figures of each
   * period, and whenever a failover may start or end: before a command is carried out, when a
   * leader steps down, and before {@link FirstWriteAcknowledged}.
   */
  @JsonTypeName("client-tally")
  record ClientTally(long acknowledged, long refused, long failed, long notKnown)
      implements Level {}

  /**
   * The ledger of acknowledged writes so far, without reading the keys back.
   *
   * @param lost how many of them later writes have proved to be lost; null when that is not known,
   *     because a read missed a write or a backup replaced writes
   * @param lastIndex the highest log index of one that no recovery has lost; null if not known
   * @param rolledBack true if a backup replaced writes; null if not
   */
  @JsonTypeName("writes-counted")
  record WritesCounted(
      long acknowledged,
      @Nullable Long lost,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long lastIndex,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean rolledBack)
      implements Level {}

  /**
   * Operations that ended without an answer in the last period. Each may or may not have taken
   * effect. Those that started before and after a {@link FirstWriteAcknowledged} are reported in
   * separate facts.
   *
   * @param firstStartedMicros when the earliest of them was started, on the clock of the facts
   */
  @JsonTypeName("operations-not-known")
  record OperationsNotKnown(long count, long firstStartedMicros, long lastStartedMicros)
      implements Fact {}

  /**
   * Client operations on single keys since the last fact of this kind, for the linearizability
   * check. A key in these facts was absent when the run started. All its operations are included
   * until the key is no longer followed. Writes that are in progress at that moment end as not
   * known.
   *
   * @param number 1, 2, 3 …; after a gap the history of every key is incomplete
   * @param operations those that had an effect, may have had one, or returned a value
   * @param completeUntilMicros every operation on a followed key that was called before this moment
   *     is in this fact or an earlier one
   * @param notFollowed how many operations ended on keys that are not followed
   */
  @JsonTypeName("operation-history")
  record OperationHistory(
      long number, List<ClientOperation> operations, long completeUntilMicros, long notFollowed)
      implements Fact {
    public OperationHistory {
      operations = List.copyOf(operations);
    }
  }

  /**
   * Whether the operations of clients so far have a legal order (linearizability).
   *
   * @param linearizable null when it is not known
   * @param operations how many were judged
   * @param keys how many keys they belong to
   * @param notFollowed how many operations were left out, with all later ones of their keys
   * @param limit the limit that prevented a complete check, or null
   * @param conflict why there is no legal order, or null
   * @param untilMicros operations that were called before this moment were checked
   */
  @JsonTypeName("operations-judged")
  record OperationsJudged(
      @Nullable Boolean linearizable,
      long operations,
      long keys,
      long notFollowed,
      @Nullable JudgementLimit limit,
      @Nullable OperationConflict conflict,
      long untilMicros)
      implements Fact {}

  /** The first write that a new leader acknowledged in its term. */
  @JsonTypeName("first-write-acknowledged")
  record FirstWriteAcknowledged(NodeId leader, long term) implements Fact {}

  /**
   * Clients send requests, but none has been acknowledged since {@code sinceMicros} (on the clock
   * of {@link FactRecord#atMicros}).
   */
  @JsonTypeName("service-unavailable")
  record ServiceUnavailable(long sinceMicros) implements Fact {}

  /**
   * Requests are acknowledged again.
   *
   * @param unavailableMs how long no request was acknowledged; time without requests does not count
   */
  @JsonTypeName("service-available")
  record ServiceAvailable(long unavailableMs) implements Fact {}

  // Workers

  /** Lifeboat's workers start with these times, or use them from now on. */
  @JsonTypeName("lease-times-set")
  record LeaseTimesSet(LeaseTimes times) implements Fact {}

  /** The user's own program counts as active for a few seconds after each of its reports. */
  @JsonTypeName("worker-changed")
  record WorkerChanged(Worker worker) implements Fact {}

  /** The workers are gone, and the ledger is empty again. */
  @JsonTypeName("workers-removed")
  record WorkersRemoved() implements Fact {}

  /** The cluster has acknowledged that a worker took or renewed the lease. */
  @JsonTypeName("lease-written")
  record LeaseWritten(String worker, long token, long leaseMs) implements Fact {}

  /**
   * A worker has sent a piece of work to the ledger.
   *
   * @param stale whether a later holder of the lease had already written
   */
  @JsonTypeName("ledger-written")
  record LedgerWritten(String worker, long token, boolean stale, boolean accepted)
      implements Fact {}
}
