package io.lifeboat.cluster.process;

import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.BehindLeaderException;
import io.lifeboat.cluster.engine.NoSuchMemberException;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.TimeoutException;

/** The kinds of errors that keep their meaning between processes. */
enum RequestFailure {
  REFUSED,
  BEHIND,
  NO_MEMBER,
  TIMEOUT,
  OTHER;

  static RequestFailure of(Throwable error) {
    return switch (Futures.unwrap(error)) {
      case BehindLeaderException _ -> BEHIND;
      case NoSuchMemberException _ -> NO_MEMBER;
      case RefusedByNodeException _ -> REFUSED;
      case TimeoutException _ -> TIMEOUT;
      default -> OTHER;
    };
  }

  Exception toException(Phrase message) {
    return switch (this) {
      case REFUSED -> new RefusedByNodeException(message);
      case BEHIND -> new BehindLeaderException(message);
      case NO_MEMBER -> new NoSuchMemberException(message);
      case TIMEOUT -> new TimeoutException(message.toString());
      case OTHER -> new ExplainedIOException(message);
    };
  }
}
