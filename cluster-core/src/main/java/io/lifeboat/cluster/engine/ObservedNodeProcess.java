package io.lifeboat.cluster.engine;

import java.util.OptionalLong;

/** A node in a separate process, which can be stopped without a command. */
public interface ObservedNodeProcess extends NodeProcess {
  /** How many messages the process has sent; empty while its machine does not answer. */
  OptionalLong sentMessageCount();

  /** Whether it answers although it was frozen, as after {@code kill -CONT}. */
  default boolean hasResumed() {
    return false;
  }
}
