package io.lifeboat.cluster.process;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A machine on which node processes can be started. */
interface Machine {
  enum Signal {
    KILL,
    STOP,
    CONT
  }

  /** A started process. The result of {@code exit} says why it has ended. */
  record StartedProcess(
      Consumer<String> input, Consumer<Signal> signals, CompletableFuture<Phrase> exit) {}

  StartedProcess start(NodeId node, long heapBytes, Consumer<String> output) throws IOException;

  /** The data directory on that machine. */
  String root();

  /** How far its monotonic clock is ahead of the console's. */
  long clockOffsetNanos();

  boolean isResponding();

  /** Ends all its processes. */
  void close();
}
