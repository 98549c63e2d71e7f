package io.lifeboat.cluster.engine.paxos;

import java.util.Arrays;

/** A node's response to a client: the store's result or a redirect. */
final class ClientResponse {
  private static final byte ANSWERED = 1;
  private static final byte ASK_AGAIN = 2;

  private ClientResponse() {}

  static byte[] of(Bytes content) {
    byte[] answer = new byte[content.size() + 1];
    answer[0] = ANSWERED;
    System.arraycopy(content.array(), 0, answer, 1, content.size());
    return answer;
  }

  /**
   * The response that tells the client to retry: this node is not the leader, or has no capacity.
   */
  static byte[] retry() {
    return new byte[] {ASK_AGAIN};
  }

  static boolean hasResult(byte[] answer) {
    return answer.length > 0 && answer[0] == ANSWERED;
  }

  static byte[] content(byte[] answer) {
    return Arrays.copyOfRange(answer, 1, answer.length);
  }
}
