package io.lifeboat.cluster.engine;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.ChangedInMemoryException;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests that one node answers from its own, possibly stale replica. */
public final class LocalReads {
  public static final String READ = "lifeboat-local-read";
  public static final String SCAN = "lifeboat-local-scan";
  private static final Logger LOG = LoggerFactory.getLogger(LocalReads.class);

  /** Only a leader can tell the replica what is committed. No result starts with this byte. */
  private static final byte[] NOT_LOADED = {3};

  private LocalReads() {}

  /**
   * The handler for each of these requests, by type. Call the handlers on the thread that applies
   * entries.
   *
   * @param isLoaded whether the replica has a state, and has applied what it stored when it
   *     started; until then it does not say that a key has no value
   */
  public static Map<String, Function<byte[], byte[]>> handlers(
      ReplicaProbe probe, BooleanSupplier isLoaded) {
    return ImmutableMap.of(
        READ,
        key -> handleRead(key, probe::get, isLoaded),
        SCAN,
        key -> handleRead(key, probe::scan, isLoaded));
  }

  /** Decodes the answer of a handler. */
  public static OperationResult resultOf(byte[] answer, NodeId node) {
    if (Arrays.equals(answer, NOT_LOADED)) {
      return new OperationResult.Fail(OperationResult.Reason.NO_LEADER);
    }
    return KeyValueCodec.isRefusal(answer)
        ? new OperationResult.Fail(OperationResult.Reason.DAMAGED)
        : new OperationResult.Stale(KeyValueCodec.decodeResult(answer), node, 0);
  }

  private static byte[] handleRead(byte[] key, Replica replica, BooleanSupplier isLoaded) {
    try {
      Versioned found = replica.get(KeyValueCodec.decodeKey(key));
      boolean isEmpty = found == null || found.revision() == 0;
      return isEmpty && !isLoaded.getAsBoolean()
          ? NOT_LOADED.clone()
          : KeyValueCodec.encodeResult(found);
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
