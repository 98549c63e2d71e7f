package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.dock.Dock;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.cluster.RingView;
import io.lifeboat.console.ui.pages.data.DataPage;
import io.lifeboat.console.ui.pages.hosts.ProcessesOffer;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.shell.frame.WorkspaceLayout;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.side.SideTabs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The pages, the dock and the side of a window, and their arrangement. */
final class ConsolePanels {
  /** The panels in which most of the picture changes with every drawing. */
  private static final Set<String> COSTLY = Set.of(DataPage.ID, WindowLayout.LINKS, Dock.TIMELINE);

  private final ViewContext context;
  private final Panels registry;
  private final Deck centre;
  private final SideTabs side;
  private final Dock dock;
  private final RingView ring;
  private final ClusterPage cluster;
  private final boolean isSideOptional;
  private final List<Page> pages;
  private final WorkspaceLayout workspace;
  private final @Nullable DrillUiCoordinator drills;

  /**
   * What the panels ask of the window around them.
   *
   * @param run runs a command of the window
   */
  record Handlers(
      AlarmActions alarms,
      HealingController healing,
      ProcessesOffer processes,
      Consumer<ShellCommand> run,
      BooleanSupplier canReplay) {}

  ConsolePanels(
      ViewContext context, WindowSetup setup, WindowServices services, Handlers handlers) {
    this.context = context;
    WindowRole role = setup.role();
    registry = new Panels(context.i18n(), context.appearance(), deck -> workspace().reveal(deck));
    side = new SideTabs(context, registry, handlers.healing, !role.isTrainee());
    centre = registry.registerDeck(WindowLayout.PAGES, new Deck());
    centre.setId("page");
    ring = new RingView(context);
    cluster =
        new ClusterPage(
            context,
            ring,
            new ClusterPage.Handlers(
                side::showForm, side::showLedger, handlers.run, handlers.canReplay));
    if (!role.canInjectFaults()) {
      cluster.hideStrip();
    }
    if (role instanceof WindowRole.Viewer) {
      cluster.hideReplay();
    }
    DrillController controller = role.drills();
    drills =
        controller == null
            ? null
            : new DrillUiCoordinator(context, role, controller, registry, side.tabs());
    pages = Pages.of(context, setup, services, cluster, handlers.processes, drills);
    pages.forEach(this::register);
    centre.selectedProperty().subscribe((_, page) -> keepInRail(page));
    dock = new Dock(context, registry, handlers.alarms, side::openFaultForm, role.isTrainee());
    // The matrix explains the ring, so it opens below it.
    registry.addPlace(WindowLayout.LINKS, WindowLayout.LINKS, () -> centre.select(ClusterPage.ID));
    ring.setOnOpenFaultForm(side::openFaultForm);
    ring.setOnOpenLinks(dock::openLinks);
    workspace =
        new WorkspaceLayout(
            centre,
            side.pane(),
            dock.tabs(),
            pages.stream().filter(Page::hasSideAndDock).map(Page::id).collect(Collectors.toSet()),
            context.appearance().textScaleProperty());
    // A drill has its tasks there.
    isSideOptional = !role.isTrainee() && !(role instanceof WindowRole.Instructor);
    if (isSideOptional) {
      workspace.hideSide();
      side.tabs().addTool(Buttons.close("close-side", context.i18n(), this::closeSide));
    }
    context.display().addPickListener(_ -> showPickedNode());
  }

  private void showPickedNode() {
    boolean isOnRing = registry.isOnScreen(ClusterPage.ID);
    if ((isOnRing || side.isOpen()) && !context.display().presentingProperty().get()) {
      side.showPickedNode();
    }
  }

  /** Gives the page the room of the side; false if there is nothing to close. */
  boolean closeSide() {
    boolean closes = isSideOptional && side.isOpen();
    if (closes) {
      workspace.hideSide();
      (registry.isOnScreen(ClusterPage.ID) ? ring : centre).requestFocus();
    }
    return closes;
  }

  /** Leaves this much room for a card next to the ring, unless the card can lie on the side. */
  void keepFreeNextToRing(double width) {
    cluster.keepFree(side.isOpen() ? 0 : width);
  }

  private void register(Page page) {
    registry.add(centre, page.panel());
    page.tabs()
        .ifPresent(tabs -> {
          registry.registerDeck(page.id(), tabs.tabs());
          tabs.places().forEach((name, open) -> registry.addPlace(name, page.id(), open));
        });
  }

  /** A page that the cluster's set-up has put in the rail leaves it with that cluster. */
  private void keepInRail(String id) {
    ConsoleState state = context.display().latest();
    if (pages.stream().anyMatch(page -> page.id().equals(id) && !page.isInUse(state))) {
      context.display().openedPages().add(id);
    }
  }

  /** For operations common to all panels. */
  Panels registry() {
    return registry;
  }

  Deck centre() {
    return centre;
  }

  SideTabs side() {
    return side;
  }

  Dock dock() {
    return dock;
  }

  RingView ring() {
    return ring;
  }

  WorkspaceLayout workspace() {
    return workspace;
  }

  Optional<DrillUiCoordinator> drills() {
    return Optional.ofNullable(drills);
  }

  /** Opens the plan of recovery. A trainee has none, and gets the guidance of this alarm. */
  void openAdvice(@Nullable AlarmKey alarm) {
    if (registry.has(SideTabs.PLAN)) {
      if (registry.isOnScreen(SideTabs.PLAN)) {
        context.navigator().showMessage(context.i18n().text(PlanMsg.IS_OPEN));
      }
      registry.select(SideTabs.PLAN);
    } else {
      context.navigator().open(Dock.ALARMS);
      dock.selectAlarm(
          alarm != null
              ? alarm
              : context
                  .display()
                  .latest()
                  .visibleAlarms()
                  .standing()
                  .map(AlarmLine::key)
                  .findFirst()
                  .orElse(null));
    }
  }

  /** The pages that belong in the rail. */
  List<Page> pagesInUse(ConsoleState state) {
    Set<String> opened = context.display().openedPages();
    return pages.stream()
        .filter(page -> page.isInUse(state) || opened.contains(page.id()))
        .toList();
  }

  /** The palette entries that lead into a page or a filter. */
  List<PaletteEntry> shortcuts() {
    List<PaletteEntry> entries = new ArrayList<>();
    for (Page page : pages) {
      for (Page.Shortcut shortcut : page.shortcuts()) {
        Runnable open =
            () -> {
              registry.select(page.id());
              shortcut.action().run();
            };
        entries.add(PaletteEntry.of(context.i18n().text(shortcut.name()), "", open));
      }
    }
    entries.add(
        PaletteEntry.of(
            context.i18n().text(ClientsMsg.ROW_CLIENTS), "", () -> registry.select(Dock.CLIENTS)));
    return entries;
  }

  /**
   * Draws the panels that are on the screen.
   *
   * @param isEventful whether something happened a moment ago
   * @param skipsCostly whether the costly panels omit this drawing
   */
  void show(ConsoleState shown, long nowNanos, boolean isEventful, boolean skipsCostly) {
    for (Page page : pages) {
      long count = page.badge(context.display().latest());
      centre.setBadge(page.id(), count == 0 ? "" : context.i18n().number((double) count, 0));
    }
    side.show(shown);
    ring.setShowsSelection(side.showsNode());
    dock.update(isEventful);
    workspace.setDockCompact(dock.isCompact(), !shown.work().workers().isEmpty());
    registry.show(shown, nowNanos, skipsCostly ? COSTLY : Set.of());
  }
}
