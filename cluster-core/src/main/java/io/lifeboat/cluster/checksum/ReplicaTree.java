package io.lifeboat.cluster.checksum;

import io.lifeboat.cluster.keyvalue.HashedState;
import io.lifeboat.cluster.keyvalue.MarkedState;

/**
 * The state of one replica at a mark in the log, recomputed from its memory.
 *
 * @param digestError the difference between this digest and the replica's incremental digest; 0
 *     when they agree. A difference means that memory was changed without applying entries
 */
public record ReplicaTree(long index, HashedState state, MerkleTree tree, long digestError) {

  public static ReplicaTree of(MarkedState marked) {
    HashedState state = marked.toHashedState();
    return new ReplicaTree(
        marked.index(), state, MerkleTree.of(state.leaves()), marked.digestError(state));
  }

  public String root() {
    return tree.root();
  }
}
