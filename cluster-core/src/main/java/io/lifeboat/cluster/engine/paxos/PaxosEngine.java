package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.engine.EmbeddedEngine;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.engine.session.SessionPool;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.PeerMessaging;
import io.lifeboat.cluster.network.TcpEndpoints;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Multi-Paxos with fixed members. */
public final class PaxosEngine implements EmbeddedEngine {
  @Override
  public EngineKind kind() {
    return EngineKind.PAXOS;
  }

  @Override
  public boolean has(Capability capability) {
    return capability == Capability.STATE_COPY;
  }

  @Override
  public Optional<Explanation> refusalReason(Command command) {
    return Optional.ofNullable(
            switch (command) {
              case OperatorCommand.AddNode _,
                  OperatorCommand.RemoveNode _,
                  OperatorCommand.RecoverQuorum _,
                  OperatorCommand.ReplaceNode _ ->
                  Explanation.PAXOS_FIXED_MEMBERS;
              case OperatorCommand.InspectLog _ -> Explanation.PAXOS_NO_JOURNAL;
              case OperatorCommand.InspectRecords _, OperatorCommand.RepairRecords _ ->
                  Explanation.PAXOS_OWN_RECORDS;
              case OperatorCommand.CompactLog _ -> Explanation.PAXOS_NO_COMPACTION;

              case SwitchCommand.SetSwitch set ->
                  switch (set.name()) {
                    case VOTE_GUARD -> Explanation.PAXOS_NO_TERMS;
                    case CONFIGURATION_GUARD, CANDIDATE_GUARD -> Explanation.PAXOS_FIXED_MEMBERS;
                    case RECORD_GUARD -> Explanation.PAXOS_NO_JOURNAL;
                    case PRE_VOTE -> Explanation.PAXOS_ALWAYS_ASKS;
                    case FENCING,
                        SCAN_BEFORE_START,
                        SCRUBBING,
                        AUTO_REPAIR,
                        SCHEDULED_BACKUP,
                        QUORUM_READS ->
                        null;
                  };
              default -> null;
            })
        .or(() ->
            Faults.findMissing(
                command,
                needed -> needed == FaultCapability.TERMS ? Explanation.PAXOS_NO_TERMS : null))
        .or(() -> EmbeddedEngine.super.refusalReason(command));
  }

  @Override
  public MessageClassifier messageClassifier() {
    return new PaxosMessageClassifier();
  }

  @Override
  public EngineFiles files() {
    return new PaxosFiles();
  }

  @Override
  public EngineClient connect(
      ClusterNetwork network, TcpEndpoints tcp, long attemptTimeoutMs, Supplier<NodeSet> barred) {
    return SessionPool.forCommandPort(
        network,
        tcp,
        wire -> new PaxosClientPort(new PeerMessaging(NodeId.CLIENT, network, wire)),
        attemptTimeoutMs,
        barred);
  }

  @Override
  public NodeProcess open(NodeSetup setup) throws IOException {
    return new PaxosHost(setup);
  }

  /** The term of a Paxos node is its ballot, which grows by about ten with each election. */
  @Override
  public long roundOf(long term) {
    return new Ballot(term).round();
  }
}
