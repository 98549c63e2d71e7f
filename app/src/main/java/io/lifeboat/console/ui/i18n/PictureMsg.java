package io.lifeboat.console.ui.i18n;

import io.lifeboat.console.application.text.MessageKey;

/** The words on the picture of the cluster and next to it, in the bundle {@code picture}. */
public enum PictureMsg implements MessageKey {
  DAMAGED,
  DAMAGED_UNNOTICED,
  DIFFERS,
  NO_ANSWER,
  BEHIND,
  AND,
  MAJORITY,
  NO_QUORUM,
  LOGS,
  LOGS_CHECKSUM,
  LOGS_OPEN,
  LOGS_ENDS_AT,
  LOGS_ROW;

  @Override
  public String bundle() {
    return "picture";
  }
}
