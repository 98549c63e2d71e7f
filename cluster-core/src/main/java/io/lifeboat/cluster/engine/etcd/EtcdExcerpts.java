package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Takes an excerpt with one transaction of serializable reads, which a member answers alone. */
final class EtcdExcerpts {
  private static final long ANSWER_MS = 1_000;

  /** Leaves room for the settings, which are not listed. */
  private static final int MAX_LISTED = 4 * Excerpt.KEYS_PER_PREFIX;

  private EtcdExcerpts() {}

  static Excerpt take(EtcdApi api, Excerpt.Query query) {
    String settingsPrefix = KeyValueEntry.SETTINGS_PREFIX;
    List<Object> ranges =
        new ArrayList<>(List.of(list("", ""), list(settingsPrefix, settingsPrefix)));
    query.prefixes().forEach(prefix -> ranges.add(list(prefix, query.start(prefix))));
    query.keys().forEach(key -> ranges.add(range(key, Map.of("revision", query.index()))));
    Iterator<JsonNode> answers;
    try {
      answers =
          api.post("kv/txn", Map.of("success", ranges), ANSWER_MS)
              .path("responses")
              .valueStream()
              .map(each -> each.path("response_range"))
              .iterator();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    long allKeys = EtcdApi.number(answers.next().path("count"));
    long settings = EtcdApi.number(answers.next().path("count"));
    List<String> listed = new ArrayList<>();
    for (String _ : query.prefixes()) {
      answers
          .next()
          .path("kvs")
          .valueStream()
          .map(EtcdExcerpts::keyOf)
          .filter(Excerpt::isListed)
          .limit(Excerpt.KEYS_PER_PREFIX)
          .forEach(listed::add);
    }
    Map<String, Versioned> values = new HashMap<>();
    answers.forEachRemaining(answer ->
        answer
            .path("kvs")
            .forEach(pair -> values.put(keyOf(pair), Excerpt.shorten(EtcdApi.toEntry(pair)))));
    return new Excerpt(query.index(), allKeys - settings, values, listed);
  }

  private static String keyOf(JsonNode pair) {
    return EtcdApi.fromBase64(pair.path("key"));
  }

  private static Object list(String prefix, String start) {
    return range(
        start,
        Map.of("range_end", EtcdApi.rangeEnd(prefix), "limit", MAX_LISTED, "keys_only", true));
  }

  /** etcd refuses an empty key. */
  private static Object range(String key, Map<String, Object> options) {
    Map<String, Object> range = new HashMap<>(options);
    range.put("key", EtcdApi.toBase64(key.isEmpty() ? "\0" : key));
    range.put("serializable", true);
    return Map.of("request_range", range);
  }
}
