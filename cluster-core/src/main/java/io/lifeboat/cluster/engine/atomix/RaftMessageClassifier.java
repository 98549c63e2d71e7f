package io.lifeboat.cluster.engine.atomix;

import com.google.common.collect.ImmutableMap;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.network.MessageClassifier;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recognises Raft messages by their type, and all others by their content. */
public final class RaftMessageClassifier implements MessageClassifier {
  private static final String APPEND = name("append");

  private static final Map<String, MessageKind> RAFT =
      ImmutableMap.of(
          name("poll"),
          MessageKind.POLL,
          name("vote"),
          MessageKind.VOTE,
          APPEND,
          MessageKind.APPEND,
          name("install"),
          MessageKind.INSTALL,
          name("configure"),
          MessageKind.CONFIGURE,
          name("transfer"),
          MessageKind.TRANSFER);

  private static final Map<String, MessageKind> MEMBERSHIP =
      ImmutableMap.of(
          name("join"), MessageKind.MEMBERSHIP,
          name("leave"), MessageKind.MEMBERSHIP,
          name("reconfigure"), MessageKind.MEMBERSHIP);

  private static String name(String suffix) {
    return RaftProtocolNamespace.PREFIX + "-" + suffix;
  }

  /**
   * Excludes transfers, which are answered only when they have ended, so that their round-trip time
   * does not describe the link.
   */
  @Override
  public boolean isRaft(String type) {
    MessageKind kind = RAFT.get(type);
    return kind != null && kind != MessageKind.TRANSFER;
  }

  @Override
  public Classification classify(String type, byte[] payload) {
    MessageKind kind = RAFT.get(type);
    if (kind == null) {
      return new Classification(MEMBERSHIP.getOrDefault(type, MessageKind.CLIENT), null);
    }
    Object request = RaftProtocolNamespace.SERIALIZER.decode(payload);
    if (request instanceof AppendRequest append && append.entries().isEmpty()) {
      return new Classification(MessageKind.HEARTBEAT, append.term());
    }
    return new Classification(kind, term(request));
  }

  private static @Nullable Long term(Object request) {
    return switch (request) {
      case PollRequest poll -> poll.term();
      case VoteRequest vote -> vote.term();
      case AppendRequest append -> append.term();
      case InstallRequest install -> install.term();
      case ConfigureRequest configure -> configure.term();
      default -> null;
    };
  }
}
