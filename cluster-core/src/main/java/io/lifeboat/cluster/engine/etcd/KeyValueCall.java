package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** An operation as a call of etcd's gateway, and the entry in its answer. */
record KeyValueCall(
    Operation operation,
    String path,
    Map<String, ?> request,
    Function<JsonNode, @Nullable Versioned> entry) {
  /**
   * @param serializable whether the member answers a read from its own state
   */
  static KeyValueCall of(Operation operation, boolean serializable) {
    String key = EtcdApi.toBase64(operation.key());
    return switch (operation) {
      case Operation.Put put ->
          new KeyValueCall(
              operation,
              "kv/put",
              Map.of("key", key, "value", EtcdApi.toBase64(put.value()), "prev_kv", true),
              answer ->
                  new Versioned(
                      put.value(),
                      revision(answer),
                      EtcdApi.number(answer.path("prev_kv").path("version")) + 1));
      case Operation.CompareAndSet set ->
          new KeyValueCall(
              operation,
              "kv/txn",
              Map.of(
                  "compare",
                  List.of(comparison(key, set.expected())),
                  "success",
                  List.of(
                      Map.of(
                          "request_put",
                          Map.of(
                              "key",
                              key,
                              "value",
                              EtcdApi.toBase64(set.value()),
                              "prev_kv",
                              true)))),
              answer ->
                  answer.path("succeeded").asBoolean(false)
                      ? new Versioned(set.value(), revision(answer), countWrites(answer))
                      : null);
      case Operation.Delete _ ->
          new KeyValueCall(
              operation,
              "kv/deleterange",
              Map.of("key", key, "prev_kv", true),
              answer -> {
                Versioned removed = previous(answer);
                return removed == null ? null : removed.withVersion(revision(answer));
              });
      case Operation.Get _ ->
          new KeyValueCall(
              operation,
              "kv/range",
              Map.of("key", key, "serializable", serializable),
              answer ->
                  answer.path("kvs").isEmpty()
                      ? null
                      : EtcdApi.toEntry(answer.path("kvs").path(0)));
      case Operation.Scan scan ->
          new KeyValueCall(
              operation,
              "kv/range",
              Map.of(
                  "key",
                  key,
                  "range_end",
                  EtcdApi.rangeEnd(scan.key()),
                  "count_only",
                  true,
                  "serializable",
                  serializable),
              KeyValueCall::toCount);
      case Operation.Mark _, Operation.Restore _ ->
          throw new IllegalArgumentException("No client of etcd sends " + operation);
    };
  }

  private static Map<String, Object> comparison(String key, @Nullable String expected) {
    return expected == null
        ? Map.of("key", key, "target", "CREATE", "result", "EQUAL", "create_revision", 0)
        : Map.of(
            "key", key, "target", "VALUE", "result", "EQUAL", "value", EtcdApi.toBase64(expected));
  }

  private static long countWrites(JsonNode answer) {
    Versioned previous = previous(answer);
    return previous == null ? 1 : previous.revision() + 1;
  }

  private static Versioned toCount(JsonNode answer) {
    long count = EtcdApi.number(answer.path("count"));
    return new Versioned(Long.toString(count), revision(answer), count);
  }

  /** The entry that a put or a delete has replaced. */
  static @Nullable Versioned previous(JsonNode answer) {
    JsonNode write = answer.has("responses") ? answer.at("/responses/0/response_put") : answer;
    JsonNode pair = write.has("prev_kv") ? write.path("prev_kv") : write.path("prev_kvs").path(0);
    return pair.isMissingNode() ? null : EtcdApi.toEntry(pair);
  }

  static long revision(JsonNode answer) {
    return EtcdApi.number(answer.path("header").path("revision"));
  }
}
