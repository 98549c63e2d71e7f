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
  public static Map<String, Function<byte[], byte[]>> handlers(ReplicaProbe probe) {
    return Map.of(
        READ, key -> handleRead(key, probe::get),
        SCAN, key -> handleRead(key, probe::scan));
  }

  private static byte[] handleRead(byte[] key, Replica replica) {
    try {
      return KeyValueCodec.encodeResult(replica.get(KeyValueCodec.decodeKey(key)));
    } catch (ChangedInMemoryException e) {
      LOG.debug("This replica does not answer", e);
      return KeyValueCodec.encodeRefusal();
    }
  }

  @FunctionalInterface
  private interface Replica {
    @Nullable Versioned get(String key);
  }
}
