package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the keys that Lifeboat follows from the leader: its settings, and those of drills and the
 * load.
 */
final class ObservedKeys {
  private static final String SETTINGS = "lifeboat/";
  private static final int MAX_CHARS = 256;
  private static final long ANSWER_MS = 1_000;

  private final FactSink facts;
  private volatile Map<String, Versioned> settings = Map.of();
  private Map<String, String> reported = Map.of();

  private final KeyAuditor auditor;

  /** One reading at a time, so that an older one is never reported after a newer one. */
  private final Object reading = new Object();

  /** That of the previous reading. Lifeboat's own writes up to it have their answers by now. */
  private long previousRevision;

  ObservedKeys(FactSink facts, KeyAuditor auditor) {
    this.facts = facts;
    this.auditor = auditor;
  }

  /** The last value that was read of a key of drills; empty text if it has none. */
  synchronized String valueOf(String key) {
    return reported.getOrDefault(key, "");
  }

  @Nullable Versioned get(String key) {
    return settings.get(key);
  }

  /**
   * @param comparesAll whether to compare the written keys even without a sign of another client
   */
  void read(EtcdMember leader, boolean comparesAll) throws IOException {
    synchronized (reading) {
      try {
        long settled = previousRevision;
        previousRevision = readValues(leader);
        if (comparesAll || !auditor.written().isExplained(settled)) {
          auditor.compareAll(leader.api);
        }
      } finally {
        auditor.written().drainChanges().forEach(each -> facts.offer(FactRecord.CONDUCTOR, each));
      }
    }
  }

  /** Returns the store's revision. */
  private long readValues(EtcdMember leader) throws IOException {
    JsonNode own = range(leader, SETTINGS);
    Map<String, String> values = new HashMap<>();
    entries(range(leader, Fact.KeysObserved.PREFIX))
        .forEach((key, entry) -> values.put(shorten(key), shorten(entry.value())));
    synchronized (this) {
      if (!leader.hasEnded()) {
        settings = entries(own);
        report(values);
      }
    }
    return KeyValueCall.revision(own);
  }

  private static JsonNode range(EtcdMember leader, String prefix) throws IOException {
    return leader.api.post(
        "kv/range",
        Map.of(
            "key",
            EtcdApi.toBase64(prefix),
            "range_end",
            EtcdApi.rangeEnd(prefix),
            "limit",
            Fact.KeysObserved.MAX_KEYS,
            "serializable",
            true),
        ANSWER_MS);
  }

  private static Map<String, Versioned> entries(JsonNode answer) {
    Map<String, Versioned> found = new HashMap<>();
    answer
        .path("kvs")
        .forEach(pair -> found.put(EtcdApi.fromBase64(pair.path("key")), EtcdApi.toEntry(pair)));
    return found;
  }

  private static String shorten(String text) {
    return text.substring(0, Math.min(text.length(), MAX_CHARS));
  }

  /** Call this while there is no leader. */
  synchronized void forget() {
    settings = Map.of();
  }

  /** Call this when another history starts, which may lack keys that no client deleted. */
  synchronized void restart() {
    forget();
    auditor.written().restart();
  }

  private void report(Map<String, String> values) {
    List<String> deleted =
        reported.keySet().stream()
            .filter(key -> !values.containsKey(key) && !auditor.written().follows(key))
            .sorted()
            .toList();
    // Beyond the limit, a key may only have left the range that is read.
    if (!deleted.isEmpty() && values.size() < Fact.KeysObserved.MAX_KEYS) {
      facts.offer(FactRecord.CONDUCTOR, new Fact.KeysDeleted(deleted));
    }
    if (!values.equals(reported)) {
      reported = values;
      facts.offer(FactRecord.CONDUCTOR, new Fact.KeysObserved(values));
    }
  }
}
