package io.lifeboat.console.ui.pages.data;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.TabbedPage;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.data.log.LogTab;
import io.lifeboat.console.ui.pages.data.replicas.ReplicasTab;

/** The Data page. */
public final class DataPage {
  private DataPage() {}

  public static TabbedPage create(
      Display display, Actions actions, I18n i18n, Appearance appearance) {
    TabbedPage page = new TabbedPage("data", display, i18n);
    for (DataTab tab : DataTab.values()) {
      switch (tab) {
        case REPLICAS ->
            page.add(tab, () -> new ReplicasTab(display, actions, i18n), ReplicasTab::show);
        case FILES -> page.add(tab, () -> new FilesTab(display, actions, i18n), FilesTab::show);
        case LOG ->
            page.add(tab, () -> new LogTab(display, actions, i18n, appearance), LogTab::show);
        case BACKUPS ->
            page.add(tab, () -> new BackupsTab(display, actions, i18n), BackupsTab::show);
        case LAB -> page.add(tab, () -> new LabTab(display, i18n), LabTab::show);
      }
    }
    return page;
  }

  /** How many nodes have known damage, whether the page is on the screen or not. */
  public static long countDamagedNodes(ConsoleState state) {
    return FilesModel.of(state).stream()
        .filter(
            each -> each.condition().isTrouble() || state.detection().isDamaged(each.node().node()))
        .count();
  }
}
