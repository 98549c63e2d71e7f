package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.ActionMenuItem;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** The buttons that break things. Pointing at one previews its effect on the picture. */
public final class FaultStrip extends HBox {
  private static final long SUCCESSOR_MS = 2_000;

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Map<QuickFault, ActionButton> buttons = new EnumMap<>(QuickFault.class);
  private final ActionButton site;
  private final ActionButton worker;
  private final ContextMenu siteMenu = new ContextMenu();
  private final ActionButton custom;
  private final Label preview = Labels.plain("cut-words");
  private @Nullable QuickFault previewed;

  /**
   * Creates the strip.
   *
   * @param openForm opens the form with all kinds of faults
   */
  public FaultStrip(ViewContext context, Runnable openForm) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    setId("fault-strip");
    getStyleClass().add("fault-strip");
    for (QuickFault fault : QuickFault.values()) {
      ActionButton button = new ActionButton(fault.id(), () -> inject(fault));
      button.hoverProperty().subscribe((was, is) -> setHovered(fault, is));
      button.button().focusVisibleProperty().subscribe((was, is) -> setHovered(fault, is));
      buttons.put(fault, button);
      getChildren().add(button);
    }
    site = new ActionButton("quick-site", this::openSiteMenu);
    Labels.setShown(site, false);
    getChildren().add(1, site);
    worker = new ActionButton("quick-worker", () -> actions.submit(freezeWorker().command()));
    Labels.setShown(worker, false);
    getChildren().addFirst(worker);
    siteMenu.setOnHidden(_ -> display.previewedProperty().set(null));
    custom = new ActionButton("quick-custom", openForm);
    getChildren().add(custom);
    preview.setId("quick-preview");
    preview.setWrapText(true);
    preview.setMouseTransparent(true);
    preview.setVisible(false);
  }

  /** The sentence about the fault under the pointer, which goes above the strip. */
  public Label preview() {
    return preview;
  }

  private void openSiteMenu() {
    siteMenu.getItems().clear();
    for (Site each : display.latest().system().sites()) {
      Menu faults = new Menu(each.name());
      faults.setId("menu-site-" + each.word());
      faults.setMnemonicParsing(false);
      actions.forSite(each, display.faultDurationMsProperty().get()).stream()
          .filter(item -> item.command() instanceof NemesisCommand)
          .forEach(item -> faults.getItems().add(previewing(item)));
      siteMenu.getItems().add(faults);
    }
    siteMenu.show(site, Side.TOP, 0, 0);
  }

  /**
   * Unless the user has chosen a duration, the pause lasts until the standby has worked a while.
   */
  private ActionItem freezeWorker() {
    ConsoleState state = display.latest();
    LeaseTimes times =
        Objects.requireNonNullElse(state.work().workers().times(), LeaseTimes.DEFAULT);
    // A shorter lease counts only from the next renewal on.
    long leftMs = (state.work().lanes().leaseEndMicros() - state.nowMicros()) / 1_000;
    long chosenMs = display.faultDurationMsProperty().get();
    long pauseMs =
        chosenMs > 0
            ? chosenMs
            : Math.max(times.leaseMs(), leftMs) + 2 * times.retryMs() + SUCCESSOR_MS;
    return actions.item(
        "quick-worker", new NemesisCommand.FreezeWorker(WorkerTarget.ACTIVE, pauseMs));
  }

  private MenuItem previewing(ActionItem item) {
    ActionMenuItem entry = new ActionMenuItem("menu-" + item.id(), item, actions, i18n).inFull();
    entry
        .getContent()
        .parentProperty()
        .flatMap(Node::focusedProperty)
        .subscribe((_, isFocused) ->
            display
                .previewedProperty()
                .set(Objects.equals(isFocused, true) ? item.command() : null));
    return entry;
  }

  private void setHovered(QuickFault fault, boolean on) {
    if (on || previewed == fault) {
      previewed = on ? fault : null;
      display.previewedProperty().set(null);
      show();
    }
  }

  /** The preview ends with the click, so that the picture shows what really happens. */
  private void inject(QuickFault fault) {
    item(fault).ifPresent(item -> actions.submit(item.command()));
    setHovered(fault, false);
  }

  private Optional<ActionItem> item(QuickFault fault) {
    return fault
        .command(display.latest(), display.faultDurationMsProperty().get())
        .map(command -> actions.item(fault.id(), command));
  }

  public void show() {
    preview.setVisible(previewed != null);
    // The strip has no room for all, and the form offers the faults of links too.
    boolean hasSites = display.latest().system().hasSites();
    boolean hasWorkers = display.latest().work().workers().times() != null;
    Labels.setShown(site, hasSites);
    Labels.setShown(worker, hasWorkers);
    Labels.setShown(
        Objects.requireNonNull(buttons.get(QuickFault.SLOW_LINK)), !hasSites && !hasWorkers);
    Labels.setShown(
        Objects.requireNonNull(buttons.get(QuickFault.SPLIT_NETWORK)), !hasSites || !hasWorkers);
    if (hasWorkers) {
      worker.show(i18n, WorkerMsg.FREEZE_ACTIVE, freezeWorker());
    }
    site.show(i18n, SiteMsg.LOSE_A_SITE, SiteMsg.LOSE_A_SITE_MEANS, true);
    buttons.forEach((fault, button) -> {
      Optional<ActionItem> item = item(fault);
      Optional<Command> possible = item.filter(ActionItem::isPossible).map(ActionItem::command);
      String line =
          i18n.text(
              item.map(ActionItem::statusText)
                  .orElseGet(() -> fault.unavailableReason(display.latest())));
      button.show(i18n.text(fault.label()), line, possible.isPresent());
      if (fault == previewed) {
        preview.setText(line);
        display.previewedProperty().set(possible.orElse(null));
      }
    });
    custom.show(i18n, FrameMsg.CUSTOM, FrameMsg.CUSTOM_MEANS, true);
  }
}
