package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.ui.kit.control.TabbedPage;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import java.util.Locale;

/** The tabs of the Degradation page, in their order. */
public enum DegradationTab implements TabbedPage.Tab {
  TRAFFIC(DegradationPanelMsg.TAB_TRAFFIC),
  POLICIES(DegradationPanelMsg.TAB_POLICY);

  private final DegradationPanelMsg title;

  DegradationTab(DegradationPanelMsg title) {
    this.title = title;
  }

  @Override
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public DegradationPanelMsg title() {
    return title;
  }
}
