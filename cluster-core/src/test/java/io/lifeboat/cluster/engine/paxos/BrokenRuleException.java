package io.lifeboat.cluster.engine.paxos;

/** What a schedule found: something happened that Paxos rules out. */
final class BrokenRuleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BrokenRuleException(String message) {
    super(message);
  }
}
