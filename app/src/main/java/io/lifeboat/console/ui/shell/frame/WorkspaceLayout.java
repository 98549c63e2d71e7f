package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import java.util.HashSet;
import java.util.Set;
import javafx.beans.value.ObservableDoubleValue;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;

/**
 * Lays out the page, the dock below it and the side next to both. Pages on which nodes are broken
 * have room for the side and the dock, the others start without them. Each page remembers what the
 * user shows or hides.
 */
public final class WorkspaceLayout {
  private final Deck pages;
  private final BorderPane pagePlace;
  private final ScrollPane crowded = new LiveScrollPane();
  private final Region side;
  private final Region dock;
  private final StableSplitPane withDock;
  private final StableSplitPane withSide;
  private final Set<String> madeForPanels;
  private final Set<String> pagesWithSide;
  private final Set<String> pagesWithDock;
  private boolean presenting;
  private boolean isDockCompact;
  private boolean hasWorkers;

  /**
   * Arranges the parts.
   *
   * @param madeForPanels the ids of the pages that start with the side and the dock
   */
  public WorkspaceLayout(
      Deck pages,
      Region side,
      Region dock,
      Set<String> madeForPanels,
      ObservableDoubleValue textScale) {
    this.madeForPanels = Set.copyOf(madeForPanels);
    pagesWithSide = new HashSet<>(madeForPanels);
    pagesWithDock = new HashSet<>(madeForPanels);
    this.pages = pages;
    this.side = side;
    this.dock = dock;
    pagePlace = new BorderPane(pages);
    crowded.setId("crowded-page");
    crowded.setFitToWidth(true);
    crowded.setFitToHeight(true);
    withDock =
        new StableSplitPane(
            Orientation.VERTICAL, pagePlace, dock, height -> pageHeight(height, textScale.get()));
    textScale.subscribe(withDock::placeAgain);
    withSide =
        new StableSplitPane(Orientation.HORIZONTAL, withDock, side, WorkspaceLayout::pageWidth);
    // In a low window the panels give way, or the footer would be pushed out.
    withSide.setMinSize(0, 0);
    dock.setMinSize(0, 0);
    pages.selectedProperty().subscribe(this::arrange);
  }

  /** By default the side is as wide as its buttons need, and the page gets the rest. */
  private static double pageWidth(double width) {
    return Math.max(0.5, 1 - Math.clamp(width * 0.28, 336, 460) / width);
  }

  private double pageHeight(double height, double textScale) {
    if (isDockCompact) {
      double rows =
          hasWorkers ? Math.clamp(height * 0.3, 180, 280) : Math.clamp(height * 0.21, 150, 190);
      return Math.max(0.5, 1 - rows * textScale / height);
    }
    // In a low window, the timeline gets what the ring can spare, until five lanes are readable.
    double dock =
        Math.max(Math.clamp(height - 360 * textScale, 170, 215), Math.min(height * 0.3, 330));
    return Math.max(0.5, 1 - dock / height);
  }

  public Node pane() {
    return withSide;
  }

  /** Shows only the page during a presentation. */
  public void setPresenting(boolean on) {
    presenting = on;
    arrange();
  }

  public boolean hasSide(String page) {
    return pagesWithSide.contains(page);
  }

  public void addSide(String page) {
    pagesWithSide.add(page);
    arrange();
  }

  /** Hides the side on the current page. */
  public void hideSide() {
    pagesWithSide.remove(pages.selected());
    arrange();
  }

  /**
   * Gives the dock only the height of the rows of Last minute, unless the user has chosen another
   * one.
   */
  public void setDockCompact(boolean on, boolean withWorkers) {
    if (isDockCompact != on || hasWorkers != withWorkers) {
      isDockCompact = on;
      hasWorkers = withWorkers;
      withDock.placeAgain();
    }
  }

  public void toggleSide() {
    toggle(pagesWithSide);
  }

  public void toggleDock() {
    toggle(pagesWithDock);
  }

  private void toggle(Set<String> showing) {
    if (!showing.remove(pages.selected())) {
      showing.add(pages.selected());
    }
    arrange();
  }

  /** Shows the side or the dock on the current page, if this deck lies in it. */
  public void reveal(Deck deck) {
    if (!deck.equals(pages)) {
      (deck.equals(dock) ? pagesWithDock : pagesWithSide).add(pages.selected());
      arrange();
    }
  }

  private void arrange() {
    show(withSide, side, pagesWithSide);
    show(withDock, dock, pagesWithDock);
    boolean hasPanel = withSide.getItems().size() > 1 || withDock.getItems().size() > 1;
    setCrowded(hasPanel && !madeForPanels.contains(pages.selected()));
  }

  /** A page that is made for the whole window scrolls when the panels leave it too little room. */
  private void setCrowded(boolean isCrowded) {
    if (isCrowded != crowded.equals(pagePlace.getCenter())) {
      pagePlace.setCenter(null);
      crowded.setContent(isCrowded ? new BorderPane(pages) : null);
      pagePlace.setCenter(isCrowded ? crowded : pages);
    }
  }

  private void show(SplitPane pane, Node panel, Set<String> showing) {
    if (presenting || !showing.contains(pages.selected())) {
      pane.getItems().remove(panel);
    } else if (!pane.getItems().contains(panel)) {
      pane.getItems().add(panel);
    }
  }

  StableSplitPane withDock() {
    return withDock;
  }

  StableSplitPane withSide() {
    return withSide;
  }
}
