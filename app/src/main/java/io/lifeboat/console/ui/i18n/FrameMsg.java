package io.lifeboat.console.ui.i18n;

import io.lifeboat.console.application.text.MessageKey;

/**
 * The words of the window's frame: the rail, the status band and the strip of faults, in the bundle
 * {@code frame}.
 */
public enum FrameMsg implements MessageKey {
  SECTION_LIVE,
  SECTION_TRAIN,
  SECTION_REVIEW,
  RECORDINGS,
  PRESENT,
  SEARCH,
  SETTINGS,
  STATE_UP,
  STATE_AT_RISK,
  STATE_DEGRADED,
  STATE_DOWN,
  STATE_DOWN_FOR,
  STATE_STARTING,
  STATE_PAUSED,
  STATE_NOT_KNOWN,
  LEADS,
  LEADS_NOT_READY,
  NO_LEADER,
  LEADER_NOT_KNOWN,
  QUORUM_NOT_KNOWN,
  PIPS,
  WRITES,
  WRITES_LOSS_NOT_KNOWN,
  WRITES_NONE,
  WRITES_MEANS,
  KILL_LEADER,
  SPLIT_NETWORK,
  SLOW_LINK,
  DAMAGE_DATA,
  OVERLOAD,
  CUSTOM,
  CUSTOM_MEANS,
  NEEDS_LEADER,
  NEEDS_FOLLOWER,
  NEEDS_MINORITY,
  CHIP_DAMAGE,
  CHIP_LOCKED,
  CHIP_SECONDS,
  CHIP_END,
  CHIPS_MORE,
  REPLAY_SLOWLY,
  REPLAY_MEANS,
  REPLAY_NONE,
  REPLAY_MARK;

  @Override
  public String bundle() {
    return "frame";
  }
}
