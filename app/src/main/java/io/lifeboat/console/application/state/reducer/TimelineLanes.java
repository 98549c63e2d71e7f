package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.ElectionWinner;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.timeline.IsolationSpan;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.state.timeline.NodeMoment;
import io.lifeboat.console.application.state.timeline.RoleBand;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the lanes of the timeline show at one moment. */
final class TimelineLanes {
  private TimelineLanes() {}

  /** The leader for the timeline; null before the first one. */
  static @Nullable LeadershipSpan leadership(
      ServiceState service, @Nullable ElectionWinner elected) {
    return elected == null
        ? null
        : new LeadershipSpan(service.leader(), service.term(), service.leaderReady());
  }

  /** The nodes for the timeline. */
  static List<NodeMoment> moments(List<ObservedNode> nodes, DetectionState detection) {
    List<NodeMoment> moments = new ArrayList<>(nodes.size());
    for (ObservedNode node : nodes) {
      moments.add(moment(node, detection.isDamaged(node.node())));
    }
    return moments;
  }

  private static NodeMoment moment(ObservedNode node, boolean damaged) {
    boolean takesPart =
        switch (node.status()) {
          case STARTING, RUNNING, FROZEN -> node.role() != Role.INACTIVE;
          case NEW, STOPPED, KILLED, QUARANTINED, REMOVED -> false;
        };
    IsolationSpan cut =
        node.cutOff()
            ? IsolationSpan.FULLY
            : node.contact().partlyCut() ? IsolationSpan.PARTLY : null;
    return new NodeMoment(
        node.node(),
        node.status(),
        takesPart ? new RoleBand(node.role(), node.term(), node.ready(), node.staleLeader()) : null,
        cut,
        damaged);
  }
}
