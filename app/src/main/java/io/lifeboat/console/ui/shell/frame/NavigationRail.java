package io.lifeboat.console.ui.shell.frame;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.panel.Page;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Leads to the pages and to the window's tools. In a narrow window it shows only icons. */
public final class NavigationRail extends VBox {
  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");

  private static final List<ShellCommand> SETTINGS =
      List.of(
          ShellCommand.DETAILS,
          ShellCommand.THEME,
          ShellCommand.LARGER,
          ShellCommand.SMALLER,
          ShellCommand.NORMAL_SIZE,
          ShellCommand.REDUCE_MOTION,
          ShellCommand.FULL_SCREEN,
          ShellCommand.HELP);

  private final Deck pages;
  private final I18n i18n;
  private final Consumer<ShellCommand> run;
  private final VBox entries = new VBox();
  private final Map<Page, Node> buttons = new HashMap<>();
  private List<Page> listed = List.of();

  /** Creates a rail without pages. */
  public NavigationRail(Deck pages, I18n i18n, Consumer<ShellCommand> run) {
    this.pages = pages;
    this.i18n = i18n;
    this.run = run;
    setId("rail");
    getStyleClass().add("rail");
    Label name = Labels.line("Lifeboat", "rail-title");
    ScrollPane scroll = LiveScrollPane.vertical(entries);
    scroll.setMinHeight(0);
    entries.getStyleClass().add("rail-pages");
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
            createToolButton(
                "open-help",
                MaterialDesignH.HELP_CIRCLE_OUTLINE,
                FrameMsg.HELP,
                ShellCommand.GLOSSARY),
            language,
            createSettingsButton());
  }

  public void setNarrow(boolean narrow) {
    pseudoClassStateChanged(NARROW, narrow);
  }

  /** Says above the pages whose cluster they show, if it is not the running one. */
  public void showHeading(FrameMsg text) {
    Label heading = Labels.line(i18n.bind(text), "rail-section");
    heading.setMaxWidth(Double.MAX_VALUE);
    getChildren().add(1, heading);
  }

  /** Lists these pages. */
  public void show(List<Page> inUse) {
    if (!inUse.equals(listed)) {
      listed = inUse;
      entries
          .getChildren()
          .setAll(inUse.stream().map(page -> buttons.computeIfAbsent(page, this::entry)).toList());
    }
  }

  /** The badge lies on top of the button, so that it moves nothing. */
  private Node entry(Page page) {
    Deck.Entry entry = pages.entry(page.id()).orElseThrow();
    ToggleButton button = pages.button(entry);
    StackPane both =
        new StackPane(
            applyStyle(Buttons.withIcon(button, button.getId(), page.icon(), entry.name())),
            Deck.badge(entry));
    both.setAlignment(Pos.TOP_LEFT);
    return both;
  }

  private Button createToolButton(String id, Ikon icon, MessageKey name, ShellCommand command) {
    Button button =
        applyStyle(Buttons.icon(id, icon, i18n.bind(command.message()), () -> run.accept(command)));
    button.textProperty().bind(i18n.bind(name));
    return button;
  }

  private Button createSettingsButton() {
    Button button =
        applyStyle(
            Buttons.withIcon(
                new Button(),
                "settings",
                MaterialDesignC.COG_OUTLINE,
                i18n.bind(FrameMsg.SETTINGS)));
    button.textProperty().bind(i18n.bind(FrameMsg.SETTINGS));
    Lazy<ContextMenu> menu =
        new Lazy<>(
            () -> new ContextMenu(SETTINGS.stream().map(this::item).toArray(MenuItem[]::new)));
    button.setOnAction(e -> {
      if (menu.get().isShowing()) {
        menu.get().hide();
      } else {
        menu.get().show(button, Side.RIGHT, 0, 0);
      }
    });
    return button;
  }

  private MenuItem item(ShellCommand command) {
    String keys = command.keys().isEmpty() ? "" : "  (" + command.keys() + ")";
    return Buttons.menuItem(
        "setting-" + kebabCase(command),
        i18n.bind(command.message()).concat(keys),
        () -> run.accept(command));
  }

  private static <T extends ButtonBase> T applyStyle(T button) {
    button.getStyleClass().add("rail-button");
    button.setMaxWidth(Double.MAX_VALUE);
    return button;
  }
}
