package io.lifeboat.cluster.storage.keyvalue;

/** A replica for tests in other rooms: a state, and the probe that looks at it. */
public final class TestReplica {
  private final KeyValueState state = new KeyValueState();
  private final ReplicaProbe probe = new ReplicaProbe();

  public TestReplica() {
    probe.attach(state);
  }

  public ReplicaProbe probe() {
    return probe;
  }

  /** Applies a write at this log index. */
  public Versioned put(String key, String value, long index) {
    Versioned entry = state.put(key, value, index);
    probe.onApplied(index, state.digest());
    return entry;
  }

  /** Has applied up to here. */
  public TestReplica at(long index) {
    probe.onApplied(index, state.digest());
    return this;
  }

  /** An entry was found changed. */
  public TestReplica damaged() {
    state.put("k", "right", 0);
    state.changeSilently("k", new Versioned("wrong", 0, 1));
    probe.reportCorruption(new ChangedEntry("k", 1, 2));
    return this;
  }
}
