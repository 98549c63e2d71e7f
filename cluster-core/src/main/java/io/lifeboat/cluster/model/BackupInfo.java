package io.lifeboat.cluster.model;

/**
 * A backup of the state.
 *
 * @param name the name of its folder
 * @param index the log index of the saved state
 * @param keys the number of keys, including those that hold settings
 * @param bytes the size of all files
 * @param createdAt ISO-8601, UTC
 */
public record BackupInfo(String name, long index, int keys, long bytes, String createdAt) {}
