package io.lifeboat.console.ui.shell.frame;

import java.util.LinkedHashMap;
import java.util.Map;

/** The window layout that is saved between runs. */
public record WindowLayout(WorkspaceLayout workspace, Panels panels) {
  public static final String PAGES = "centre";
  public static final String SIDE = "side";
  public static final String DOCK = "dock";

  /** A tab of the dock. */
  public static final String LINKS = "links";

  /** The position of the divider above the dock, from 0 to 1. */
  public double dockDivider() {
    return workspace.withDock().position();
  }

  /** The position of the divider next to the side, from 0 to 1. */
  public double sideDivider() {
    return workspace.withSide().position();
  }

  public void setDividers(double ofDock, double ofSide) {
    workspace.withDock().setUserPosition(ofDock);
    workspace.withSide().setUserPosition(ofSide);
  }

  /** The selected page and the selected tab of the dock, by the name of their deck. */
  public Map<String, String> selectedPanels() {
    Map<String, String> all = new LinkedHashMap<>(panels.selectedPanels());
    all.remove(SIDE);
    return all;
  }

  /** The names of the pages, by their ids. */
  public Map<String, String> pageNames() {
    return panels.names(PAGES);
  }

  /** Restores the user's selection in each deck. */
  public void selectPanels(Map<String, String> chosen) {
    panels.restoreSelection(chosen);
  }
}
