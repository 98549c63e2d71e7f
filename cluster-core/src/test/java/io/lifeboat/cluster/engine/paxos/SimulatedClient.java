package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueOperations;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client with one session and one operation at a time. It asks again until it is answered or
 * gives up, always under the same number.
 */
final class SimulatedClient {
  final long id;
  private final List<ClientOperation> history;
  private final List<Versioned> answers = new ArrayList<>();
  private long number;
  private @Nullable Request request;

  /** What it waits for. */
  record Request(
      ClientAction action,
      String key,
      @Nullable String expected,
      @Nullable String value,
      long calledAt,
      long number) {

    Decree decree(long client) {
      return action == ClientAction.WRITE
          ? new Decree(client, number, KeyValueOperations.PUT.id(), put())
          : new Decree(client, number, KeyValueOperations.COMPARE_AND_SET.id(), compare());
    }

    private Bytes put() {
      return Bytes.of(KeyValueCodec.encodePut(key, String.valueOf(value)));
    }

    private Bytes compare() {
      return Bytes.of(KeyValueCodec.encodeCompareAndSet(key, expected, String.valueOf(value)));
    }
  }

  SimulatedClient(long id, List<ClientOperation> history) {
    this.id = id;
    this.history = history;
  }

  @Nullable Request request() {
    return request;
  }

  boolean isIdle() {
    return request == null;
  }

  /** What its writes and reads were answered, oldest first; absent keys left out. */
  List<Versioned> answers() {
    return answers;
  }

  void write(String key, String value, long now) {
    ask(new Request(ClientAction.WRITE, key, null, value, now, ++number));
  }

  void compareAndSet(String key, @Nullable String expected, String value, long now) {
    ask(new Request(ClientAction.COMPARE_AND_SET, key, expected, value, now, ++number));
  }

  void read(String key, long now) {
    ask(new Request(ClientAction.READ, key, null, null, now, ++number));
  }

  private void ask(Request next) {
    if (request != null) {
      throw new IllegalStateException("it waits for " + request);
    }
    request = next;
  }

  /** A mistake to be found: what is asked again looks like another command. */
  void renumber() {
    Request open = request;
    if (open != null) {
      request =
          new Request(
              open.action(), open.key(), open.expected(), open.value(), open.calledAt(), ++number);
    }
  }

  void answered(long answeredNumber, Bytes answer, long now) {
    Request open = request;
    if (open == null || open.number() != answeredNumber) {
      return;
    }
    Versioned entry = KeyValueCodec.decodeResult(answer.array());
    boolean isHeld = open.action() != ClientAction.COMPARE_AND_SET || entry != null;
    if (entry != null) {
      answers.add(entry);
    }
    end(open, entry, isHeld ? OperationEnding.OK : OperationEnding.FAILED, now);
  }

  void giveUp() {
    Request open = request;
    if (open != null) {
      end(open, null, OperationEnding.NOT_KNOWN, null);
    }
  }

  private void end(
      Request open, @Nullable Versioned entry, OperationEnding ending, @Nullable Long endedAt) {
    request = null;
    boolean isRead = open.action() == ClientAction.READ;
    if (isRead && ending == OperationEnding.NOT_KNOWN) {
      return;
    }
    history.add(
        new ClientOperation(
            "c" + id,
            open.key(),
            open.action(),
            open.value(),
            open.expected(),
            isRead && entry != null ? entry.value() : null,
            ending,
            open.calledAt(),
            endedAt,
            null,
            null));
  }
}
