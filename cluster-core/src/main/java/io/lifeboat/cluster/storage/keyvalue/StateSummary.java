package io.lifeboat.cluster.storage.keyvalue;

import java.util.List;

/**
 * What a comparison needs of a replica's state at a mark. It is recomputed from the entries, and
 * has the same size however many they are.
 *
 * @param leaves see {@link LeafDigests}
 * @param cost the work of reading all entries, in bytes
 * @param corruptedEntries the first entries that were changed after they were applied. The digests
 *     include them as they are
 * @param digestError the difference between these digests and the replica's incremental one, modulo
 *     2^64. Unless it is 0, memory was changed without applying entries
 */
public record StateSummary(
    long index,
    List<Long> leaves,
    int keys,
    long cost,
    List<ChangedEntry> corruptedEntries,
    long digestError) {}
