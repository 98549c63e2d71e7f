package io.lifeboat.cluster.engine.paxos;

/**
 * The value that is decided for one slot of the log: a client's command.
 *
 * @param client the client's session, 0 for a command that does nothing
 * @param number the command's number in that session: however often it is decided, it is applied
 *     once
 * @param operation the name of the operation
 */
record Decree(long client, long number, String operation, Bytes argument) {

  /** Fills a hole in the log: it is decided and applied like any other, and changes nothing. */
  static final Decree NOTHING = new Decree(0, 0, "", Bytes.NONE);

  boolean isNoOp() {
    return client == 0;
  }

  /** The approximate encoded size. */
  int size() {
    return 32 + argument.size();
  }
}
