package io.lifeboat.cluster.client;

import com.google.common.primitives.Longs;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.Objects;

/** A request for one key, or a report to the workers' ledger. */
public sealed interface ClientRequest {
  RequestPriority priority();

  record Get(String key, RequestPriority priority) implements ClientRequest {}

  record Put(String key, String value, RequestPriority priority) implements ClientRequest {}

  /** Writes only if the key has no value, in one atomic step. */
  record PutIfAbsent(String key, String value, RequestPriority priority) implements ClientRequest {}

  record Delete(String key, RequestPriority priority) implements ClientRequest {}

  /**
   * A piece of work of the user's own program. It does not pass the gateway.
   *
   * @param token the fencing token with which the program believes to be active
   */
  record Work(String worker, long token) implements ClientRequest {
    /** The ledger refuses text that is no token, like the token 0. */
    public static Work of(String worker, String token) {
      return new Work(worker, Objects.requireNonNullElse(Longs.tryParse(token.strip()), 0L));
    }

    @Override
    public RequestPriority priority() {
      return RequestPriority.NORMAL;
    }
  }
}
