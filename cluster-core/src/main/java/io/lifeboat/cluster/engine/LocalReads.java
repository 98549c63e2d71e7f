package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.keyvalue.ChangedInMemoryException;
import io.lifeboat.cluster.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.keyvalue.Versioned;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests that one node answers from its own, possibly stale replica. */
public final class LocalReads {
  public static final String READ = "lifeboat-local-read";
  public static final String SCAN = "lifeboat-local-scan";
  private static final Logger LOG = LoggerFactory.getLogger(LocalReads.class);

  private LocalReads() {}

  /** The handler for each of these requests, by type. Call the handlers on the node's thread. */
  public static Map<String, Function<byte[], byte[]>> of(ReplicaProbe probe) {
    return Map.of(
        READ, key -> answer(key, probe::get),
        SCAN, key -> answer(key, probe::scan));
  }

  private static byte[] answer(byte[] key, Replica replica) {
    try {
      return KeyValueCodec.result(replica.holds(KeyValueCodec.decodeKey(key)));
    } catch (ChangedInMemoryException e) {
      LOG.debug("This replica does not answer", e);
      return KeyValueCodec.refused();
    }
  }

  @FunctionalInterface
  private interface Replica {
    @Nullable Versioned holds(String key);
  }
}
