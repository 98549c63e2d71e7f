package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.TabbedPage;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/**
 * The Degradation page: what happens to requests, and the switches and the policy that decide it.
 */
public final class DegradationPage {
  private static final String ID = "degradation";

  private DegradationPage() {}

  /**
   * Describes the page.
   *
   * @param policies null for a recording, which has no use for the editor
   */
  public static Page page(
      ViewContext context, @Nullable PolicyController policies, FilePicker files) {
    I18n i18n = context.i18n();
    TabbedPage tabs = new TabbedPage(ID, context.display(), i18n);
    Panel panel =
        Panel.of(ID, DegradationPanelMsg.PANEL, tabs::tabs, (_, state) -> tabs.show(state));
    Page page =
        new Page(panel.withHelp(GlossaryMsg.ABOUT_DEGRADATION), MaterialDesignT.TUNE)
            .withTabs(tabs)
            .withBadge(DegradationPage::countActiveSwitches);
    tabs.add(DegradationTab.TRAFFIC, () -> new TrafficTab(context), TrafficTab::show);
    if (policies == null) {
      tabs.add(
          DegradationTab.POLICIES, () -> new PolicyInForceView(context), PolicyInForceView::show);
      return page;
    }
    Lazy<PolicyTab> policy = new Lazy<>(() -> new PolicyTab(context, policies, files));
    tabs.add(DegradationTab.POLICIES, policy, PolicyTab::show);
    return page.withShortcut(
            PolicyMsg.CMD_OPEN,
            () -> {
              tabs.tabs().select(DegradationTab.POLICIES.id());
              policy.get().openEditor();
            })
        .withShortcut(
            DegradationPanelMsg.SHOW_QUEUES,
            () -> {
              tabs.tabs().select(DegradationTab.POLICIES.id());
              policy.get().openInForce();
            });
  }

  /** Before the first leader, the policy turns on switches that need no attention. */
  private static long countActiveSwitches(ConsoleState state) {
    return state.run().isStarting()
        ? 0
        : SwitchFlip.BY_HARM.stream().filter(each -> SwitchFlip.isOn(each, state)).count();
  }
}
