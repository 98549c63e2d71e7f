package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.pages.comparison.ComparisonPanel;
import io.lifeboat.console.ui.pages.degradation.policy.PolicyPanel;
import io.lifeboat.console.ui.shell.frame.Panels;
import java.util.ArrayList;
import java.util.List;

/** Palette entries for the pages of panels. */
final class PageEntries {
  private final Panels panels;
  private final I18n i18n;
  private final Lazy<PolicyPanel> policies;
  private final Lazy<ComparisonPanel> comparison;

  PageEntries(
      Panels panels, I18n i18n, Lazy<PolicyPanel> policies, Lazy<ComparisonPanel> comparison) {
    this.panels = panels;
    this.i18n = i18n;
    this.policies = policies;
    this.comparison = comparison;
  }

  List<PaletteEntry> entries() {
    List<PaletteEntry> all = new ArrayList<>();
    add(all, "policies", () -> policies.get().openEditor(), PolicyMsg.CMD_OPEN);
    add(all, "comparison", () -> comparison.get().focusForm(), ComparisonMsg.CMD_OPEN);
    add(
        all,
        "comparison",
        () -> comparison.get().compareAlgorithms(),
        ComparisonMsg.RAFT_AND_PAXOS);
    return all;
  }

  private void add(List<PaletteEntry> all, String panel, Runnable turn, MessageKey name) {
    if (panels.has(panel)) {
      Runnable open =
          () -> {
            panels.select(panel);
            turn.run();
          };
      all.add(PaletteEntry.of(i18n.text(name), "", open));
    }
  }
}
