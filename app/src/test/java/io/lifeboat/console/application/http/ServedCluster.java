package io.lifeboat.console.application.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** A real cluster behind an HTTP port. */
final class ServedCluster implements AutoCloseable {
  final EmbeddedCluster cluster;
  final HttpGateway http = new HttpGateway();
  final ConsoleStore store;

  ServedCluster(ClusterConfig config) {
    cluster = new EmbeddedCluster(config);
    store = ConsoleStore.of(cluster);
    http.follow(cluster, store::latest, config.tolerance(), () -> false);
  }

  void start() {
    assertThat(http.open(0)).isEmpty();
    cluster.start().toCompletableFuture().join();
    await("a leader", () -> state().service().leaderReady());
  }

  ConsoleState state() {
    return store.latest();
  }

  String url() {
    return http.url().orElseThrow();
  }

  static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what).pollInSameThread().atMost(Duration.ofMinutes(2)).until(condition);
  }

  @Override
  public void close() {
    http.close();
    cluster.close();
    store.close();
  }
}
