package io.lifeboat.console.ui.pages.data;

import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.StoreUse;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.TabbedPage;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.pages.data.log.LogTab;
import io.lifeboat.console.ui.pages.data.replicas.ReplicasTab;
import java.util.Optional;
import javafx.scene.control.Label;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/** The Data page: what each node stores. */
public final class DataPage {
  public static final String ID = "data";

  private DataPage() {}

  /**
   * Describes the page.
   *
   * @param http the port that the page can open; null in a window without one
   */
  public static Page page(ViewContext context, @Nullable HttpGateway http) {
    TabbedPage tabs = new TabbedPage(ID, context.display(), context.i18n());
    tabs.add(DataTab.REPLICAS, () -> new ReplicasTab(context), ReplicasTab::show);
    tabs.add(DataTab.FILES, () -> new FilesTab(context), FilesTab::show);
    tabs.add(DataTab.LOG, () -> new LogTab(context), LogTab::show);
    tabs.add(DataTab.BACKUPS, () -> new BackupsTab(context), BackupsTab::show);
    tabs.add(DataTab.LAB, () -> new LabTab(context.display(), context.i18n()), LabTab::show);
    Label use = Boxes.uncut(Labels.withId(Labels.plain("muted"), "store-use"));
    use.setTooltip(Tooltips.bound(context.i18n().bind(DetectionPanelMsg.STORE_USE_MEANS)));
    tabs.tabs().addTool(use);
    Optional<HttpBar> bar =
        Optional.ofNullable(http).map(gateway -> new HttpBar(gateway, tabs.tabs(), context.i18n()));
    Panel panel =
        Panel.of(
            ID,
            DetectionPanelMsg.PANEL,
            tabs::tabs,
            (_, state) -> {
              tabs.show(state);
              Labels.showOrHide(
                  use, context.i18n(), state.storeUse().map(StoreUse::describe).orElse(null));
              Labels.setTroubled(use, state.quota().isNearlyFull());
              bar.ifPresent(HttpBar::show);
            });
    return new Page(panel.withHelp(GlossaryMsg.ABOUT_DATA), MaterialDesignD.DATABASE_OUTLINE)
        .withTabs(tabs)
        .withBadge(DataPage::countDamagedNodes);
  }

  static long countDamagedNodes(ConsoleState state) {
    return FilesModel.of(state).stream()
        .filter(
            each -> each.condition().isTrouble() || state.detection().isDamaged(each.node().node()))
        .count();
  }
}
