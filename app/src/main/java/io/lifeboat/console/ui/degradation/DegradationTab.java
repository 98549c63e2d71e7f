package io.lifeboat.console.ui.degradation;

import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import java.util.Locale;

/** The tabs of the Degradation page, in their order. */
public enum DegradationTab {
  TRAFFIC(DegradationPanelMsg.TAB_TRAFFIC),
  POLICIES(DegradationPanelMsg.TAB_POLICY),
  DECISIONS(DegradationPanelMsg.TAB_DECISIONS),
  DETAILS(DegradationPanelMsg.TAB_DETAILS);

  private final DegradationPanelMsg title;

  DegradationTab(DegradationPanelMsg title) {
    this.title = title;
  }

  /** Its name in preferences and demonstrations. */
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public DegradationPanelMsg title() {
    return title;
  }
}
