package io.lifeboat.console.ui.frame;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.control.Deck;
import io.lifeboat.console.ui.control.IconButtons;
import io.lifeboat.console.ui.control.Lazy;
import io.lifeboat.console.ui.control.LiveScrollPane;
import io.lifeboat.console.ui.i18n.FrameMsg;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.UiMsg;
import io.lifeboat.console.ui.keys.ShellCommand;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Leads to the pages and to the window's tools. In a narrow window it shows only icons. */
public final class NavigationRail extends VBox {
  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");

  private static final List<ShellCommand> SETTINGS =
      List.of(
          ShellCommand.THEME,
          ShellCommand.LARGER,
          ShellCommand.SMALLER,
          ShellCommand.NORMAL_SIZE,
          ShellCommand.REDUCE_MOTION,
          ShellCommand.FULL_SCREEN,
          ShellCommand.HELP,
          ShellCommand.GLOSSARY);

  private final Deck pages;
  private final I18n i18n;
  private final Consumer<ShellCommand> run;
  private final VBox entries = new VBox();
  private FrameMsg clusterSection = FrameMsg.SECTION_LIVE;

  public NavigationRail(Deck pages, I18n i18n, Consumer<ShellCommand> run) {
    this.pages = pages;
    this.i18n = i18n;
    this.run = run;
    setId("rail");
    getStyleClass().add("rail");
    Label name = new Label("Lifeboat");
    name.getStyleClass().add("rail-title");
    ScrollPane scroll = new LiveScrollPane(entries);
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.setMinHeight(0);
    VBox.setVgrow(scroll, Priority.ALWAYS);
    Button language =
        createToolButton(
            "language", MaterialDesignT.TRANSLATE, UiMsg.CMD_LANGUAGE, ShellCommand.LANGUAGE);
    language
        .textProperty()
        .bind(i18n.languageProperty().map(now -> i18n.nextLanguage().nativeName()));
    getChildren()
        .addAll(
            name,
            scroll,
            createToolButton(
                "presentation",
                MaterialDesignP.PRESENTATION,
                FrameMsg.PRESENT,
                ShellCommand.PRESENTATION),
            createToolButton(
                "open-palette", MaterialDesignM.MAGNIFY, FrameMsg.SEARCH, ShellCommand.PALETTE),
            language,
            createSettingsButton());
    pages.entries().subscribe(this::rebuildEntries);
    rebuildEntries();
  }

  public void setNarrow(boolean narrow) {
    pseudoClassStateChanged(NARROW, narrow);
  }

  /** Replaces the heading of the cluster's pages, in a window that is not live. */
  public void setClusterSection(FrameMsg heading) {
    clusterSection = heading;
    rebuildEntries();
  }

  private void rebuildEntries() {
    entries.getChildren().clear();
    FrameMsg section = null;
    for (Page page : Page.values()) {
      Optional<Deck.Entry> entry =
          pages.entries().stream().filter(each -> each.id().equals(page.id())).findFirst();
      if (entry.isPresent()) {
        if (page.section() != section) {
          section = page.section();
          entries
              .getChildren()
              .add(heading(section == FrameMsg.SECTION_LIVE ? clusterSection : section));
        }
        entries.getChildren().add(entry(page, entry.get()));
      }
    }
  }

  private Label heading(FrameMsg section) {
    Label heading = new Label();
    heading.getStyleClass().add("rail-section");
    heading.textProperty().bind(i18n.bind(section));
    heading.setMaxWidth(Double.MAX_VALUE);
    return heading;
  }

  /** The badge lies on top of the button, so that it moves nothing. */
  private Node entry(Page page, Deck.Entry entry) {
    ToggleButton button = pages.button(entry);
    StackPane both =
        new StackPane(
            applyStyle(IconButtons.of(button, button.getId(), page.icon(), entry.name())),
            Deck.badge(entry));
    both.setAlignment(Pos.TOP_LEFT);
    return both;
  }

  private Button createToolButton(String id, Ikon icon, MessageKey name, ShellCommand command) {
    Button button =
        applyStyle(IconButtons.of(new Button(), id, icon, i18n.bind(command.message())));
    button.textProperty().bind(i18n.bind(name));
    button.setOnAction(e -> run.accept(command));
    return button;
  }

  private Button createSettingsButton() {
    Button button =
        applyStyle(
            IconButtons.of(
                new Button(),
                "settings",
                MaterialDesignC.COG_OUTLINE,
                i18n.bind(FrameMsg.SETTINGS)));
    button.textProperty().bind(i18n.bind(FrameMsg.SETTINGS));
    Lazy<ContextMenu> menu =
        new Lazy<>(
            () -> new ContextMenu(SETTINGS.stream().map(this::item).toArray(MenuItem[]::new)));
    button.setOnAction(e -> menu.get().show(button, Side.RIGHT, 0, 0));
    return button;
  }

  private MenuItem item(ShellCommand command) {
    MenuItem item = new MenuItem();
    item.setId("setting-" + command.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    String keys = command.keys().isEmpty() ? "" : "  (" + command.keys() + ")";
    item.textProperty().bind(i18n.bind(command.message()).concat(keys));
    item.setOnAction(e -> run.accept(command));
    return item;
  }

  private static <T extends ButtonBase> T applyStyle(T button) {
    button.getStyleClass().add("rail-button");
    button.setMaxWidth(Double.MAX_VALUE);
    return button;
  }
}
