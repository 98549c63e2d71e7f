package io.lifeboat.cluster.engine.paxos;

import java.util.ArrayList;
import java.util.List;

/**
 * Replaces a replica's state by that of another node. Promises and votes stay, because an acceptor
 * that forgets them could let a slot be decided twice. Runs on the node's thread.
 */
final class StateCopy {
  private StateCopy() {}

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
