package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.BehindLeaderException;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.history.PhraseJson;
import io.lifeboat.cluster.text.Phrase;

/**
 * Encodes why a leader refused a leadership transfer: the engine's response has one text field for
 * the reason.
 */
final class TransferRefusalCodec {
  private static final RaftError.Type BEHIND = RaftError.Type.COMMAND_FAILURE;

  private TransferRefusalCodec() {}

  /** Encodes the reason at the leader. */
  static TransferResponse encode(Throwable error) {
    Throwable cause = Futures.unwrap(error);
    return TransferResponse.builder()
        .withStatus(RaftResponse.Status.ERROR)
        .withError(
            cause instanceof BehindLeaderException ? BEHIND : RaftError.Type.ILLEGAL_MEMBER_STATE,
            PhraseJson.write(Phrase.of(cause)))
        .build();
  }

  /** Decodes the reason at the node that asked. */
  static void throwIfRefused(TransferResponse response) {
    if (response.status() == RaftResponse.Status.ERROR) {
      Phrase reason =
          PhraseJson.read(String.valueOf(response.error().createException().getMessage()));
      throw response.error().type() == BEHIND
          ? new BehindLeaderException(reason)
          : new RefusedByNodeException(reason);
    }
  }
}
