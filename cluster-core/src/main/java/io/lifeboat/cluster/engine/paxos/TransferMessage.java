package io.lifeboat.cluster.engine.paxos;

import java.util.zip.CRC32C;

/**
 * The messages that carry a {@link PaxosMessage.State} in parts. The receiver asks for one part
 * after the other, so that the transfer takes the speed of its link and heartbeats pass in between.
 */
sealed interface TransferMessage {
  /** The answer to a fetch of decrees that the sender has forgotten up to this slot. */
  record Offer(long trimmedSlot) implements TransferMessage {}

  /**
   * Asks for a part.
   *
   * @param transfer chosen by the receiver. The donor captures its state when it sees a new one
   */
  record Request(long transfer, int offset) implements TransferMessage {}

  record Part(long transfer, Image image, int offset, Bytes content) implements TransferMessage {}

  /** The donor may forget the state that it has captured. */
  record Done(long transfer) implements TransferMessage {}

  /** Identifies an encoded state, so that the parts of two are never joined. */
  record Image(long slot, int size, int checksum) {
    static Image of(long slot, byte[] content) {
      CRC32C crc = new CRC32C();
      crc.update(content);
      return new Image(slot, content.length, (int) crc.getValue());
    }
  }
}
