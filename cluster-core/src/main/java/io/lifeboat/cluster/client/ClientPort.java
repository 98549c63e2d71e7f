package io.lifeboat.cluster.client;

import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Takes the requests of outside clients. Like those of the load, they pass the gateway and are
 * counted and checked. They are no commands, because thousands may come in a second.
 */
public interface ClientPort {
  /** Returns at once. The stage completes within the client's time limit, never exceptionally. */
  CompletionStage<ClientAnswer> send(ClientRequest request);

  /** A port that refuses every request for this reason. */
  static ClientPort unavailable(Phrase reason) {
    return _ ->
        CompletableFuture.completedStage(
            new ClientAnswer.Refused(ClientAnswer.Cause.UNAVAILABLE, reason));
  }
}
