package io.lifeboat.console.application.text;

/** Texts about returning a cluster to normal: the bundle {@code healing}. */
public enum HealingMsg implements MessageKey {
  // Plan and result
  PLAN,
  PLAN_NOTHING,
  UNDER_WAY,
  DONE,
  DONE_NOTHING,
  LEFT,
  LEFT_ONLY,

  // Steps
  DO_FAULTS,
  DO_UNLOCK,
  DO_START,
  DO_REBUILD,
  DO_SWITCHES,
  DO_LEVEL,

  // Remaining problems
  LEFT_FAULTS,
  LEFT_LOCK,
  LEFT_DOWN,
  LEFT_DAMAGE,
  LEFT_SWITCHES,
  LEFT_LEVEL,

  LOCK,
  LOCK_LINE,
  DO_RENEW,
  LEFT_CERTIFICATES,
  DO_CONTINUE,
  LEFT_SILENT,
  LEFT_JOINING,
  LEFT_NO_LEADER,
  LEFT_UNSERVED,
  PLAN_WAIT,
  DONE_BY_ITSELF;

  @Override
  public String bundle() {
    return "healing";
  }
}
