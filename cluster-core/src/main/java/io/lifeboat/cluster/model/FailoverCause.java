package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Why a leader was lost, according to commands and facts. */
public enum FailoverCause {
  /** Its process was killed. */
  @JsonProperty("kill")
  KILL,
  /** It was stopped gracefully, which starts with a handover. */
  @JsonProperty("stop")
  STOP,
  /** It was restarted, alone or in a rolling restart. */
  @JsonProperty("restart")
  RESTART,
  /** It was removed from the configuration. */
  @JsonProperty("remove")
  REMOVE,
  @JsonProperty("freeze")
  FREEZE,
  @JsonProperty("isolate")
  ISOLATE,
  /** A partition, a bridge or a ring left it without a majority. */
  @JsonProperty("partition")
  PARTITION,
  /** Another fault affected its links to other members. */
  @JsonProperty("link-fault")
  LINK_FAULT,
  /** A leadership transfer was requested. */
  @JsonProperty("transfer")
  TRANSFER,
  @JsonProperty("step-down")
  STEP_DOWN,
  /** Another node was forced to become a candidate. */
  @JsonProperty("forced-election")
  FORCED_ELECTION,
  @JsonProperty("split-vote")
  SPLIT_VOTE,
  /** It was made to step down, alone or as one of several leaders. */
  @JsonProperty("flap")
  FLAP,
  /** It had damaged data: it could not send a record, or was taken out for a repair. */
  @JsonProperty("damage")
  DAMAGE,
  /** No command and no fault explains it. */
  @JsonProperty("unknown")
  UNKNOWN,
  /** Certificates were refused, so connections between members had ended. */
  @JsonProperty("certificate")
  CERTIFICATE,
  /** A fault was active that does not aim at the leader, such as a burst of load. */
  @JsonProperty("other-fault")
  OTHER_FAULT,
  /** Its process ended without a command, for example for lack of memory. */
  @JsonProperty("exit")
  EXIT
}
