package io.lifeboat.cluster.architecture.canary.detection;

import io.lifeboat.cluster.history.HistoryHeader;

/** A canary: it treats recordings by their version. */
public final class AsksForTheAge {
  public boolean isOld(HistoryHeader header) {
    return header.lifeboatHistory() == 1;
  }
}
