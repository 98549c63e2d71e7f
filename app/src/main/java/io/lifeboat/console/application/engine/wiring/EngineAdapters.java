package io.lifeboat.console.application.engine.wiring;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.engine.EngineAdapter;
import io.lifeboat.console.application.etcd.EtcdAdapter;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.PaxosMsg;

/** The adapter of each engine. */
public final class EngineAdapters {
  private EngineAdapters() {}

  public static EngineAdapter of(EngineKind engine) {
    return switch (engine) {
      case ATOMIX -> () -> PaxosMsg.RAFT_LEADS;
      case PAXOS -> () -> PaxosMsg.PAXOS_LEADS;
      case ETCD -> new EtcdAdapter();
    };
  }

  public static EngineAdapter of(ConsoleState state) {
    return of(state.run().engine());
  }
}
