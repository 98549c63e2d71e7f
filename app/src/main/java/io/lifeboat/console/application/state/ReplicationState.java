package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ReplicationProgress;
import java.util.List;
import java.util.Optional;

/** A leader's information about the other members (Raft Figure 2: nextIndex and matchIndex). */
public record ReplicationState(NodeId leader, long term, List<ReplicationProgress> members) {
  public ReplicationState {
    members = List.copyOf(members);
  }

  public Optional<ReplicationProgress> of(NodeId member) {
    return members.stream().filter(progress -> progress.node().equals(member)).findFirst();
  }
}
