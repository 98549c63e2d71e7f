package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.fact.Fact;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Shows {@link WrittenKeys} each of Lifeboat's writes, and what the store holds. Calls block. */
record KeyAuditor(WrittenKeys written) {
  private static final long ANSWER_MS = 2_000;

  /** Every write must be sent this way, or it counts as another client's. */
  JsonNode send(EtcdApi api, KeyValueCall call, long timeoutMs) throws IOException {
    if (!call.operation().isWrite()) {
      return api.post(call.path(), call.request(), timeoutMs);
    }
    String key = call.operation().key();
    String value = call.operation().putValue();
    written.onSending(key, value);
    try {
      JsonNode answer = api.post(call.path(), call.request(), timeoutMs);
      if (call.operation() instanceof Operation.CompareAndSet
          && call.entry().apply(answer) == null) {
        written.onRefused(key, value);
      } else {
        written.onWritten(key, value, KeyValueCall.revision(answer), KeyValueCall.previous(answer));
      }
      return answer;
    } catch (IOException e) {
      // The write that exceeds the quota is applied, also just after a disarm.
      if (e instanceof Http.NotSentException
          || (e instanceof EtcdApi.ErrorAnswer answer
              && !answer.isIndefinite()
              && answer.error() != EtcdError.NO_SPACE)) {
        written.onRefused(key, value);
      }
      throw e;
    }
  }

  /** Lists the keys, and reads only the values that have an unknown revision. */
  void compareAll(EtcdApi leader) throws IOException {
    String all = EtcdApi.toBase64("\0");
    JsonNode listing =
        leader.post(
            "kv/range",
            Map.of("key", all, "range_end", all, "keys_only", true, "limit", WrittenKeys.MAX_KEYS),
            ANSWER_MS);
    Map<String, Long> revisions = new HashMap<>();
    for (JsonNode pair : listing.path("kvs")) {
      revisions.put(EtcdApi.fromBase64(pair.path("key")), EtcdApi.toEntry(pair).version());
    }
    for (String key : written.names()) {
      Long revision = revisions.get(key);
      if (revision == null && !listing.path("more").asBoolean(false)) {
        written.compare(key, KeyValueCall.revision(listing), null);
      } else if (revision == null
          ? !Fact.KeysDeleted.isLoadKey(key)
          : !written.knows(key, revision)) {
        KeyValueCall get = KeyValueCall.of(new Operation.Get(key), true);
        JsonNode answer = send(leader, get, ANSWER_MS);
        written.compare(key, KeyValueCall.revision(answer), get.entry().apply(answer));
      }
    }
    written.markExplained(KeyValueCall.revision(listing));
  }
}
