package io.lifeboat.console.ui.shell;

/** Shows important messages. It is an interface so that tests can capture them. */
public interface Dialogs {

  /**
   * A plain message with a short, stable code.
   *
   * @param code such as "LB-001"
   * @param afterwards called when it has been read and closed
   */
  void showError(String code, String headline, String detail, Runnable afterwards);
}
