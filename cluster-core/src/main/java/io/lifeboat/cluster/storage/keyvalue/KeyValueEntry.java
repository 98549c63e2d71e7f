package io.lifeboat.cluster.storage.keyvalue;

/** A key with its value. */
public record KeyValueEntry(String key, Versioned entry) {
  /** Keys with this prefix hold the operator's settings. */
  public static final String SETTINGS_PREFIX = "lifeboat/";
}
