package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmDisplay;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.state.alarm.ShelvingPeriod;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.Dock;
import io.lifeboat.console.ui.dock.alarms.AlarmOperator;
import io.lifeboat.console.ui.kit.context.Navigator;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.data.DataTab;
import io.lifeboat.console.ui.pages.degradation.DegradationTab;
import io.lifeboat.console.ui.pages.security.SecurityPage;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.side.SideTabs;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Connects alarms to the window's actions, panels and palette entries. */
final class AlarmActions implements AlarmOperator {
  private final Display display;
  private final I18n i18n;
  private final Predicate<AlarmAction> store;
  private final Navigator navigator;

  /**
   * Creates the actions.
   *
   * @param store submits an action and returns whether it was accepted
   */
  AlarmActions(ViewContext context, Predicate<AlarmAction> store) {
    display = context.display();
    i18n = context.i18n();
    navigator = context.navigator();
    this.store = store;
  }

  /** An action on an alarm also applies to the consequences grouped under it. */
  @Override
  public void submit(AlarmAction action) {
    AlarmSummary shown = display.latest().visibleAlarms();
    boolean taken = true;
    for (AlarmAction each : shown.withConsequences(action)) {
      taken &= store.test(each);
    }
    if (!taken) {
      navigator.showMessage(i18n.text(AlarmBoardMsg.NOT_TAKEN));
    }
  }

  @Override
  public void open(AlarmDisplay helpful, AlarmKey alarm) {
    alarm.subject().nodes().stream()
        .filter(node -> display.latest().node(node).isPresent())
        .min(NodeId::compareTo)
        .ifPresent(node -> display.selectedProperty().set(node));
    navigator.open(
        switch (helpful) {
          case OVERVIEW -> ClusterPage.ID;
          case NODE -> SideTabs.NODE;
          case LINKS -> WindowLayout.LINKS;
          case LOGS -> DataTab.LOG.id();
          case TIMELINE -> Dock.TIMELINE;
          case FAULTS -> SideTabs.FAULTS;
          case DETECTION -> tabFor(alarm.kind()).id();
          case DEGRADATION -> DegradationTab.TRAFFIC.id();
          case SECURITY -> SecurityPage.ID;
        });
  }

  private static DataTab tabFor(AlarmKind kind) {
    return switch (kind) {
      case CORRUPTION_FOUND, QUARANTINED, REPAIR_FAILED, SCRUB_OVERDUE -> DataTab.FILES;
      default -> DataTab.REPLICAS;
    };
  }

  /** The palette entries for the current alarms. */
  List<PaletteEntry> entries() {
    AlarmSummary alarms = display.latest().visibleAlarms();
    List<PaletteEntry> entries = new ArrayList<>();
    for (AlarmLine line : alarms.listedAlarms()) {
      if (line.state().needsAcknowledgement()) {
        entries.add(
            entry(AlarmBoardMsg.ACKNOWLEDGE, line, new AlarmAction.Acknowledge(line.key())));
      }
      entries.add(shelveEntry(AlarmBoardMsg.SHELVE_FIVE, line, ShelvingPeriod.FIVE_MINUTES));
      entries.add(shelveEntry(AlarmBoardMsg.SHELVE_QUARTER, line, ShelvingPeriod.A_QUARTER));
      entries.add(shelveEntry(AlarmBoardMsg.SHELVE_HOUR, line, ShelvingPeriod.AN_HOUR));
    }
    for (AlarmLine line : alarms.shelved()) {
      entries.add(entry(AlarmBoardMsg.UNSHELVE, line, new AlarmAction.Unshelve(line.key())));
    }
    return entries;
  }

  private PaletteEntry shelveEntry(AlarmBoardMsg name, AlarmLine line, ShelvingPeriod period) {
    return entry(name, line, new AlarmAction.Shelve(line.key(), period));
  }

  private PaletteEntry entry(AlarmBoardMsg name, AlarmLine line, AlarmAction action) {
    Text text = Text.of(AlarmBoardMsg.ACTION_ON, Text.of(name), line.title());
    return PaletteEntry.of(i18n.text(text), "", () -> submit(action));
  }
}
