package io.lifeboat.cluster.engine.paxos;

/** Reads the records of a simulated disk. */
final class DiskRecords {
  private DiskRecords() {}

  /** The state of a node that starts with these records. */
  static PaxosDurableState replay(Iterable<DiskRecord> records) {
    PaxosDurableState state = new PaxosDurableState();
    records.forEach(state::add);
    return state;
  }
}
