package io.lifeboat.console.application.text;

/** Texts of the logbook: the bundle {@code logbook}. */
public enum LogbookMsg implements MessageKey {
  NOTE,
  NOTE_WHY,
  BOOKMARK,
  BOOKMARK_WHY,
  DRILL_BEGUN,
  DRILL_BEGUN_WHY,
  MALFUNCTION,
  MALFUNCTION_WHY,
  CUE,
  CUE_WHY,
  HINT,
  HINT_WHY,
  DIAGNOSIS,
  DIAGNOSIS_WHY,
  DRILL_DONE,
  DRILL_TIME_OVER,
  DRILL_DATA_AT_RISK,
  DRILL_GIVEN_UP,
  DRILL_ENDED_WHY,
  CHECKPOINT_BEGINS,
  CHECKPOINT_ENDS,
  CHECKPOINT_WHY,
  ALARM_ACKNOWLEDGED,
  ALARM_SHELVED,
  ALARM_UNSHELVED,
  ALARM_DISMISSED,
  ALARMS_ALL;

  @Override
  public String bundle() {
    return "logbook";
  }
}
