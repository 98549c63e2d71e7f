package io.lifeboat.cluster.model;

import org.jspecify.annotations.Nullable;

/**
 * A problem in a node's files or memory.
 *
 * @param file the name of the file without its folder; for a value in memory its key
 * @param index the log index, where there is one and it is known
 * @param offset in the file, in bytes
 * @param length in bytes
 * @param stored the stored value: for a record its CRC32 in hexadecimal, for a value in memory its
 *     CRC32C
 * @param computed the correct value, where it can be computed
 * @param hidden how many intact records follow that the engine would never read again
 */
public record Finding(
    FilePart part,
    FindingKind kind,
    String file,
    @Nullable Long index,
    long offset,
    long length,
    @Nullable String stored,
    @Nullable String computed,
    long hidden) {}
