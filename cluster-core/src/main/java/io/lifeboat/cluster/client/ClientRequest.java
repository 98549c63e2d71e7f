package io.lifeboat.cluster.client;

import io.lifeboat.cluster.model.RequestPriority;

/** A request for one key. */
public sealed interface ClientRequest {
  RequestPriority priority();

  record Get(String key, RequestPriority priority) implements ClientRequest {}

  record Put(String key, String value, RequestPriority priority) implements ClientRequest {}

  /** Writes only if the key has no value, in one atomic step. */
  record PutIfAbsent(String key, String value, RequestPriority priority) implements ClientRequest {}

  record Delete(String key, RequestPriority priority) implements ClientRequest {}
}
