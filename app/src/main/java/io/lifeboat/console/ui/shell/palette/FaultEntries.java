package io.lifeboat.console.ui.shell.palette;

import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.side.faults.FaultForm;
import io.lifeboat.console.ui.side.faults.FaultNames;
import io.lifeboat.console.ui.side.faults.FaultType;
import io.lifeboat.console.ui.side.faults.Preset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Palette entries that revert active faults or set up new ones. */
public final class FaultEntries {
  private final Actions actions;
  private final Display display;
  private final I18n i18n;
  private final Consumer<FaultForm> setUp;
  private final Runnable showLedger;

  public FaultEntries(ViewContext context, Consumer<FaultForm> setUp, Runnable showLedger) {
    this.actions = context.actions();
    this.display = context.display();
    this.i18n = context.i18n();
    this.setUp = setUp;
    this.showLedger = showLedger;
  }

  public List<PaletteEntry> entries() {
    List<PaletteEntry> all = new ArrayList<>();
    ConsoleState state = display.latest();
    all.add(PaletteEntry.of(i18n.text(NemesisMsg.CMD_SHOW_LEDGER), "", showLedger));
    for (InjectedFault fault : state.faults()) {
      ActionItem item = actions.item("revert", new RevertFault(fault.id()));
      all.add(
          new PaletteEntry(
                  i18n.text(
                      NemesisMsg.CMD_REVERT, fault.id(), i18n.text(FaultNames.of(fault, state))),
                  i18n.text(item.statusText()),
                  "",
                  item.isPossible(),
                  () -> actions.submit(item.command()))
              .withWords(PaletteEntries.wordsFor(item.command())));
    }
    for (Preset preset : Preset.values()) {
      all.add(faultFormEntry(i18n.text(preset.message()), preset.form(state)));
    }
    for (FaultType type : FaultType.ALL) {
      all.add(faultFormEntry(i18n.text(type.message()), FaultForm.of(type)));
    }
    return all;
  }

  private PaletteEntry faultFormEntry(String name, FaultForm form) {
    return PaletteEntry.of(i18n.text(NemesisMsg.CMD_SET_UP, name), "", () -> setUp.accept(form));
  }
}
