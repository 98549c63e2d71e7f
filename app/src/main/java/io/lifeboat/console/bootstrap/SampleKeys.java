package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a few keys that a newcomer can read into the user's own, new cluster. */
final class SampleKeys {
  private static final Logger log = LoggerFactory.getLogger(SampleKeys.class);

  /** The table of replicas lists the latest write first. */
  private static final List<ClientRequest.Put> WRITES =
      List.of(put("currency", "EUR"), put("stock", "25"), put("price", "100"));

  private SampleKeys() {}

  /**
   * Whether a cluster gets the keys. Kept data and another program's store belong to the user, and
   * a cluster without a load must stay empty so that a backup can be restored into it.
   */
  static boolean suit(ClusterConfig config) {
    return config.dataDirectory() == null
        && config.system().keys().isEmpty()
        && config.workload().enabled()
        && !config.engine().isExternal();
  }

  /** Writes the keys once, when this unstarted cluster has its first leader. */
  static void writeOnStart(Cluster cluster) {
    if (suit(cluster.config()) && cluster instanceof ClientPort port) {
      CompletableFuture<Void> ready = new CompletableFuture<>();
      // The subscription ends with the cluster.
      var _ =
          cluster.subscribe(record -> {
            if (record.fact() instanceof Fact.LeaderReady) {
              ready.complete(null);
            }
          });
      var _ =
          ready
              .thenComposeAsync(_ -> cluster.start())
              .thenRun(() -> WRITES.forEach(write -> send(port, write)));
    }
  }

  private static void send(ClientPort port, ClientRequest.Put write) {
    var _ =
        port.send(write)
            .thenAccept(answer -> {
              if (!(answer instanceof ClientAnswer.Served)) {
                log.info("The sample key {} may be missing: {}", write.key(), answer);
              }
            });
  }

  private static ClientRequest.Put put(String key, String value) {
    return new ClientRequest.Put(key, value, RequestPriority.CRITICAL);
  }
}
