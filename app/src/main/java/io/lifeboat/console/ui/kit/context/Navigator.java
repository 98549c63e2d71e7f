package io.lifeboat.console.ui.kit.context;

/** Leads the user to another part of the window. */
public interface Navigator {
  /** Opens a page or a tab by its id, or the Cluster page if this window has no such place. */
  void open(String id);

  /** Opens the explanation of the event with this sequence number. */
  void openEvent(long sequence);

  /** Shows a line for some seconds. */
  void showMessage(String text);
}
