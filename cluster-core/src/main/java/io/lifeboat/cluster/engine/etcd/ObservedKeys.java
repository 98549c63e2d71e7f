package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.keyvalue.Versioned;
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
  private static final int MAX_KEYS = 32;
  private static final int MAX_CHARS = 256;
  private static final long ANSWER_MS = 1_000;

  private final FactSink facts;
  private volatile Map<String, Versioned> settings = Map.of();
  private Map<String, String> reported = Map.of();

  /** The load never deletes a key, so within one history this number only grows. */
  private long loadKeys;

  private long countedRevision;

  ObservedKeys(FactSink facts) {
    this.facts = facts;
  }

  @Nullable Versioned get(String key) {
    return settings.get(key);
  }

  void read(EtcdMember leader) throws IOException {
    Map<String, Versioned> own = read(leader, SETTINGS);
    Map<String, String> values = new HashMap<>();
    read(leader, Fact.KeysObserved.PREFIX)
        .forEach((key, entry) -> values.put(shorten(key), shorten(entry.value())));
    JsonNode load = range(leader, Fact.KeysDeleted.LOAD_PREFIX, true);
    synchronized (this) {
      if (!leader.hasEnded()) {
        countLoadKeys(load);
        settings = own;
        report(values);
      }
    }
  }

  private void countLoadKeys(JsonNode answer) {
    long revision = EtcdApi.number(answer.path("header").path("revision"));
    long count = EtcdApi.number(answer.path("count"));
    if (revision > countedRevision) {
      if (count < loadKeys) {
        facts.offer(
            FactRecord.CONDUCTOR, new Fact.KeysDeleted(List.of(Fact.KeysDeleted.LOAD_KEYS)));
      }
      loadKeys = count;
      countedRevision = revision;
    }
  }

  private static JsonNode range(EtcdMember leader, String prefix, boolean countOnly)
      throws IOException {
    return leader.api.post(
        "kv/range",
        Map.of(
            "key",
            EtcdApi.toBase64(prefix),
            "range_end",
            EtcdApi.rangeEnd(prefix),
            "limit",
            MAX_KEYS,
            "count_only",
            countOnly,
            "serializable",
            true),
        ANSWER_MS);
  }

  private static Map<String, Versioned> read(EtcdMember leader, String prefix) throws IOException {
    Map<String, Versioned> found = new HashMap<>();
    range(leader, prefix, false)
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
    loadKeys = 0;
    countedRevision = 0;
  }

  private void report(Map<String, String> values) {
    List<String> deleted =
        reported.keySet().stream().filter(key -> !values.containsKey(key)).sorted().toList();
    // Beyond the limit, a key may only have left the range that is read.
    if (!deleted.isEmpty() && values.size() < MAX_KEYS) {
      facts.offer(FactRecord.CONDUCTOR, new Fact.KeysDeleted(deleted));
    }
    if (!values.equals(reported)) {
      reported = values;
      facts.offer(FactRecord.CONDUCTOR, new Fact.KeysObserved(values));
    }
  }
}
