package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.storage.datadir.DataDirectoryException;
import io.lifeboat.console.ui.kit.i18n.UiMsg;

/** The console's failures, each with a short, stable code. */
enum Failure {
  CONSOLE("LB-001", UiMsg.ERROR_UNCAUGHT),
  DATA_DIRECTORY("LB-002", UiMsg.ERROR_DATA_IN_USE),
  CLUSTER_START("LB-003", UiMsg.ERROR_CLUSTER_START),
  SETTINGS("LB-004", UiMsg.ERROR_SETTINGS),
  RECORDING("LB-010", UiMsg.ERROR_RECORDING),
  OPEN_RECORDING("LB-011", UiMsg.ERROR_OPEN_RECORDING),
  RECORDING_STOPPED("LB-012", UiMsg.ERROR_RECORDING_STOPPED);

  private final String code;
  private final UiMsg headline;

  Failure(String code, UiMsg headline) {
    this.code = code;
    this.headline = headline;
  }

  String code() {
    return code;
  }

  UiMsg headline() {
    return headline;
  }

  static Failure of(Throwable cause) {
    return cause instanceof DataDirectoryException ? DATA_DIRECTORY : CLUSTER_START;
  }
}
