package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.Locale;
import java.util.Optional;

/** The events that a step can wait for. Each has a node, and some have a second one, the peer. */
public enum EventKind {
  /** The node becomes a candidate. */
  ELECTION_STARTED(false),
  /** The vote of the node reaches its peer, the candidate. */
  VOTE_GRANTED(true),
  LEADER_ELECTED(false),
  LEADER_READY(false),
  LEADER_STEPPED_DOWN(false),
  /** The node is the first to hold a new configuration, committed or not. */
  CONFIGURATION_APPENDED(false),
  /** The node sends a snapshot, or a part of it, to its peer. */
  SNAPSHOT_SENT(true),
  /** The node has compacted its log, on request or automatically. */
  LOG_COMPACTED(false),
  NODE_STARTED(false),
  DAMAGE_FOUND(false),
  REPAIR_STARTED(false),
  /** The backup of a restore has been verified. The node is the leader at that moment. */
  RESTORE_STARTED(false),
  /** All earlier steps have their outcomes, perhaps for some time. The node is the leader. */
  STEPS_ENDED(false);

  private final boolean hasPeer;

  EventKind(boolean hasPeer) {
    this.hasPeer = hasPeer;
  }

  public boolean hasPeer() {
    return hasPeer;
  }

  /** Why the engine never reports this event; empty when it does. */
  Optional<Explanation> unsupportedReason(EngineKind engine) {
    NodeId any = NodeId.of(1);
    return switch (this) {
      case CONFIGURATION_APPENDED -> NotOffered.by(engine, new OperatorCommand.AddNode(any));
      case SNAPSHOT_SENT, LOG_COMPACTED ->
          NotOffered.by(engine, new OperatorCommand.CompactLog(any));
      default -> Optional.empty();
    };
  }

  /** The name in the file. */
  public String externalName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
