package io.lifeboat.cluster.client;

import java.util.concurrent.CompletionStage;

/**
 * Takes the requests of outside clients. Like those of the load, they pass the gateway and are
 * counted and checked. They are no commands, because thousands may come in a second.
 */
public interface ClientPort {
  /** Returns at once. The stage completes within the client's time limit, never exceptionally. */
  CompletionStage<ClientAnswer> send(ClientRequest request);
}
