package io.lifeboat.cluster.node;

import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.text.Phrase;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A node that has a separate process. */
public interface ExternalNodeProcess extends NodeProcess {
  /** Protects its connections, or stops doing so. */
  void setCredentials(@Nullable Credentials credentials);

  /** How many messages the process has sent; empty while its machine does not answer. */
  OptionalLong sentMessageCount();

  void leakMemory();

  /** Makes its file writes fail until the process ends. */
  CompletableFuture<Void> failFileWrites();

  /** Completes with the reason when the process has ended. */
  CompletableFuture<Phrase> onExit();
}
