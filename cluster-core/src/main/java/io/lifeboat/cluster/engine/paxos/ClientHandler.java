package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.Role;
import java.util.concurrent.CompletableFuture;

/** Answers the commands and reads of clients. Runs on the node's thread. */
final class ClientHandler {
  private final PaxosNode node;
  private final SessionStore store;
  private final WaitingClients clients = new WaitingClients();

  ClientHandler(PaxosNode node, SessionStore store) {
    this.node = node;
    this.store = store;
  }

  void onCommand(Decree decree, CompletableFuture<byte[]> answer) {
    Bytes before = store.cachedResponse(decree);
    if (before != null) {
      answer.complete(ClientResponse.of(before));
    } else if (node.role() != Role.LEADER) {
      answer.complete(ClientResponse.retry());
    } else if (!clients.add(decree, answer) && !node.propose(decree)) {
      clients.remove(decree);
      answer.complete(ClientResponse.retry());
    }
  }

  void onRead(Decree operation, CompletableFuture<byte[]> answer) {
    node.read(clients.add(new WaitingClients.Read(operation, answer)));
  }

  /** Applies the decrees of a step, and then answers the clients that waited for it. */
  void apply(Effects step) {
    for (Effects.Slot slot : step.decrees()) {
      clients.onApplied(slot.decree(), store.apply(slot));
    }
    step.confirmedReads().forEach(this::answerRead);
    step.refusedReads().forEach(this::refuseRead);
    if (node.role() != Role.LEADER) {
      clients.redirectAll();
    }
  }

  private void answerRead(long number) {
    WaitingClients.Read read = clients.take(number);
    if (read != null) {
      Decree operation = read.operation();
      read.answer()
          .complete(ClientResponse.of(store.read(operation.operation(), operation.argument())));
    }
  }

  private void refuseRead(long number) {
    WaitingClients.Read read = clients.take(number);
    if (read != null) {
      read.answer().complete(ClientResponse.retry());
    }
  }
}
