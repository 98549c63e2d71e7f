package io.lifeboat.cluster.node;

import io.lifeboat.cluster.engine.ObservedNodeProcess;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A node that has a separate process. */
public interface ExternalNodeProcess extends ObservedNodeProcess {
  /** Protects its connections, or stops doing so. */
  void setCredentials(@Nullable Credentials credentials);

  /** Completes with the reason when the process has ended. */
  CompletableFuture<Phrase> onExit();
}
