package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Replaces a replica's state by that of another node. Promises and votes stay, because an acceptor
 * that forgets them could let a slot be decided twice. Runs on the node's thread.
 *
 * @param done completes when the new state is on disk
 */
record StateCopy(NodeId donor, CompletableFuture<Void> done) {
  /** No node has a decree for slot 0, so it answers with its whole state. */
  static final PaxosMessage REQUEST = new PaxosMessage.Fetch(-1);

  /**
   * Loads the state and applies the decrees after it. Returns false if those are no longer kept.
   */
  static boolean load(
      PaxosMessage.State state, PaxosDurableState durableState, SessionStore store) {
    List<Effects.Slot> later = new ArrayList<>();
    for (long slot = state.slot() + 1; slot <= durableState.decidedSlot(); slot++) {
      Decree decree = durableState.decree(slot);
      if (decree == null) {
        return false;
      }
      later.add(new Effects.Slot(slot, decree));
    }
    store.restore(state.content());
    later.forEach(store::apply);
    return true;
  }
}
