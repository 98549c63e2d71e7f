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
  boolean add(Decree command, CompletableFuture<byte[]> answer) {
    PendingCommand before =
        commands.put(command.client(), new PendingCommand(command.number(), answer));
    return before != null && before.number() == command.number();
  }

  void remove(Decree command) {
    commands.remove(command.client());
  }

  /** Answers the client that waits for this applied command. */
  void onApplied(Decree command, Bytes answer) {
    PendingCommand waiting = commands.get(command.client());
    if (waiting != null && waiting.number() == command.number()) {
      commands.remove(command.client());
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
