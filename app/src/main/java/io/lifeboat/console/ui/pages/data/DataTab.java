package io.lifeboat.console.ui.pages.data;

import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.TabbedPage;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import java.util.Locale;

/** The tabs of the Data page, in their order. */
public enum DataTab implements TabbedPage.Tab {
  REPLICAS,
  FILES,
  LOG,
  BACKUPS,
  LAB;

  private static final KeysByName<DataTab> TITLES =
      KeysByName.of(DataTab.class, DetectionPanelMsg.class, "tab-*");

  @Override
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public MessageKey title() {
    return TITLES.key(this);
  }
}
