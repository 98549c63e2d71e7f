package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.text.DetectionMsg;

/** The names and effects of the switches that protect the cluster. */
public final class SwitchFormatter {
  private SwitchFormatter() {}

  /** The name inside a sentence. */
  static DetectionMsg of(SwitchName name) {
    return switch (name) {
      case VOTE_GUARD -> DetectionMsg.SWITCH_VOTE_GUARD;
      case CONFIGURATION_GUARD -> DetectionMsg.SWITCH_CONFIGURATION_GUARD;
      case CANDIDATE_GUARD -> DetectionMsg.SWITCH_CANDIDATE_GUARD;
      case RECORD_GUARD -> DetectionMsg.SWITCH_RECORD_GUARD;
      case PRE_VOTE -> DetectionMsg.SWITCH_PRE_VOTE;
      case QUORUM_READS -> DetectionMsg.SWITCH_QUORUM_READS;
      case SCAN_BEFORE_START -> DetectionMsg.SWITCH_SCAN;
      case SCRUBBING -> DetectionMsg.SWITCH_SCRUBBING;
      case AUTO_REPAIR -> DetectionMsg.SWITCH_AUTO_REPAIR;
      case SCHEDULED_BACKUP -> DetectionMsg.SWITCH_SCHEDULED_BACKUP;
    };
  }

  /** The effect of a switch in this position. */
  public static DetectionMsg effect(SwitchName name, boolean on) {
    return switch (name) {
      case VOTE_GUARD ->
          on ? DetectionMsg.SWITCH_VOTE_GUARD_ON_WHY : DetectionMsg.SWITCH_VOTE_GUARD_OFF_WHY;
      case CONFIGURATION_GUARD ->
          on
              ? DetectionMsg.SWITCH_CONFIGURATION_GUARD_ON_WHY
              : DetectionMsg.SWITCH_CONFIGURATION_GUARD_OFF_WHY;
      case CANDIDATE_GUARD ->
          on
              ? DetectionMsg.SWITCH_CANDIDATE_GUARD_ON_WHY
              : DetectionMsg.SWITCH_CANDIDATE_GUARD_OFF_WHY;
      case RECORD_GUARD ->
          on ? DetectionMsg.SWITCH_RECORD_GUARD_ON_WHY : DetectionMsg.SWITCH_RECORD_GUARD_OFF_WHY;
      case PRE_VOTE ->
          on ? DetectionMsg.SWITCH_PRE_VOTE_ON_WHY : DetectionMsg.SWITCH_PRE_VOTE_OFF_WHY;
      case QUORUM_READS ->
          on ? DetectionMsg.SWITCH_QUORUM_READS_ON_WHY : DetectionMsg.SWITCH_QUORUM_READS_OFF_WHY;
      case SCAN_BEFORE_START ->
          on ? DetectionMsg.SWITCH_SCAN_ON_WHY : DetectionMsg.SWITCH_SCAN_OFF_WHY;
      case SCRUBBING ->
          on ? DetectionMsg.SWITCH_SCRUBBING_ON_WHY : DetectionMsg.SWITCH_SCRUBBING_OFF_WHY;
      case AUTO_REPAIR ->
          on ? DetectionMsg.SWITCH_AUTO_REPAIR_ON_WHY : DetectionMsg.SWITCH_AUTO_REPAIR_OFF_WHY;
      case SCHEDULED_BACKUP ->
          on ? DetectionMsg.SWITCH_BACKUP_ON_WHY : DetectionMsg.SWITCH_BACKUP_OFF_WHY;
    };
  }
}
