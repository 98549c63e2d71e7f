package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.session.RaftSession;
import io.atomix.protocols.raft.session.RaftSessionRegistry;

/**
 * The engine's client sessions. A session that is restored from a snapshot starts at the index of
 * its service. The engine would count up to it from the index at which the session was opened, so
 * each restart would take longer than the one before.
 */
final class SessionRegistry extends RaftSessionRegistry {
  @Override
  public RaftSession addSession(RaftSession session) {
    if (getSession(session.sessionId()) == null) {
      EngineFields.skipCountingUpTo(session, session.getService().currentIndex());
    }
    return super.addSession(session);
  }
}
