package io.lifeboat.console.ui.data;

import io.lifeboat.console.ui.i18n.DetectionPanelMsg;
import java.util.List;
import java.util.Locale;

/** The tabs of the Data page, in their order. */
public enum DataTab {
  REPLICAS(DetectionPanelMsg.TAB_REPLICAS),
  FILES(DetectionPanelMsg.TAB_FILES),
  LOG(DetectionPanelMsg.TAB_LOG),
  BACKUPS(DetectionPanelMsg.TAB_BACKUPS),
  LAB(DetectionPanelMsg.TAB_LAB);

  private final DetectionPanelMsg title;

  DataTab(DetectionPanelMsg title) {
    this.title = title;
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public DetectionPanelMsg title() {
    return title;
  }

  /** Its names in preferences and demonstrations, with those of the pages of older versions. */
  public List<String> names() {
    return switch (this) {
      case REPLICAS -> List.of(id(), "detection");
      case LOG -> List.of(id(), "logs");
      case FILES, BACKUPS, LAB -> List.of(id());
    };
  }
}
