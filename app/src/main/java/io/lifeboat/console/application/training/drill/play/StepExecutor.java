package io.lifeboat.console.application.training.drill.play;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.ClusterPicture;
import io.lifeboat.cluster.scenario.FaultCauses;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepOrder;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.cluster.scenario.TargetResolver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Converts steps into commands at their time. Random choices follow from the seed and the order of
 * the steps. Which node leads depends on the cluster. Runs on the drill's thread.
 */
public final class StepExecutor {
  /** The selectors that choose a node by its state rather than by its role. */
  private static final Set<Target.Selector> STATES =
      ImmutableSet.of(
          Target.ByRole.KILLED,
          Target.ByRole.STOPPED,
          Target.ByRole.ALL_STOPPED,
          Target.ByRole.QUARANTINED,
          Target.ByRole.FROZEN,
          Target.ByRole.ISOLATED);

  private final ClusterPicture picture = new ClusterPicture();
  private final TargetResolver targets;
  private final FaultCauses faults = new FaultCauses();

  public StepExecutor(long seed) {
    // Similar seeds would lead to similar choices.
    targets = new TargetResolver(picture, new Random(new SplittableRandom(seed).nextLong()));
  }

  /**
   * The commands of a step.
   *
   * @param at the nodes concerned, for a diagnosis
   */
  public record ResolvedStep(List<NodeId> at, List<Command> commands) {
    static final ResolvedStep NOTHING = new ResolvedStep(List.of(), List.of());

    public ResolvedStep {
      at = List.copyOf(at);
      commands = List.copyOf(commands);
    }
  }

  /** The nodes that roles resolved to earlier in the same malfunction. */
  public static final class ResolvedRoles {
    private final Map<Target, List<NodeId>> resolvedTargets = new LinkedHashMap<>();
    private final Set<NodeId> taken;

    /**
     * Creates an empty memory.
     *
     * @param taken nodes to avoid while there are others
     */
    public ResolvedRoles(Collection<NodeId> taken) {
      this.taken = ImmutableSet.copyOf(taken);
    }
  }

  public void accept(FactRecord record) {
    picture.accept(record);
    faults.accept(record);
  }

  /** The active faults that these commands injected. */
  List<String> faultsOf(Set<CommandId> commands) {
    return faults.faultsOf(commands);
  }

  /**
   * Whether the step is possible now. A leader may still be elected, and an earlier command may
   * still be in progress on its node.
   */
  public boolean isReady(StepAction action) {
    return targets.isReady(action) && targets.isFree(action);
  }

  /** The commands of a step; empty when no node is found. */
  public ResolvedStep commandsFor(StepAction action, ResolvedRoles roles) {
    StepOrder order = StepOrder.of(action, (target, gone) -> resolve(target, gone, roles));
    return order.nobody() == null
        ? new ResolvedStep(affectedNodes(action, order), order.commands())
        : ResolvedStep.NOTHING;
  }

  private static List<NodeId> affectedNodes(StepAction action, StepOrder order) {
    return switch (action) {
      case StepAction.Partition _ -> smallerSide(order);
      case StepAction.OnLinks on ->
          withoutClient(hasExplicitTarget(on) ? bothSides(order) : order.from());
      case StepAction.OnPair _ -> withoutClient(bothSides(order));
      case StepAction.OnNodes _,
          StepAction.Restart _,
          StepAction.Revert _,
          StepAction.AwaitRecovery _,
          StepAction.Fixed _ ->
          order.from();
    };
  }

  /** The smaller side counts as the one that is cut off. */
  private static List<NodeId> smallerSide(StepOrder order) {
    List<NodeId> one = withoutClient(order.from());
    List<NodeId> other = withoutClient(order.to());
    return other.size() < one.size() ? other : one;
  }

  private static boolean hasExplicitTarget(StepAction.OnLinks on) {
    Target to = on.to();
    return to != null && !to.isTheRest() && !to.selectors().contains(Target.ByRole.ALL);
  }

  private static Set<NodeId> bothSides(StepOrder order) {
    Set<NodeId> both = new LinkedHashSet<>(order.from());
    both.addAll(order.to());
    return both;
  }

  private static List<NodeId> withoutClient(Collection<NodeId> nodes) {
    return nodes.stream().filter(node -> !node.isClient()).sorted().toList();
  }

  /** Prefers the node that last had this role, then an unaffected node, then any node. */
  private List<NodeId> resolve(Target target, Set<NodeId> gone, ResolvedRoles roles) {
    List<NodeId> before = roles.resolvedTargets.get(target);
    if (before != null) {
      return before;
    }
    Set<NodeId> passed = new HashSet<>(gone);
    if (selectsRandomly(target)) {
      passed.addAll(roles.taken);
    }
    List<NodeId> found = targets.resolve(target, passed);
    if (found.isEmpty()) {
      found = targets.resolve(target, gone);
    }
    if (selectsByState(target)) {
      return nodesDownedBy(found, roles);
    }
    if (!found.isEmpty()) {
      roles.resolvedTargets.put(target, found);
    }
    return new ArrayList<>(found);
  }

  /** The nodes that this malfunction, rather than another one, killed, stopped or froze. */
  private static List<NodeId> nodesDownedBy(List<NodeId> found, ResolvedRoles roles) {
    Set<NodeId> own = new HashSet<>();
    roles.resolvedTargets.values().forEach(own::addAll);
    return own.isEmpty() ? found : found.stream().filter(own::contains).toList();
  }

  /** Whether the target is every node in some state, which may rightly be none. */
  public static boolean selectsByState(Target target) {
    return target.selectors().stream().allMatch(STATES::contains);
  }

  private static boolean selectsRandomly(Target target) {
    return target.selectors().stream()
        .allMatch(each -> each == Target.ByRole.FOLLOWER || each == Target.ByRole.RANDOM);
  }
}
