package io.lifeboat.cluster.keyvalue;

/** A key with its value. */
public record KeyValueEntry(String key, Versioned entry) {}
