package io.lifeboat.cluster.engine.paxos;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The clients that are waiting for an answer from one node. Confined to the node's thread. */
final class WaitingClients {
  private final Map<Long, PendingCommand> commands = new HashMap<>();
  private final Map<Long, Read> reads = new HashMap<>();
  private long lastRead;

  private record PendingCommand(long number, CompletableFuture<byte[]> answer) {}

  /** A read and the future for its answer. */
  record Read(Decree operation, CompletableFuture<byte[]> answer) {}

  /**
   * Registers a client that waits for its command.
   *
   * @return whether it was already waiting for this command, which then need not be proposed again
   */
  boolean add(Decree decree, CompletableFuture<byte[]> answer) {
    PendingCommand before =
        commands.put(decree.client(), new PendingCommand(decree.number(), answer));
    return before != null && before.number() == decree.number();
  }

  void remove(Decree decree) {
    commands.remove(decree.client());
  }

  /** Answers the client that waits for this applied command. */
  void onApplied(Decree decree, Bytes answer) {
    PendingCommand waiting = commands.get(decree.client());
    if (waiting != null && waiting.number() == decree.number()) {
      commands.remove(decree.client());
      waiting.answer().complete(ClientResponse.of(answer));
    }
  }

  /** Registers a read and returns its id. */
  long add(Read read) {
    reads.put(++lastRead, read);
    return lastRead;
  }

  @Nullable Read take(long read) {
    return reads.remove(read);
  }

  /** Redirects clients after a loss of leadership. Their proposals may still be decided. */
  void redirectAll() {
    commands.values().forEach(each -> each.answer().complete(ClientResponse.retry()));
    commands.clear();
  }
}
