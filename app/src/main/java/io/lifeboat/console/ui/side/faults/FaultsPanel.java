package io.lifeboat.console.ui.side.faults;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.training.demo.Demo.Part;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.shell.status.HealingController;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import org.controlsfx.control.SegmentedButton;

/** The Faults tab, with one page for injecting and one for active faults. */
public final class FaultsPanel extends BorderPane implements Foldable {
  private final Display display;
  private final I18n i18n;
  private final ToggleButton setUpPage = new ToggleButton();
  private final ToggleButton activePage = new ToggleButton();
  private final FaultFormView form;
  private final LedgerView ledger;

  public FaultsPanel(ViewContext context, HealingController healing) {
    this.display = context.display();
    this.i18n = context.i18n();
    form = new FaultFormView(context);
    ledger = new LedgerView(context, healing);
    setId("nemesis");
    getStyleClass().addAll("panel", "nemesis");
    Buttons.withText(setUpPage, "faults-set-up", i18n.bind(NemesisMsg.PAGE_SET_UP));
    activePage.setId("faults-active");
    setUpPage.setMnemonicParsing(false);
    activePage.setMnemonicParsing(false);
    setUpPage.setOnAction(e -> openPage(form));
    activePage.setOnAction(e -> openPage(ledger));
    setTop(
        Boxes.row(
            "nemesis-head", Boxes.styled(new SegmentedButton(setUpPage, activePage), "pages")));
    openPage(form);
  }

  private void openPage(Node page) {
    setCenter(page);
    setUpPage.setSelected(page == form);
    activePage.setSelected(page == ledger);
    show(display.shown());
  }

  @Override
  public List<Part> parts() {
    form.show();
    ledger.show(display.shown());
    return List.of(
        new Part("", form, () -> openPage(form)), new Part("", ledger, () -> openPage(ledger)));
  }

  public void show(ConsoleState state) {
    activePage.setText(activeTabTitle(state));
    if (getCenter() == form) {
      form.show();
    } else {
      ledger.show(state);
    }
  }

  /** "Active · 2 · 8 s": the number of faults, and the time until the next one expires. */
  private String activeTabTitle(ConsoleState state) {
    int count = LedgerViewModel.of(state).entries().size();
    if (count == 0) {
      return i18n.text(NemesisMsg.PAGE_ACTIVE_NONE);
    }
    return state.faults().stream()
        .filter(fault -> fault.phase().isActive())
        .map(InjectedFault::expiresAtMicros)
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .map(next -> LedgerViewModel.secondsLeft(next, state.nowMicros()))
        .map(left -> i18n.text(NemesisMsg.PAGE_ACTIVE_LEFT, count, left))
        .orElseGet(() -> i18n.text(NemesisMsg.PAGE_ACTIVE, count));
  }

  /** Opens and focuses the fault form with these contents. */
  public void openForm(FaultForm wanted) {
    openPage(form);
    form.choose(wanted);
  }

  /** Opens the list of faults, ready for a search. */
  public void showForm() {
    openPage(form);
    form.setChoosing(true);
  }

  /** Opens the list of active faults and focuses its tab. */
  public void showLedger() {
    openPage(ledger);
    activePage.requestFocus();
  }
}
