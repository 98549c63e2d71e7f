package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.HeartbeatMonitor;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.model.Role;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports what one etcd process does as facts. Roles and terms come from its log, which has each of
 * them in order, and positions from its status. If the log's sentences are not recognised, the
 * status still shows who leads. Thread-safe.
 */
final class MemberMonitor {
  private final NodeId self;
  private final FactSink facts;
  private final LeaderListener leaderListener;
  private final MemberList list;
  private final HeartbeatMonitor heartbeats;

  /** The last index that each follower has acknowledged to this leader. */
  private final Map<NodeId, Long> matched = new TreeMap<>();

  /** The last fact of each kind of level. */
  private final Map<Class<?>, Fact> reported = new HashMap<>();

  private boolean isLive;
  private boolean isFrozen;
  private boolean isLogUnderstood;
  private Role role = Role.INACTIVE;
  private Role roleBeforeStart = Role.FOLLOWER;
  private long term;
  private long changes;
  private boolean isReady;

  /** etcd does not report the end of its log. This is the highest index that it has shown. */
  private long lastIndex;

  private long receivedEntries;
  private long sentNanos = System.nanoTime();
  private @Nullable MemberStatus status;
  private @Nullable NodeId leader;
  private Fact.@Nullable LeaderHeard heard;

  MemberMonitor(
      NodeId self,
      FactSink facts,
      LeaderListener leaderListener,
      MemberList list,
      int heartbeatMs) {
    this.self = self;
    this.facts = facts;
    this.leaderListener = leaderListener;
    this.list = list;
    this.heartbeats = new HeartbeatMonitor(self, heartbeatMs, facts::nowMicros);
  }

  /** Starts to report, with what has happened so far. */
  synchronized void start(@Nullable CommandId cause) {
    isLive = true;
    facts.offer(self.value(), cause, new Fact.NodeStarted(self, term, lastIndex));
    change(roleBeforeStart, term);
  }

  synchronized void end() {
    isLive = false;
  }

  /** Messages that arrive meanwhile wait in its sockets, so they do not count as heard. */
  synchronized void setFrozen(boolean frozen) {
    isFrozen = frozen;
  }

  synchronized void offer(Fact fact) {
    if (isLive) {
      facts.offer(self.value(), fact);
    }
  }

  synchronized void offerIfNew(@Nullable Fact level) {
    if (level != null && !level.equals(reported.put(level.getClass(), level))) {
      offer(level);
    }
  }

  /** Includes repetitions, of which a leader sends several before it has the first response. */
  synchronized long receivedEntries() {
    return receivedEntries;
  }

  // The log

  synchronized void onLogOpened(long index) {
    lastIndex = index;
  }

  void onMaintenance(Maintenance work) {
    offer(new Fact.MaintenanceObserved(self, work));
  }

  synchronized void onLoggedRole(Role logged, long inTerm) {
    isLogUnderstood = true;
    changes++;
    if (isLive) {
      change(logged, inTerm);
    } else {
      roleBeforeStart = logged;
      term = inTerm;
    }
  }

  private void change(Role asked, long inTerm) {
    Role next = asked == Role.FOLLOWER && list.isLearner(self) ? Role.PROMOTABLE : asked;
    if (next == role && inTerm == term) {
      return;
    }
    if (role == Role.LEADER) {
      offer(new Fact.SteppedDown(self, term));
      leaderListener.onLeadershipLost(self, term);
    }
    if (inTerm > term) {
      term = inTerm;
      lastIndex = status == null ? 0 : status.commitIndex(); // later entries may be replaced
      offer(new Fact.TermAdvanced(self, term));
    }
    if (next != role) {
      offer(new Fact.RoleChanged(self, next, term));
    }
    role = next;
    isReady = false;
    matched.clear();
    leader = next == Role.LEADER ? self : null;
    if (next == Role.LEADER) {
      heartbeats.onElected();
      list.onElected(term);
      offer(new Fact.LeaderElected(self, term));
      leaderListener.onElected(self, term);
    }
  }

  // The status

  /** A number that changes with each logged role. Read it before asking for the status. */
  synchronized long changeCount() {
    return changes;
  }

  /**
   * Takes a status, unless the log is ahead of it or behind it.
   *
   * @return whether the member leads and has applied an entry of its term
   */
  synchronized boolean onStatus(MemberStatus now, long changesBefore) {
    if (!isLive || changesBefore != changes) {
      return false;
    }
    if (!isLogUnderstood) {
      // A new leader reports the term of its predecessor until it has applied an entry.
      boolean leads =
          now.leads()
              && (role == Role.LEADER
                  || (status != null
                      && status.leads()
                      && now.appliedTerm() > list.highestLeaderTerm()));
      change(leads ? Role.LEADER : Role.FOLLOWER, Math.max(term, now.appliedTerm()));
    } else if (now.leads() != (role == Role.LEADER) || now.appliedTerm() > term) {
      return false;
    } else if (role == Role.FOLLOWER || role == Role.PROMOTABLE) {
      change(Role.FOLLOWER, term); // it may have been promoted
    }
    status = now;
    leader = role == Role.LEADER ? self : list.nodeWithId(now.leader()).orElse(null);
    return role == Role.LEADER && now.appliedTerm() == term;
  }

  /** Whether {@link #markReady} is still due for this leader. */
  synchronized boolean awaitsReadiness() {
    return !isReady
        && (role == Role.LEADER || (!isLogUnderstood && status != null && status.leads()));
  }

  /** Call this after a status that has shown it, once the leader's list of members is known. */
  synchronized void markReady(MemberStatus shown) {
    if (isLive && !isReady && role == Role.LEADER && shown.appliedTerm() == term) {
      isReady = true;
      offer(new Fact.LeaderReady(self, term, shown.commitIndex()));
      leaderListener.onReady(self, term);
    }
  }

  synchronized Optional<MemberStatus> lastStatus() {
    return Optional.ofNullable(status);
  }

  // Messages

  synchronized void onSent(RaftMessage message) {
    sentNanos = System.nanoTime();
    boolean showsLog =
        message.type() == RaftMessage.APPEND
            || (message.type() == RaftMessage.APPEND_RESPONSE && !message.rejects());
    if (showsLog && message.term() == term) {
      lastIndex = Math.max(lastIndex, message.lastIndex());
    }
  }

  synchronized boolean isHeardSince(long nanos) {
    return sentNanos - nanos > 0;
  }

  synchronized void onReceived(NodeId from, RaftMessage message) {
    receivedEntries += message.type() == RaftMessage.APPEND ? message.entries() : 0;
    if (isFrozen || message.term() < term) {
      return;
    }
    switch (message.type()) {
      case RaftMessage.APPEND, RaftMessage.HEARTBEAT -> {
        heartbeats.onLeaderMessage(from);
        heard = new Fact.LeaderHeard(self, from, message.term(), facts.nowMicros());
      }
      case RaftMessage.HEARTBEAT_RESPONSE -> heartbeats.onFollowerResponse(from);
      case RaftMessage.APPEND_RESPONSE -> {
        if (!message.rejects()) {
          matched.merge(from, message.index(), Math::max);
        }
      }
      default -> {
        // The other messages say nothing about this member.
      }
    }
  }

  // Levels

  synchronized NodeReport report() {
    long commit = status == null ? 0 : status.commitIndex();
    return new NodeReport(
        self,
        isLive ? NodeStatus.RUNNING : NodeStatus.STARTING,
        role,
        term,
        leader,
        commit,
        status == null ? 0 : status.appliedIndex(),
        Math.max(commit, lastIndex));
  }

  synchronized void reportLevels() {
    NodeReport now = report();
    offerIfNew(
        new Fact.NodeLevels(
            self, term, leader, now.commitIndex(), now.appliedIndex(), now.lastLogIndex()));
    if (role == Role.LEADER) {
      matched.keySet().retainAll(list.nodes());
      offerIfNew(
          new Fact.Replication(
              self,
              term,
              matched.entrySet().stream()
                  .map(each ->
                      new ReplicationProgress(
                          each.getKey(), each.getValue() + 1, each.getValue(), 0))
                  .toList()));
    }
  }

  synchronized void reportContact() {
    offerIfNew(heard);
  }

  /** Reports the cluster's configuration, if it is the one that this member has listed. */
  synchronized void reportConfiguration(List<MemberList.Entry> own) {
    offerIfNew(list.configurationOf(self, own).orElse(null));
  }

  List<LinkSuspicion> suspicions(Collection<NodeId> members) {
    return heartbeats.suspicions(members, report().role() == Role.LEADER);
  }
}
