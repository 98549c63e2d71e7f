package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Fetches the state of one donor, part by part. Runs on the node's thread. */
final class StateDownload {
  private final NodeId donor;
  private final long id;
  private final Consumer<TransferMessage> toDonor;
  private OpenRequest request = new OpenRequest();
  private TransferMessage.@Nullable Image image;
  private byte[] content = new byte[0];
  private int received;
  private int stalledHeartbeats;

  StateDownload(NodeId donor, long id, Consumer<TransferMessage> toDonor) {
    this.donor = donor;
    this.id = id;
    this.toDonor = toDonor;
    askForNextPart();
  }

  NodeId donor() {
    return donor;
  }

  int receivedBytes() {
    return received;
  }

  /** For how many heartbeat intervals no part has come. */
  int stalledHeartbeats() {
    return stalledHeartbeats;
  }

  void onDonorHeard() {
    request.onPeerHeard();
  }

  /** Call this once for each heartbeat interval. */
  void tick() {
    stalledHeartbeats++;
    if (request.tick()) {
      askForNextPart();
    }
  }

  private void askForNextPart() {
    request = new OpenRequest();
    toDonor.accept(new TransferMessage.Request(id, received));
  }

  /** Returns the state if this part completes it. */
  PaxosMessage.@Nullable State onPart(TransferMessage.Part part) {
    if (part.transfer() != id) {
      return null;
    }
    TransferMessage.Image whole = part.image();
    if (!whole.equals(image)) {
      image = whole;
      content = new byte[whole.size()];
      received = 0;
    }
    if (part.offset() != received) {
      request = new OpenRequest(); // the wanted part may have waited behind this one
      return null;
    }
    System.arraycopy(part.content().array(), 0, content, received, part.content().size());
    received += part.content().size();
    stalledHeartbeats = 0;
    if (received == content.length) {
      if (TransferMessage.Image.of(whole.slot(), content).equals(whole)) {
        end();
        return new PaxosMessage.State(whole.slot(), Bytes.of(content));
      }
      received = 0;
    }
    askForNextPart();
    return null;
  }

  void end() {
    toDonor.accept(new TransferMessage.Done(id));
  }
}
