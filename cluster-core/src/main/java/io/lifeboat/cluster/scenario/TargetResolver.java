package io.lifeboat.cluster.scenario;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TargetRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the nodes of targets at the time of a step. The seed and the order of the steps determine
 * the random choices. Which node leads depends on the cluster.
 */
public final class TargetResolver {
  private final ClusterPicture picture;
  private final Random random;
  private @Nullable NodeId eventNode;
  private @Nullable NodeId eventPeer;

  public TargetResolver(ClusterPicture picture, Random random) {
    this.picture = picture;
    this.random = random;
  }

  /** Sets the nodes of the event that a step has waited for; null when it has none. */
  void setEventNodes(@Nullable NodeId node, @Nullable NodeId peer) {
    eventNode = node;
    eventPeer = peer;
  }

  /** Whether the target can be resolved now. A leader may still be elected. */
  public boolean isReady(Target target) {
    boolean needsLeader =
        target.selectors().contains(Target.ByRole.LEADER)
            || target.selectors().contains(Target.ByRole.FOLLOWER);
    return !needsLeader || picture.leader() != null;
  }

  /** Whether all targets of a step can be resolved now. */
  public boolean isReady(StepAction action) {
    return action.targets().stream().allMatch(this::isReady);
  }

  /**
   * Whether the step can run without waiting for an earlier command, such as the stop of a node
   * that it starts.
   */
  public boolean isFree(StepAction action) {
    // A rebuild needs a leader, and the process that completes the majority may take seconds to
    // start.
    boolean lacksLeader =
        picture.leader() == null
            && action.sampleCommand().orElse(null) instanceof OperatorCommand.RebuildNode;
    return !lacksLeader && !picture.commands().isBlocking(action);
  }

  /** The chosen nodes, each once and none of those taken; empty when a selector finds none. */
  public List<NodeId> resolve(Target target, Set<NodeId> taken) {
    Set<NodeId> chosen = new LinkedHashSet<>();
    for (Target.Selector selector : target.selectors()) {
      Set<NodeId> gone = new LinkedHashSet<>(taken);
      gone.addAll(chosen);
      List<NodeId> found =
          switch (selector) {
            case Target.Named named -> gone.contains(named.node()) ? NOBODY : List.of(named.node());
            case Target.InSite site -> inSite(site, gone);
            case Target.ByRole role -> byRole(role, gone);
          };
      if (found.isEmpty()) {
        return NOBODY;
      }
      chosen.addAll(found);
    }
    return List.copyOf(chosen);
  }

  private static final List<NodeId> NOBODY = List.of();

  private List<NodeId> inSite(Target.InSite selector, Set<NodeId> gone) {
    SystemDescription system = picture.state().system();
    return system.findSite(selector.site()).stream()
        .flatMap(site ->
            without(selector.isOne() ? picture.survivors() : picture.members(), gone).stream()
                .filter(node -> system.isIn(node, site)))
        .limit(selector.isOne() ? 1 : NodeId.MAX_NUMBER)
        .toList();
  }

  private List<NodeId> byRole(Target.ByRole role, Set<NodeId> gone) {
    List<NodeId> reported = without(picture.with(NodeStatus.RUNNING), gone);
    List<NodeId> running = without(reported, picture.commands().dyingNodes());
    return switch (role) {
      case LEADER -> choose(TargetRole.LEADER, reported);
      case FOLLOWER ->
          choose(
              TargetRole.ONE,
              preferIdle(running.stream().filter(node -> !node.equals(picture.leader())).toList()));
      case CANDIDATE -> picture.candidates().stream().filter(running::contains).limit(1).toList();
      case RANDOM -> choose(TargetRole.ONE, preferIdle(running));
      case MINORITY -> choose(TargetRole.MINORITY, running);
      case MAJORITY -> choose(TargetRole.MAJORITY, running);
      case ALL -> choose(TargetRole.ALL, running);
      case KILLED -> without(picture.with(NodeStatus.KILLED), gone);
      case ONE_KILLED -> without(picture.with(NodeStatus.KILLED), gone).stream().limit(1).toList();
      case STOPPED -> without(picture.with(NodeStatus.STOPPED), gone);
      case ALL_STOPPED -> {
        List<NodeId> ended = new ArrayList<>(picture.with(NodeStatus.KILLED));
        ended.addAll(picture.with(NodeStatus.STOPPED));
        Collections.sort(ended);
        yield without(ended, gone);
      }
      case QUARANTINED -> without(picture.with(NodeStatus.QUARANTINED), gone);
      case FROZEN -> without(picture.with(NodeStatus.FROZEN), gone);
      case ISOLATED -> without(picture.isolated(), gone);
      case SURVIVOR -> without(picture.survivors(), gone).stream().limit(1).toList();
      case EVENT_NODE -> without(Stream.ofNullable(eventNode).toList(), gone);
      case EVENT_PEER -> without(Stream.ofNullable(eventPeer).toList(), gone);
      case REST -> without(picture.members(), gone);
    };
  }

  /** The nodes that no command is stopping or changing, if there are any. */
  private List<NodeId> preferIdle(List<NodeId> running) {
    List<NodeId> idle = without(running, picture.commands().busyNodes());
    return idle.isEmpty() ? running : idle;
  }

  private List<NodeId> choose(TargetRole role, List<NodeId> candidates) {
    return role.choose(
        new TargetRole.View(candidates, ImmutableSet.copyOf(picture.members()), picture.leader()),
        random);
  }

  private static List<NodeId> without(List<NodeId> nodes, Set<NodeId> gone) {
    return nodes.stream().filter(node -> !gone.contains(node)).toList();
  }
}
