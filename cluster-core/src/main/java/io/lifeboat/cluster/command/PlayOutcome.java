package io.lifeboat.cluster.command;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one play of a drill cost.
 *
 * @param seconds one for each second on the drill's clock
 * @param writesUndone the acknowledged writes that were undone; null if that is not known
 * @param wrongValues the keys that had a wrong value at some time
 * @param withheld the requests that clients did not send, because the load was lowered or stopped
 * @param withoutReserveMs how long the cluster could not lose another node
 * @param staleWrites those that the workers' ledger accepted
 * @param withoutWorkerMs how long there were workers, but no active one
 * @param missedTasks the ids of the tasks that failed
 * @param struck the nodes of the malfunctions, which depend on who led
 * @param actions the operator's diagnoses, and the commands that changed something
 */
public record PlayOutcome(
    List<Second> seconds,
    @Nullable Long writesUndone,
    int wrongValues,
    long withheld,
    long withoutReserveMs,
    long staleWrites,
    long withoutWorkerMs,
    List<Irreversible> irreversible,
    List<String> missedTasks,
    List<NodeId> struck,
    List<Action> actions) {
  public PlayOutcome {
    seconds = List.copyOf(seconds);
    irreversible = List.copyOf(irreversible);
    missedTasks = List.copyOf(missedTasks);
    struck = List.copyOf(struck);
    actions = List.copyOf(actions);
  }

  /**
   * The requests that were due in one second.
   *
   * @param late those of the answers that came late
   * @param notServed by the kind of request, such as "checkout"
   */
  public record Second(RequestCounts counts, long late, Map<String, Long> notServed) {
    public Second {
      notServed = ImmutableMap.copyOf(notServed);
    }
  }

  /** A command, with its time on the drill's clock. */
  public record Action(long atMs, Command command) {}

  /** A step that cannot be taken back. */
  public enum Irreversible {
    RESTORE,
    FORCED_QUORUM,
    /** The data of an intact member was discarded. */
    WIPE,
    /** An intact member was removed. */
    REMOVAL
  }
}
