package io.lifeboat.cluster.engine.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PaxosCodecTest {
  private static final Ballot BALLOT = new Ballot(73);
  private static final Decree DECREE = new Decree(5, 6, "put", Bytes.of(new byte[] {1, 2, 3}));

  static List<PaxosMessage> messages() {
    TreeMap<Long, Vote> votes = new TreeMap<>();
    votes.put(8L, new Vote(new Ballot(12), DECREE));
    votes.put(9L, new Vote(BALLOT, Decree.NOTHING));
    return List.of(
        new PaxosMessage.Inquiry(1),
        new PaxosMessage.Consent(2),
        new PaxosMessage.Prepare(BALLOT, 3, -7),
        new PaxosMessage.Promise(BALLOT, 4, votes, -7),
        new PaxosMessage.Accept(BALLOT, 5, DECREE, 6),
        new PaxosMessage.Accepted(BALLOT, 7),
        new PaxosMessage.Rejected(BALLOT, new Ballot(81)),
        new PaxosMessage.Heartbeat(BALLOT, 8, 9),
        new PaxosMessage.Following(BALLOT, 10),
        new PaxosMessage.Fetch(11),
        new PaxosMessage.RejoinRequest(-7, 2),
        new PaxosMessage.RejoinResponse(-7, 2, true, BALLOT, 14, votes),
        new PaxosMessage.Decided(12, List.of(DECREE, Decree.NOTHING)),
        new PaxosMessage.State(13, Bytes.of(new byte[] {4})));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void roundTripsMessageAndRejectsTruncatedBytes(PaxosMessage message) {
    byte[] bytes = PaxosCodec.write(message);
    assertEquals(message, PaxosCodec.readMessage(bytes));
    for (int length = 0; length < bytes.length; length++) {
      byte[] part = Arrays.copyOf(bytes, length);
      assertThrows(UncheckedIOException.class, () -> PaxosCodec.readMessage(part));
    }
  }

  @Test
  void samplesCoverEveryMessageType() {
    assertEquals(
        PaxosMessage.class.getPermittedSubclasses().length,
        messages().stream().map(Object::getClass).distinct().count());
  }
}
