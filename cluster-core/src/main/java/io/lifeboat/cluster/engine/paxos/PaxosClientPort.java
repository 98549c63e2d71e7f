package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.engine.session.CommandPort;
import io.lifeboat.cluster.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.PeerMessaging;
import java.util.concurrent.CompletableFuture;

/** Sends a client's operations to the leader. */
public final class PaxosClientPort implements CommandPort {
  private final PeerMessaging peers;

  public PaxosClientPort(PeerMessaging peers) {
    this.peers = peers;
  }

  @Override
  public CompletableFuture<byte[]> command(
      NodeId to, long session, long number, String operation, byte[] argument) {
    return ask(
        to, PaxosMessageSorter.COMMAND, new Decree(session, number, operation, Bytes.of(argument)));
  }

  @Override
  public CompletableFuture<byte[]> read(NodeId to, String operation, byte[] argument) {
    return ask(to, PaxosMessageSorter.READ, new Decree(1, 0, operation, Bytes.of(argument)));
  }

  private CompletableFuture<byte[]> ask(NodeId to, String type, Decree request) {
    return peers
        .ask(to, type, PaxosCodec.write(request))
        .thenCompose(
            answer ->
                ClientAnswer.isAnswered(answer)
                        && !KeyValueCodec.isRefused(ClientAnswer.content(answer))
                    ? CompletableFuture.completedFuture(ClientAnswer.content(answer))
                    : CompletableFuture.failedFuture(new AskAgainException()));
  }
}
