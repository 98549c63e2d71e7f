package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.network.MessageClassifier;
import org.jspecify.annotations.Nullable;

/**
 * Maps Paxos messages to their Raft equivalents, so that counting, display and interception work
 * for both. The ballot serves as the term.
 */
final class PaxosMessageClassifier implements MessageClassifier {
  /** One-way messages between nodes. */
  static final String MESSAGE = "paxos";

  /** Heartbeats, which are answered, so that the round trip can be measured. */
  static final String HEARTBEAT = "paxos-heartbeat";

  /** The parts of a state, and the requests for them. */
  static final String TRANSFER = "paxos-transfer";

  /** Clients' commands, and reads that must see all of them. */
  static final String COMMAND = "paxos-command";

  static final String READ = "paxos-read";

  @Override
  public boolean isRaft(String type) {
    return type.equals(HEARTBEAT);
  }

  @Override
  public Classification classify(String type, byte[] payload) {
    if (type.equals(TRANSFER)) {
      return new Classification(MessageKind.INSTALL, null);
    }
    if (!type.equals(MESSAGE) && !type.equals(HEARTBEAT)) {
      return new Classification(MessageKind.CLIENT, null);
    }
    PaxosMessage message = PaxosCodec.readMessage(payload);
    Ballot ballot = ballotOf(message);
    return new Classification(kindOf(message), ballot == null ? null : ballot.number());
  }

  @Override
  public boolean isResponse(String type, byte[] payload) {
    return type.equals(MESSAGE)
        && switch (PaxosCodec.readMessage(payload)) {
          case PaxosMessage.Consent _, PaxosMessage.Promise _, PaxosMessage.Accepted _ -> true;
          default -> false;
        };
  }

  static MessageKind kindOf(PaxosMessage message) {
    return switch (message) {
      case PaxosMessage.Inquiry _, PaxosMessage.Consent _ -> MessageKind.POLL;
      case PaxosMessage.Prepare _, PaxosMessage.Promise _ -> MessageKind.VOTE;
      case PaxosMessage.Accept _,
          PaxosMessage.Accepted _,
          PaxosMessage.Rejected _,
          PaxosMessage.Fetch _,
          PaxosMessage.Decided _,
          PaxosMessage.RejoinRequest _,
          PaxosMessage.RejoinResponse _ ->
          MessageKind.APPEND;
      case PaxosMessage.Heartbeat _, PaxosMessage.Following _ -> MessageKind.HEARTBEAT;
      case PaxosMessage.State _ -> MessageKind.INSTALL;
    };
  }

  private static @Nullable Ballot ballotOf(PaxosMessage message) {
    return switch (message) {
      case PaxosMessage.Prepare prepare -> prepare.ballot();
      case PaxosMessage.Promise promise -> promise.ballot();
      case PaxosMessage.Accept accept -> accept.ballot();
      case PaxosMessage.Accepted accepted -> accepted.ballot();
      case PaxosMessage.Rejected rejected -> rejected.ballot();
      case PaxosMessage.Heartbeat heartbeat -> heartbeat.ballot();
      case PaxosMessage.Following following -> following.ballot();
      case PaxosMessage.Inquiry _,
          PaxosMessage.Consent _,
          PaxosMessage.Fetch _,
          PaxosMessage.Decided _,
          PaxosMessage.State _,
          PaxosMessage.RejoinRequest _,
          PaxosMessage.RejoinResponse _ ->
          null;
    };
  }
}
