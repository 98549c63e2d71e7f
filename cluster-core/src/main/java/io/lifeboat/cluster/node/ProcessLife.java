package io.lifeboat.cluster.node;

import io.lifeboat.cluster.engine.NodeLife;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.text.Phrase;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A node that has a separate process. */
public interface ProcessLife extends NodeLife {
  /** Protects its connections, or stops doing so. */
  void protect(@Nullable Credentials credentials);

  /** How many messages the process has sent; empty while its machine does not answer. */
  OptionalLong messages();

  void leakMemory();

  /** Makes its file writes fail until the process ends. */
  CompletableFuture<Void> limitFiles();

  /** Completes with the reason when the process has ended. */
  CompletableFuture<Phrase> exit();
}
