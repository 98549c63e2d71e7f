package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.pages.cluster.RingLayout.Position;
import io.lifeboat.console.ui.pages.cluster.RingViewModel.Edge;
import io.lifeboat.console.ui.side.faults.FaultForm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.event.EventTarget;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Side;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * The ring: cached links below, one canvas of messages, nodes as scene-graph nodes on top. Every
 * node keeps its place permanently.
 */
public final class RingView extends Region {
  /** On the stage, a node that the speaker has picked keeps its halo for this long. */
  private static final long PICKED_NANOS = 3_000_000_000L;

  private final Display display;
  private final I18n i18n;
  private final EdgeLayer edgeLayer = new EdgeLayer();
  private final ParticleLayer particleLayer = new ParticleLayer();
  private final ElectionLayer electionLayer;
  private final ClientGauge gauge;
  private final Pane cardLayer = new Pane();
  private final Label client;
  private final Label caption = Labels.plain("caption");
  private final Label legend;
  private final Label notice = Labels.plain("notice-line");
  private final Map<NodeId, NodeCardView> cards = new LinkedHashMap<>();
  private final ParticleField field = new ParticleField(7);
  private final CutLayer cutLayer = new CutLayer();
  private final SideLayer sideLayer;
  private final PreviewLayer previewLayer;
  private final PartitionGesture partitionGesture;
  private final LinkHover hover;
  private final RingMenus menus;
  private final ContextMenu menu = new ContextMenu();
  private Palette palette;
  private RingLayout layout = new RingLayout(List.of(), 0, 0, 40);

  /** Whether the marks must be drawn even if none moves. */
  private boolean hasNewMarks;

  private List<Edge> edges = List.of();
  private @Nullable RingViewModel last;
  private boolean resting;
  private long pickedNanos;
  private List<Object> drawnSides = List.of();
  private List<Object> drawnPreview = List.of();

  public RingView(ViewContext context) {
    Palette palette = context.appearance().theme().palette();
    this.display = context.display();
    this.i18n = context.i18n();
    this.palette = palette;
    this.partitionGesture = new PartitionGesture(context, cutLayer, () -> layout);
    this.hover = new LinkHover(i18n, display::shown);
    this.menus = new RingMenus(context);
    this.gauge = new ClientGauge(i18n);
    this.electionLayer = new ElectionLayer(i18n);
    sideLayer = new SideLayer("side", i18n);
    previewLayer = new PreviewLayer(i18n);
    setId("overview");
    getStyleClass().add("overview");
    cardLayer.setPickOnBounds(false);
    client = Labels.line(i18n.bind(UiMsg.CLIENT_MARK), "client-mark");
    client.setId("node-client");
    client.setAccessibleRole(AccessibleRole.TEXT);
    client.setTooltip(Tooltips.bound(i18n.bind(UiMsg.CLIENT_TOOLTIP)));
    caption.setId("overview-caption");
    caption.setManaged(false);
    legend = Labels.line(i18n.bind(UiMsg.OVERVIEW_LEGEND), "caption");
    legend.setId("overview-legend");
    notice.setId("overview-notice");
    notice.setWrapText(true);
    client.setCache(true);
    caption.setCache(true);
    legend.setCache(true);
    getChildren()
        .addAll(
            sideLayer,
            previewLayer.backgroundLayer(),
            cutLayer.backgroundLayer(),
            edgeLayer,
            particleLayer,
            client);
    getChildren().addAll(gauge.nodes());
    getChildren().addAll(cardLayer, electionLayer, previewLayer, caption, legend, notice);
    getChildren().addAll(cutLayer, hover);
    caption.visibleProperty().bind(display.presentingProperty().not());
    installDrawingHandlers();
    installLinkHandlers();
    display
        .selectedProperty()
        .addListener(
            (o, was, is) -> {
              pickedNanos = System.nanoTime();
              markSelection();
            });
    display.previewedProperty().addListener((o, was, is) -> requestLayout());
    display
        .presentingProperty()
        .addListener((o, was, is) -> pickedNanos = System.nanoTime() - PICKED_NANOS);
    setMinSize(320, 210);
  }

  private void installDrawingHandlers() {
    setOnMousePressed(
        e -> {
          if (e.getButton() == MouseButton.PRIMARY) {
            menu.hide();
            partitionGesture.onMousePressed(e.getX(), e.getY());
          } else {
            partitionGesture.cancel();
          }
        });
    setOnMouseDragged(
        e -> {
          hover.hide();
          partitionGesture.onMouseDragged(e.getX(), e.getY());
        });
    setOnMouseReleased(
        e -> {
          if (e.getButton() == MouseButton.PRIMARY) {
            partitionGesture.onMouseReleased();
          }
        });
  }

  private void installLinkHandlers() {
    setOnMouseMoved(
        e -> {
          if (isOverNodeOrElection(e.getTarget()) || menu.isShowing()) {
            hover.hide();
          } else {
            hover.onMouseMoved(layout, edges, e.getX(), e.getY());
          }
        });
    setOnMouseExited(e -> hover.hide());
    setOnMouseClicked(
        e -> {
          if (e.getButton() == MouseButton.PRIMARY
              && e.isStillSincePress()
              && !isOverNodeOrElection(e.getTarget())
              && !display.presentingProperty().get()) {
            LinkHit.at(layout, edges, e.getX(), e.getY())
                .ifPresent(
                    pick -> {
                      hover.hide();
                      menus.openLinks(pick.edge());
                    });
          }
        });
    setOnContextMenuRequested(
        e ->
            LinkHit.at(layout, edges, e.getX(), e.getY())
                .ifPresent(
                    pick -> {
                      hover.hide();
                      menus.fill(menu, pick.edge());
                      menu.show(this, e.getScreenX(), e.getScreenY());
                      e.consume();
                    }));
  }

  private static boolean isOverNodeOrElection(EventTarget target) {
    Node at = target instanceof Node node ? node : null;
    while (at != null && !(at instanceof NodeCardView) && !(at instanceof ElectionLayer)) {
      at = at.getParent();
    }
    return at != null;
  }

  /** Sets the handler that opens the fault form. */
  public void setOnOpenFaultForm(Consumer<FaultForm> listener) {
    menus.setOnOpenFaultForm(listener);
  }

  /** Sets the handler that shows links in the matrix. */
  public void setOnOpenLinks(Consumer<Set<Link>> listener) {
    menus.setOnOpenLinks(listener);
  }

  /** Forgets a partition that is being drawn; returns whether there was one. */
  public boolean cancelDrawing() {
    return partitionGesture.cancel();
  }

  public void setPalette(Palette palette) {
    this.palette = palette;
    particleLayer.draw(field, layout, palette);
  }

  /**
   * Applies changes of marks and links immediately, so that elections are not delayed. Figures wait
   * for the next {@link #show}.
   */
  public void showImmediately(ConsoleState state) {
    updateTraffic(state);
    RingViewModel model = RingViewModel.of(state);
    RingViewModel before = last;
    if (before == null || !model.hasSameAppearance(before)) {
      render(model);
    }
  }

  private void updateTraffic(ConsoleState state) {
    if (field.clearIfDiscontinuous(state)) {
      particleLayer.draw(field, layout, palette);
    }
    if (!resting && !display.reduceMotionProperty().get() && !display.frozenProperty().get()) {
      field.addTraffic(state.traffic());
      field.update(state);
      hasNewMarks = true;
    }
  }

  /** Updates the view; does nothing when nothing changed. */
  public void show(ConsoleState state) {
    updateTraffic(state);
    markSelection();
    electionLayer.show(state);
    gauge.show(state);
    showCaption();
    RingViewModel model = RingViewModel.of(state);
    if (!model.equals(last)) {
      render(model);
    }
  }

  /** Draws everything again, in another language or another look. */
  public void refresh() {
    electionLayer.draw();
    drawnSides = List.of();
    if (last != null) {
      render(last);
      requestLayout();
    }
  }

  private void render(RingViewModel model) {
    boolean sameNodes =
        model.cards().stream()
            .map(NodeCardModel::node)
            .toList()
            .equals(List.copyOf(cards.keySet()));
    if (!sameNodes) {
      rebuildCards(model);
    }
    boolean fits = sameNodes && last != null && model.hasSameAppearance(last);
    for (NodeCardModel card : model.cards()) {
      fits &= Objects.requireNonNull(cards.get(card.node())).show(card, i18n);
    }
    notice.setText(model.notice() == null ? "" : i18n.text(model.notice()));
    notice.setVisible(model.notice() != null);
    hover.refresh(layout);
    client.setVisible(!model.cards().isEmpty());
    boolean edgesChanged = !model.edges().equals(edges);
    edges = model.edges();
    last = model;
    showCaption();
    if (edgesChanged) {
      edgeLayer.draw(edges, layout);
    }
    if (!fits) {
      requestLayout();
    }
  }

  private void rebuildCards(RingViewModel model) {
    cards.clear();
    cardLayer.getChildren().clear();
    for (NodeCardModel card : model.cards()) {
      NodeCardView view = new NodeCardView(card.node());
      installCardHandlers(view);
      cards.put(card.node(), view);
      cardLayer.getChildren().addAll(view, view.note());
    }
    markSelection();
  }

  private void installCardHandlers(NodeCardView card) {
    card.setOnFire(() -> activateCard(card));
    card.setOnMousePressed(
        e -> {
          card.requestFocus();
          display.pick(card.node());
          if (e.getButton() == MouseButton.PRIMARY) {
            menu.hide();
          }
          // A line that starts on a node would run through it.
          e.consume();
        });
    card.setOnContextMenuRequested(
        e -> {
          menus.fill(menu, card.node());
          if (e.isKeyboardTrigger()) {
            menu.show(card, Side.BOTTOM, 0, 0);
          } else {
            menu.show(card, e.getScreenX(), e.getScreenY());
          }
          e.consume();
        });
    card.setOnKeyPressed(
        e -> {
          if (e.getCode() == KeyCode.ENTER) {
            activateCard(card);
            e.consume();
          }
        });
  }

  /**
   * Selects the node; if it is selected already, opens its menu. The focus alone selects nothing:
   * it also moves when a panel closes or a button is disabled.
   */
  private void activateCard(NodeCardView card) {
    if (card.node().equals(display.selected())) {
      menus.fill(menu, card.node());
      menu.show(card, Side.BOTTOM, 0, 0);
    } else {
      display.pick(card.node());
    }
  }

  private void markSelection() {
    boolean shown =
        !display.presentingProperty().get() || System.nanoTime() - pickedNanos < PICKED_NANOS;
    for (NodeCardView card : cards.values()) {
      card.setSelected(shown && card.node().equals(display.selected()));
    }
  }

  /**
   * One frame of the messages in flight.
   *
   * @param adds whether more messages set out; those on their way arrive in any case
   * @return whether there is more to move in the next frame
   */
  public boolean renderFrame(double seconds, double pace, boolean adds) {
    if (display.frozenProperty().get()) {
      return false;
    }
    boolean still = display.reduceMotionProperty().get();
    if (still) {
      field.clear();
    }
    if (adds == resting && !still) {
      resting = !adds;
      showCaption();
    }
    boolean moved = field.isMoving(pace);
    field.advance(seconds, pace);
    if (moved || still || hasNewMarks) {
      hasNewMarks = false;
      particleLayer.draw(field, layout, palette);
    }
    return !still && ((adds && pace > 0) || field.isMoving(pace));
  }

  private void showCaption() {
    RingViewModel model = last;
    if (model == null) {
      return;
    }
    String text =
        i18n.text(
            electionLayer.hasTimers() ? Text.of(LogMsg.TIMER_ESTIMATE) : model.caption(resting));
    // Moves the legend aside for long labels, but not for a change of one digit.
    boolean longer = Math.abs(text.length() - caption.getText().length()) > 4;
    caption.setText(text);
    if (longer) {
      requestLayout();
    }
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    double height = getHeight();
    double captionHeight = caption.prefHeight(width - 24);
    caption.resizeRelocate(12, height - captionHeight - 6, width - 24, captionHeight);
    double legendWidth = legend.prefWidth(-1);
    legend.setVisible(caption.isVisible() && caption.prefWidth(-1) + legendWidth + 48 < width);
    legend.resizeRelocate(
        width - legendWidth - 12, height - captionHeight - 6, legendWidth, captionHeight);
    notice.resizeRelocate(12, 8, width - 24, notice.prefHeight(width - 24));
    layOutRing(
        width, Math.max(120, height - (caption.isVisible() ? captionHeight + 6 : 0)), height);
  }

  private void layOutRing(double width, double room, double height) {
    RingLayout next = RingLayout.of(positionCount(), width, room, client.getFont().getSize());
    cardLayer.resizeRelocate(0, 0, width, height);
    cutLayer.resizeRelocate(0, 0, width, height);
    hover.resizeRelocate(0, 0, width, height);
    if (!next.equals(layout)) {
      layout = next;
      // A frozen display has no next frame that would move the marks to their links.
      particleLayer.resizeToRing(layout);
      particleLayer.draw(field, layout, palette);
      edgeLayer.draw(edges, layout);
    }
    List<Bounds> taken = new ArrayList<>();
    for (Position place : layout.places()) {
      NodeCardView card = cards.get(place.node());
      if (card != null) {
        card.place(place, layout.mark(), width);
        taken.addAll(card.parts());
      }
    }
    partitionGesture.refresh();
    double w = client.prefWidth(-1);
    double h = client.prefHeight(-1);
    client.resizeRelocate(layout.centreX() - w / 2, layout.centreY() - h / 2, w, h);
    taken.add(client.getBoundsInParent());
    // A side of a partition may have its name in the same corner.
    boolean isSplit = last != null && !last.sides().equals(PartitionSides.NONE);
    List<Bounds> figures =
        gauge.place(
            client.getBoundsInParent(),
            (notice.isVisible() ? notice.getHeight() + 14 : 10) + (isSplit ? h : 0));
    Bounds area = new BoundingBox(0, 0, width, room);
    drawRegions(area, taken);
    taken.addAll(figures);
    electionLayer.setRingLayout(layout, area, taken);
  }

  /** Regions are large, so they are drawn again only when they change. */
  private void drawRegions(Bounds area, List<Bounds> taken) {
    PartitionSides sides = last == null ? PartitionSides.NONE : last.sides();
    List<Object> wanted = List.of(sides, layout, area);
    if (!wanted.equals(drawnSides)) {
      drawnSides = wanted;
      sideLayer.draw(sides, layout, area, taken);
    }
    Command previewed = display.previewedProperty().get();
    wanted = List.of(Optional.ofNullable(previewed), wanted);
    if (!wanted.equals(drawnPreview)) {
      drawnPreview = wanted;
      previewLayer.draw(previewed, display.shown(), layout, area, taken);
      sideLayer.setVisible(!previewLayer.hasSides());
    }
  }

  /** The highest node number. A removed node leaves a gap, so the others do not move. */
  private int positionCount() {
    return cards.keySet().stream().mapToInt(NodeId::number).max().orElse(0);
  }
}
