package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.cluster.impl.RaftClusterContext;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.network.ClusterNetwork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reports the replication progress of the other members, according to a leader. Confined to the
 * node's Raft thread.
 *
 * <p>It also closes readers that the engine leaks. After each election every member gets a new
 * reader of the log. The old one would stay open with its file, and would be moved at every
 * truncation.
 */
final class ReplicationMonitor {
  private final NodeId self;
  private final FactSink facts;
  private final Map<MemberId, RaftLogReader> readers = new HashMap<>();
  private Fact.@Nullable Replication last;

  ReplicationMonitor(NodeId self, FactSink facts) {
    this.self = self;
    this.facts = facts;
  }

  void sample(RaftClusterContext cluster, boolean leads, long term) {
    List<RaftMemberContext> members = cluster.getRemoteMemberStates();
    closeOrphanedReaders(members);
    if (!leads) {
      last = null;
      return;
    }
    List<ReplicationProgress> progress = new ArrayList<>(members.size());
    for (RaftMemberContext member : members) {
      RaftLogReader reader = member.getLogReader();
      if (reader != null) {
        progress.add(
            new ReplicationProgress(
                Objects.requireNonNull(ClusterNetwork.nodeId(member.getMember().memberId())),
                reader.getNextIndex(),
                member.getMatchIndex(),
                member.getFailureCount()));
      }
    }
    progress.sort(Comparator.comparing(ReplicationProgress::node));
    Fact.Replication now = new Fact.Replication(self, term, progress);
    if (!now.equals(last)) {
      last = now;
      facts.offer(self.value(), now);
    }
  }

  private void closeOrphanedReaders(List<RaftMemberContext> members) {
    List<MemberId> present = members.stream().map(member -> member.getMember().memberId()).toList();
    readers.forEach((member, reader) -> {
      if (!present.contains(member)) {
        reader.close();
      }
    });
    readers.keySet().retainAll(present);
    for (RaftMemberContext member : members) {
      RaftLogReader now = member.getLogReader();
      if (now != null) {
        RaftLogReader before = readers.put(member.getMember().memberId(), now);
        if (before != null && !before.equals(now)) {
          before.close();
        }
      }
    }
  }
}
