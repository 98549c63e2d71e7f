package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Kills the next new member at the worst moment: it already counts for the quorum, and no further
 * change has started. Runs on the conductor's thread.
 */
public final class NewMemberFault {

  private final ProcessFaults processes;
  private @Nullable Request waiting;

  private record Request(CommandId id, long durationMs) {}

  public NewMemberFault(ProcessFaults processes) {
    this.processes = processes;
  }

  public CompletableFuture<Outcome> prepare(CommandId id, long durationMs) {
    waiting = new Request(id, durationMs);
    return Outcomes.ok();
  }

  public void cancel() {
    waiting = null;
  }

  public void onVoterAdded(NodeHandle handle) {
    Request request = waiting;
    waiting = null;
    if (request != null) {
      var _ = processes.kill(request.id, handle, request.durationMs);
    }
  }
}
