package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.state.narration.LinkNames;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.dock.links.LinkActions;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.action.Endpoints;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionMenuItem;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.cluster.RingViewModel.Edge;
import io.lifeboat.console.ui.side.faults.FaultForm;
import io.lifeboat.console.ui.side.faults.FaultType;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/** The context menus of nodes and links, with previews and reasons for refusal. */
final class RingMenus {
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private Consumer<FaultForm> onSetUp = form -> {};
  private Consumer<Set<Link>> onOpenLinks = links -> {};

  RingMenus(ViewContext context) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
  }

  void setOnOpenFaultForm(Consumer<FaultForm> listener) {
    onSetUp = listener;
  }

  void setOnOpenLinks(Consumer<Set<Link>> listener) {
    onOpenLinks = listener;
  }

  /** Shows both directions of a link in the matrix. */
  void openLinks(Edge edge) {
    onOpenLinks.accept(Set.of(new Link(edge.a(), edge.b()), new Link(edge.b(), edge.a())));
  }

  /** A node's actions, grouped by family to fit the smallest window. */
  void fill(ContextMenu menu, NodeId node) {
    List<ActionItem> all = actions.forNode(node, duration());
    menu.getItems().clear();
    for (Family family : Family.values()) {
      List<ActionItem> items = all.stream().filter(item -> familyOf(item) == family).toList();
      Menu submenu =
          familyMenu(
              "menu-" + family.name().toLowerCase(Locale.ROOT),
              CommandKey.FAMILY.of(family),
              items);
      if (family == Family.LINKS) {
        addFaults(submenu.getItems(), linksOf(node), "");
        addLinksItem(submenu.getItems(), linksOf(node));
      } else if (family == Family.DATA) {
        actions.dataFaults(node).forEach(item -> submenu.getItems().add(entry(item, "")));
      }
      if (!items.isEmpty()) {
        menu.getItems().add(submenu);
      }
    }
    menu.getItems()
        .addAll(
            familyMenu("menu-detection", NemesisMsg.MENU_DETECTION, actions.recovery(node)),
            new SeparatorMenuItem(),
            faultFormItem(FaultForm.withTargetNode(node)));
  }

  /** Compaction has no family, because the form does not offer it. */
  private static Family familyOf(ActionItem item) {
    return Objects.requireNonNullElse(
        CommandType.of(item.command()).description().family(), Family.DATA);
  }

  private Menu familyMenu(String id, MessageKey name, List<ActionItem> items) {
    Menu menu = new Menu(i18n.text(name));
    menu.setId(id);
    menu.setMnemonicParsing(false);
    items.forEach(item -> menu.getItems().add(entry(item, "")));
    return menu;
  }

  private Set<Link> linksOf(NodeId node) {
    return LinkShapes.between(Set.of(node), Endpoints.all(display.latest()));
  }

  /** Lists actions for both directions first, then for each direction. */
  void fill(ContextMenu menu, Edge edge) {
    menu.getItems().clear();
    Link there = new Link(edge.a(), edge.b());
    Link back = new Link(edge.b(), edge.a());
    addFaults(menu.getItems(), Set.of(there, back), "");
    menu.getItems().add(new SeparatorMenuItem());
    for (Link one : List.of(there, back)) {
      Menu only = new Menu(i18n.text(NemesisMsg.MENU_ONLY, LinkNames.of(Set.of(one))));
      only.setMnemonicParsing(false);
      only.setId("menu-only-" + one.from() + "-" + one.to());
      addFaults(only.getItems(), Set.of(one), "-" + one.from());
      menu.getItems().add(only);
    }
    menu.getItems()
        .add(faultFormItem(FaultForm.of(FaultType.DELAY).withSelectedLinks(Set.of(there, back))));
    addLinksItem(menu.getItems(), Set.of(there, back));
    List<ActionItem> reverts = LinkActions.reverts(actions, Set.of(there, back), display.latest());
    if (!reverts.isEmpty()) {
      menu.getItems().add(new SeparatorMenuItem());
      reverts.forEach(item -> menu.getItems().add(entry(item, "")));
    }
  }

  private void addFaults(List<MenuItem> items, Set<Link> links, String suffix) {
    LinkActions.faults(actions, links, duration()).forEach(item -> items.add(entry(item, suffix)));
  }

  /** The stage has no dock to show the matrix in. */
  private void addLinksItem(List<MenuItem> items, Set<Link> links) {
    if (!display.presentingProperty().get()) {
      String name = i18n.text(NemesisMsg.MENU_SHOW_LINKS);
      items.add(Buttons.menuItem("menu-show-links", name, () -> onOpenLinks.accept(links)));
    }
  }

  private long duration() {
    return display.faultDurationMsProperty().get();
  }

  private MenuItem faultFormItem(FaultForm form) {
    return Buttons.menuItem(
        "menu-set-up", i18n.text(NemesisMsg.LINK_SET_UP), () -> onSetUp.accept(form));
  }

  private MenuItem entry(ActionItem item, String suffix) {
    return new ActionMenuItem("menu-" + item.id() + suffix, item, actions, i18n);
  }
}
