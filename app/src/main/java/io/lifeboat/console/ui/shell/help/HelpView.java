package io.lifeboat.console.ui.shell.help;

import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.training.glossary.Term;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.SearchOverlay;
import io.lifeboat.console.ui.kit.control.TabGroup;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.HelpMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.shell.glossary.GlossaryView;
import io.lifeboat.console.ui.shell.glossary.ShowMeOffer;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/** The help, with a tab each for the primer, the glossary and the keys. */
public final class HelpView extends SearchOverlay {
  private final I18n i18n;
  private final Display display;
  private final ShowMeOffer showMe;
  private final GlossaryView glossary;
  private final TabGroup tabs = new TabGroup("help");
  private final StackPane primerPlace = new StackPane();
  private final ScrollPane keys = LiveScrollPane.vertical(new Region());
  private @Nullable PrimerView primer;

  /** Its tabs, in their order. */
  public enum Tab {
    PRIMER,
    GLOSSARY,
    KEYS;

    private String id() {
      return "help-" + name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Creates the closed help.
   *
   * @param screen the node whose terms the glossary lists first
   * @param panels the visible panels
   */
  public HelpView(
      ViewContext context,
      ShowMeOffer showMe,
      Node screen,
      Supplier<List<GlossaryView.PanelDescription>> panels) {
    super("help");
    i18n = context.i18n();
    display = context.display();
    this.showMe = showMe;
    glossary = new GlossaryView(i18n, showMe, screen, panels);
    keys.setFocusTraversable(false);
    tabs.add(Tab.PRIMER.id(), i18n.bind(HelpMsg.PRIMER), primerPlace);
    tabs.add(Tab.GLOSSARY.id(), i18n.bind(HelpMsg.GLOSSARY), glossary);
    tabs.add(Tab.KEYS.id(), i18n.bind(HelpMsg.KEYS), keys);
    Label version = Labels.of("Lifeboat " + Versions.lifeboat(), "muted");
    tabs.addTool(Boxes.uncut(Labels.withId(version, "help-version")));
    tabs.addTool(Buttons.close("help-close", i18n, this::close));
    tabs.getStyleClass().add("overlay-box");
    tabs.setMinSize(0, 0);
    Boxes.addWhenShown(this, tabs);
    tabs.selectedProperty().subscribe(this::enterTab);
    addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    i18n.languageProperty()
        .subscribe(() -> {
          primer = null;
          if (isShowing(Tab.PRIMER)) {
            enterTab();
          }
        });
  }

  public boolean isShowing(Tab tab) {
    return isVisible() && tabs.selected().equals(tab.id());
  }

  public void open(Tab tab) {
    if (!isVisible()) {
      rememberFocus();
    }
    tabs.select(tab.id());
    setVisible(true);
    enterTab();
  }

  /** Opens the glossary at a term. */
  public void openTerm(Term term) {
    open(Tab.GLOSSARY);
    glossary.select(term);
  }

  /** Opens the primer at a section; 0 is its start. */
  public void openSection(int number) {
    open(Tab.PRIMER);
    // The sections must have their places before the page scrolls.
    getParent().applyCss();
    getScene().getRoot().layout();
    primer().showSection(number);
  }

  private void enterTab() {
    if (!isVisible()) {
      return;
    }
    requestFocus();
    if (isShowing(Tab.GLOSSARY)) {
      glossary.reset();
    } else if (isShowing(Tab.KEYS)) {
      keys.setContent(new KeysView(i18n, display.presentingProperty().get()));
    } else {
      primerPlace.getChildren().setAll(primer());
    }
  }

  private PrimerView primer() {
    if (primer == null) {
      primer = new PrimerView(i18n.language(), showMe, this::openTerm);
    }
    return primer;
  }

  @Override
  protected void onKeyPressed(KeyEvent e) {
    KeyCode key = e.getCode();
    if (key == KeyCode.TAB) {
      FxThread.later(this::keepFocus);
    } else if ((key == KeyCode.LEFT || key == KeyCode.RIGHT) && !isSearching()) {
      switchTab(key == KeyCode.LEFT ? -1 : 1);
      e.consume();
    } else if (isShowing(Tab.GLOSSARY)) {
      super.onKeyPressed(e);
    } else if (ScrollKeys.apply(key, isShowing(Tab.KEYS) ? keys : primer().scroll())) {
      e.consume();
    }
  }

  private boolean isSearching() {
    return isShowing(Tab.GLOSSARY) && glossary.hasQuery();
  }

  private void switchTab(int by) {
    List<String> ids = tabs.entries().stream().map(Deck.Entry::id).toList();
    tabs.select(ids.get(Math.floorMod(ids.indexOf(tabs.selected()) + by, ids.size())));
  }

  /** Tab must not reach a button behind the help, which Space would then press. */
  private void keepFocus() {
    if (isVisible() && !isFocusWithin()) {
      tabs.lookup(".deck-button").requestFocus();
    }
  }

  @Override
  protected void moveSelection(int by) {
    glossary.moveSelection(by);
  }
}
