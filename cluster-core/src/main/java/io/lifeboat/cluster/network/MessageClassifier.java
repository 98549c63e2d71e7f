package io.lifeboat.cluster.network;

import io.lifeboat.cluster.model.MessageKind;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the kind of a message from its bytes. The network itself only knows addresses and
 * bytes.
 */
public interface MessageClassifier {
  /** For an engine that classifies its messages itself, before they reach the network. */
  MessageClassifier UNUSED =
      new MessageClassifier() {
        @Override
        public boolean isRaft(String type) {
          return false;
        }

        @Override
        public Classification classify(String type, byte[] payload) {
          return new Classification(MessageKind.CLIENT, null);
        }
      };

  /**
   * Whether requests of this type are Raft requests between servers, which are answered at once.
   */
  boolean isRaft(String type);

  Classification classify(String type, byte[] payload);

  /** Whether this one-way message responds to another. */
  default boolean isResponse(String type, byte[] payload) {
    return false;
  }

  /**
   * The kind of a request.
   *
   * @param term the Raft term in the message, or null
   */
  record Classification(MessageKind kind, @Nullable Long term) {}
}
