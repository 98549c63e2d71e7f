package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.TabbedPage;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.degradation.policy.PolicyPanel;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The Degradation page. */
public final class DegradationPage {
  private DegradationPage() {}

  /**
   * Creates the page.
   *
   * @param onOpen opens the explanation of the event with this sequence number
   */
  public static TabbedPage create(
      Display display,
      Actions actions,
      I18n i18n,
      Appearance appearance,
      Supplier<PolicyPanel> editor,
      LongConsumer onOpen) {
    TabbedPage page = new TabbedPage("degradation", display, i18n);
    for (DegradationTab tab : DegradationTab.values()) {
      switch (tab) {
        case TRAFFIC ->
            page.add(
                tab, () -> new TrafficTab(display, actions, i18n, appearance), TrafficTab::show);
        case POLICIES -> page.add(tab, () -> new PolicyTab(editor.get(), i18n), PolicyTab::show);
        case DECISIONS -> page.add(tab, () -> new DecisionsTab(i18n, onOpen), DecisionsTab::show);
        case DETAILS -> page.add(tab, () -> new DetailsTab(actions, i18n), DetailsTab::show);
      }
    }
    return page;
  }

  /** How many switches are on, whether the page is on the screen or not. */
  public static long countActiveSwitches(ConsoleState state) {
    return state.degradation().switches().values().stream()
        .filter(DegradationState.SwitchState::isTurnedOn)
        .count();
  }
}
