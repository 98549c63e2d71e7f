package io.lifeboat.cluster.client;

import io.lifeboat.cluster.command.KeyLimits;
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

  /** The port refuses every request beyond these limits. */
  default KeyLimits limits() {
    return new KeyLimits(KeyLimits.MAX_BYTES);
  }

  /** A port with the limits of this one, whose requests go to the given one. */
  default ClientPort through(ClientPort front) {
    KeyLimits limits = limits();
    return new ClientPort() {
      @Override
      public CompletionStage<ClientAnswer> send(ClientRequest request) {
        return front.send(request);
      }

      @Override
      public KeyLimits limits() {
        return limits;
      }
    };
  }

  /** A port that refuses every request for this reason. */
  static ClientPort unavailable(Phrase reason) {
    return _ ->
        CompletableFuture.completedStage(
            new ClientAnswer.Refused(ClientAnswer.Cause.UNAVAILABLE, reason));
  }
}
