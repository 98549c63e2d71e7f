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

/** Reads the keys that Lifeboat follows from the leader: its own settings, and those of drills. */
final class ObservedKeys {
  private static final String SETTINGS = "lifeboat/";
  private static final int MOST_KEYS = 32;
  private static final int MOST_CHARS = 256;
  private static final long ANSWER_MS = 1_000;

  private final FactSink facts;
  private volatile Map<String, Versioned> settings = Map.of();
  private Map<String, String> reported = Map.of();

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
    synchronized (this) {
      if (!leader.hasEnded()) {
        settings = own;
        report(values);
      }
    }
  }

  private static Map<String, Versioned> read(EtcdMember leader, String prefix) throws IOException {
    JsonNode answer =
        leader.api.post(
            "kv/range",
            Map.of(
                "key",
                EtcdApi.toBase64(prefix),
                "range_end",
                EtcdApi.rangeEnd(prefix),
                "limit",
                MOST_KEYS,
                "serializable",
                true),
            ANSWER_MS);
    Map<String, Versioned> found = new HashMap<>();
    answer
        .path("kvs")
        .forEach(pair -> found.put(EtcdApi.fromBase64(pair.path("key")), EtcdApi.toEntry(pair)));
    return found;
  }

  private static String shorten(String text) {
    return text.substring(0, Math.min(text.length(), MOST_CHARS));
  }

  /** Call this while there is no leader. */
  synchronized void forget() {
    settings = Map.of();
  }

  private void report(Map<String, String> values) {
    List<String> deleted =
        reported.keySet().stream().filter(key -> !values.containsKey(key)).sorted().toList();
    // Beyond the limit, a key may only have left the range that is read.
    if (!deleted.isEmpty() && values.size() < MOST_KEYS) {
      facts.offer(FactRecord.CONDUCTOR, new Fact.KeysDeleted(deleted));
    }
    if (!values.equals(reported)) {
      reported = values;
      facts.offer(FactRecord.CONDUCTOR, new Fact.KeysObserved(values));
    }
  }
}
