package io.lifeboat.cluster.quorum;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which copies of the data are suspect, and why.
 *
 * @param files the results of scans
 * @param states the results of comparisons
 * @param injected unrepaired damage from visible faults, detected or not
 * @param faults the visible faults that will leave damage, by their ids
 * @param distrusted copies that the conductor suspects from its own knowledge
 * @param isStateOnDisk whether a node starts with the state that it had, instead of replaying a log
 */
public record KnownDamage(
    NodeMap<FileVerdict> files,
    NodeMap<StateVerdict> states,
    List<InjectedDamage> injected,
    Map<String, OpenFault> faults,
    NodeSet distrusted,
    boolean isStateOnDisk) {
  public static final KnownDamage NONE = none(false);

  public static KnownDamage none(boolean isStateOnDisk) {
    return new KnownDamage(
        NodeMap.empty(), NodeMap.empty(), List.of(), Map.of(), NodeSet.NONE, isStateOnDisk);
  }

  /** A fault that has not ended yet. */
  public record OpenFault(List<NodeId> targets, boolean hasActed) {}

  public KnownDamage {
    injected = List.copyOf(injected);
    faults = ImmutableMap.copyOf(faults);
  }

  public FileVerdict filesOf(NodeId node) {
    return files.getOrDefault(node, FileVerdict.NONE);
  }

  public StateVerdict stateOf(NodeId node) {
    return states.getOrDefault(node, StateVerdict.NONE);
  }

  /** Whether the cluster itself has found damage in this node. */
  public boolean isDetected(NodeId node) {
    return filesOf(node).isDamaged() || stateOf(node).integrity() == Integrity.DAMAGED;
  }

  /** Whether damage was detected, or a visible fault has left some. */
  public boolean isDamaged(NodeId node) {
    return isDetected(node)
        || filesOf(node).isDiskEmpty()
        || (!injected.isEmpty() && injected.stream().anyMatch(left -> left.node().equals(node)));
  }

  /** The copies that cannot be relied on, although they may be intact so far. */
  public NodeSet endangered() {
    NodeSet nodes = distrusted;
    for (OpenFault fault : faults.values()) {
      nodes = nodes.or(NodeSet.copyOf(fault.targets));
    }
    return nodes;
  }

  public KnownDamage withFiles(NodeId node, UnaryOperator<FileVerdict> change) {
    return new KnownDamage(
        files.with(node, change.apply(filesOf(node))),
        states,
        injected,
        faults,
        distrusted,
        isStateOnDisk);
  }

  public KnownDamage withState(NodeId node, UnaryOperator<StateVerdict> change) {
    return new KnownDamage(
        files,
        states.with(node, change.apply(stateOf(node))),
        injected,
        faults,
        distrusted,
        isStateOnDisk);
  }

  public KnownDamage withoutStateOf(NodeId node) {
    return new KnownDamage(
        files, states.without(node), injected, faults, distrusted, isStateOnDisk);
  }

  public KnownDamage withInjected(InjectedDamage more) {
    return new KnownDamage(
        files,
        states,
        Stream.concat(injected.stream(), Stream.of(more)).toList(),
        faults,
        distrusted,
        isStateOnDisk);
  }

  public KnownDamage withoutInjected(NodeId node, Predicate<InjectedDamage> isGone) {
    List<InjectedDamage> left =
        injected.stream().filter(each -> !each.node().equals(node) || !isGone.test(each)).toList();
    return new KnownDamage(files, states, left, faults, distrusted, isStateOnDisk);
  }

  /** Sets an open fault; null ends it. */
  public KnownDamage withFault(String id, @Nullable OpenFault fault) {
    Map<String, OpenFault> next = new HashMap<>(faults);
    next.compute(id, (_, _) -> fault);
    return new KnownDamage(files, states, injected, next, distrusted, isStateOnDisk);
  }

  public KnownDamage withDistrusted(NodeSet more) {
    return new KnownDamage(files, states, injected, faults, distrusted.or(more), isStateOnDisk);
  }
}
