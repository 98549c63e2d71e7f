package io.lifeboat.console.ui.shell;

import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.shell.frame.FooterView;
import io.lifeboat.console.ui.shell.frame.NavigationRail;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.shell.frame.WorkspaceLayout;
import io.lifeboat.console.ui.shell.status.StatusBand;
import io.lifeboat.console.ui.stage.PresentationHost;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/** Lays out a window: the rail, the status band, the page with its panels, and the footer. */
final class WindowBody extends BorderPane implements PresentationHost {
  /** Below this width, in units of the text size, the rail and the band save room. */
  private static final double NARROW_EMS = 98;

  /** From this width on, the pages have larger type, so that they use the room. */
  private static final double WIDE_EMS = 132;

  private static final PseudoClass WIDE = PseudoClass.getPseudoClass("wide");
  private static final PseudoClass FROZEN = PseudoClass.getPseudoClass("frozen");

  private final Panels panels;
  private final WorkspaceLayout workspace;
  private final NavigationRail rail;
  private final VBox head;
  private final StackPane page;
  private final BorderPane stage;
  private final List<Node> chrome;
  private final Parts parts;
  private @Nullable Node cover;
  private boolean isPresenting;
  private boolean takesScreen = true;

  /**
   * The parts of a window.
   *
   * @param foot holds the footer, and the bar of a replay
   */
  record Parts(
      NavigationRail rail,
      StatusBand band,
      WorkspaceLayout workspace,
      VBox foot,
      FooterView footer) {}

  WindowBody(Parts parts, Panels panels, Display display, Appearance appearance) {
    this.panels = panels;
    this.parts = parts;
    workspace = parts.workspace;
    rail = parts.rail;
    setId("console");
    getStyleClass().add("console");
    head = new VBox(parts.band);
    page = new StackPane(workspace.pane());
    page.setMinSize(0, 0);
    stage = new BorderPane(page);
    stage.setMinSize(0, 0);
    parts.foot.getChildren().add(parts.footer);
    BorderPane main = new BorderPane(stage, head, null, parts.foot, null);
    main.setMinSize(0, 0);
    setLeft(parts.rail);
    setCenter(main);
    chrome = List.of(parts.rail, head, parts.footer);
    Runnable fit =
        () -> {
          double ems = getWidth() / Themes.textPx(appearance.textScale());
          boolean narrow = getWidth() < NARROW_EMS * Themes.textPx(appearance.normalTextScale());
          pseudoClassStateChanged(WIDE, ems >= WIDE_EMS);
          parts.rail.setNarrow(narrow);
          parts.band.setNarrow(narrow);
        };
    widthProperty().subscribe(fit);
    appearance.textScaleProperty().subscribe(fit);
    display.frozenProperty().subscribe(frozen -> pseudoClassStateChanged(FROZEN, frozen));
  }

  /** Frames the window, with a banner at its top. */
  void markNotLive(Node banner) {
    setTop(banner);
    pseudoClassStateChanged(PseudoClass.getPseudoClass("not-live"), true);
  }

  /** Shows a control below the status band, on every page. */
  void showAbovePage(Node control) {
    head.getChildren().add(control);
  }

  /** Shows this instead of the rail, the band, the pages and the footer; null shows them again. */
  void setCover(@Nullable Node next) {
    if (!Objects.equals(next, cover)) {
      cover = next;
      page.getChildren().setAll(next == null ? workspace.pane() : next);
      Stream.of(rail, parts.band, parts.foot).forEach(part -> Labels.setShown(part, next == null));
    }
  }

  /** Leaves only the page and what says which moment it shows. The result undoes that. */
  Runnable hideTools() {
    List<Node> shown = Stream.<Node>of(rail, parts.footer).filter(Node::isVisible).toList();
    shown.forEach(tool -> Labels.setShown(tool, false));
    workspace.setPresenting(true);
    return () -> {
      shown.forEach(tool -> Labels.setShown(tool, true));
      workspace.setPresenting(isPresenting);
    };
  }

  /** Stops the stage from filling the screen by itself. */
  void keepWindowed() {
    takesScreen = false;
  }

  @Override
  public void setPresenting(boolean on) {
    isPresenting = on;
    workspace.setPresenting(on);
    stage.setCenter(page);
    for (Node part : chrome) {
      Labels.setShown(part, !on);
    }
    if ((takesScreen || !on)
        && getScene() != null
        && getScene().getWindow() instanceof Stage window) {
      window.setFullScreen(on);
    }
  }

  @Override
  public void showPicture(@Nullable Node picture) {
    if (!panels.isOnScreen(ClusterPage.ID) && picture == null) {
      panels.select(ClusterPage.ID);
    }
    Node next = picture == null ? page : picture;
    if (!next.equals(stage.getCenter())) {
      stage.setCenter(next);
      stage.requestFocus();
    }
  }

  @Override
  public BorderPane stage() {
    return stage;
  }
}
