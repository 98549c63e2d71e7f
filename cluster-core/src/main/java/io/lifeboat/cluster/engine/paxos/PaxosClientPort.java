package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.engine.session.CommandPort;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.PeerMessaging;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import java.util.concurrent.CompletableFuture;

/** Sends a client's operations to the leader. */
record PaxosClientPort(PeerMessaging peers) implements CommandPort {
  @Override
  public CompletableFuture<byte[]> command(
      NodeId to, long session, long number, String operation, byte[] argument) {
    return send(
        to,
        PaxosMessageClassifier.COMMAND,
        new Decree(session, number, operation, Bytes.of(argument)));
  }

  @Override
  public CompletableFuture<byte[]> read(NodeId to, String operation, byte[] argument) {
    return send(to, PaxosMessageClassifier.READ, new Decree(1, 0, operation, Bytes.of(argument)));
  }

  private CompletableFuture<byte[]> send(NodeId to, String type, Decree request) {
    return peers
        .request(to, type, PaxosCodec.write(request))
        .thenCompose(answer ->
            ClientResponse.hasResult(answer)
                    && !KeyValueCodec.isRefusal(ClientResponse.content(answer))
                ? CompletableFuture.completedFuture(ClientResponse.content(answer))
                : CompletableFuture.failedFuture(new RetryLaterException()));
  }
}
