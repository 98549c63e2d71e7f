package io.lifeboat.cluster.node;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What open commands have changed so far. A command of several steps passes on the failure of one
 * of them, which promises no effect. This class turns it into a report of what was changed.
 * Thread-safe.
 */
public final class CommandEffects {
  /** For each command: the kinds of its changes in their order, with the nodes concerned. */
  private final Map<CommandId, Map<Explanation, Set<NodeId>>> open = new HashMap<>();

  /** Starts to collect the changes of a command. Those of other causes are ignored. */
  public synchronized void begin(CommandId id) {
    open.put(id, new LinkedHashMap<>());
  }

  /**
   * Notes a change.
   *
   * @param nodes none if the explanation has no argument
   */
  public synchronized void recordChange(
      @Nullable CommandId cause, Explanation change, NodeId... nodes) {
    Map<Explanation, Set<NodeId>> changes = open.get(cause);
    if (changes != null) {
      changes.computeIfAbsent(change, first -> new LinkedHashSet<>()).addAll(List.of(nodes));
    }
  }

  /** Notes the changes that a fact shows. */
  void onFact(Fact fact, @Nullable CommandId cause) {
    if (fact instanceof Fact.NodeStopped stopped) {
      recordChange(cause, Explanation.DID_STOP, stopped.node());
    } else if (fact instanceof Fact.NodeRemoved removed) {
      recordChange(cause, Explanation.DID_REMOVE, removed.node());
    }
  }

  /** A node runs again. If the same command has stopped it, that makes a restart. */
  public synchronized void onNodeStarted(@Nullable CommandId cause, NodeId node) {
    Map<Explanation, Set<NodeId>> changes = open.get(cause);
    Set<NodeId> stopped = changes == null ? null : changes.get(Explanation.DID_STOP);
    if (changes != null && stopped != null && stopped.remove(node)) {
      if (stopped.isEmpty()) {
        changes.remove(Explanation.DID_STOP);
      }
      recordChange(cause, Explanation.DID_RESTART, node);
    }
  }

  /** Ends the collection, and returns the outcome that is true of the whole command. */
  public synchronized Outcome end(CommandId id, Outcome outcome) {
    Map<Explanation, Set<NodeId>> changes = open.remove(id);
    if (changes == null || !(outcome instanceof Outcome.Fail)) {
      return outcome;
    }
    return changes.entrySet().stream()
        .map(each ->
            each.getValue().isEmpty() ? each.getKey().of() : each.getKey().of(each.getValue()))
        .reduce((first, then) -> Explanation.DID_BOTH.of(first, then))
        .<Outcome>map(
            done -> new Outcome.Info(Explanation.PARTLY_DONE.of(done, outcome.explanation())))
        .orElse(outcome);
  }
}
