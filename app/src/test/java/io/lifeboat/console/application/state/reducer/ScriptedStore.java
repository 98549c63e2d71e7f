package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.Cluster;

/** A store whose time moves only with facts, so that a slow machine raises or clears no alarm. */
public final class ScriptedStore {
  private ScriptedStore() {}

  public static ConsoleStore of(Cluster cluster) {
    return ConsoleStore.of(cluster, new FactClock(() -> 0), state -> {});
  }
}
