package io.lifeboat.cluster.history;

/** How a history ends. */
public enum HistoryEnd {
  /** Closed properly. */
  CLOSED,
  /** The file was not closed, because the writer crashed or is still writing. */
  OPEN,
  /** The file was not closed, and the incomplete last line was left out. */
  TORN,
  /** The file is damaged and was read only up to the damage. */
  DAMAGED
}
