package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Palette;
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
import javafx.geometry.Point2D;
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
 * The ring: cached links below, one canvas of messages, nodes as scene-graph nodes on top. A node
 * leaves its place only to slide to its side of a partition.
 */
public final class RingView extends Region {
  /** Without its panel, as on the stage, a picked node keeps its halo for this long. */
  private static final long PICKED_NANOS = 3_000_000_000L;

  private static final double SLIDE_NANOS = 600e6;

  private final Display display;
  private final I18n i18n;
  private final Actions actions;
  private final EdgeLayer edgeLayer;
  private final ParticleLayer particleLayer = new ParticleLayer();
  private final ElectionLayer electionLayer;
  private final StepLayer stepLayer;
  private final ClientGauge gauge;
  private final Pane cardLayer = new Pane();
  private final Label client;
  private final Label caption = Labels.plain("caption");
  private final Label legend;
  private final Label notice = Labels.plain("notice-line");
  private final Map<NodeId, NodeCardView> cards = new LinkedHashMap<>();
  private final ParticleField field = new ParticleField(7);
  private final CutLayer cutLayer = new CutLayer();
  private final SiteLayer siteLayer;
  private final SideLayer sideLayer;
  private final SideLayer previewedSideLayer;
  private final PreviewLayer previewLayer = new PreviewLayer();
  private final PartitionGesture partitionGesture;
  private final LinkHover hover;
  private final RingMenus menus;
  private final ContextMenu menu = new ContextMenu();
  private Palette palette;

  /** Where the endpoints are in this frame. Drawing and the mouse use only this. */
  private RingLayout layout = RingLayout.EMPTY;

  /** Where they belong. Labels are placed for this, so that they do not jump during a slide. */
  private SplitLayout target = SplitLayout.EMPTY;

  /** Null without sites. */
  private @Nullable SiteLayout siteLayout;

  private SystemDescription system = SystemDescription.NONE;
  private SystemDescription arrangedSystem = SystemDescription.NONE;
  private @Nullable RingLayout slidesFrom;
  private long slideNanos;
  private List<Object> arrangedRoom = List.of();
  private PartitionSides arrangedSides = PartitionSides.NONE;

  /** Whether the marks must be drawn even if none moves. */
  private boolean hasNewMarks;

  private List<Edge> edges = List.of();
  private @Nullable RingViewModel last;
  private boolean resting;
  private boolean wasStill;
  private boolean showsSelection;
  private long pickedNanos = System.nanoTime() - PICKED_NANOS;
  private List<Object> drawnSides = List.of();
  private List<Object> drawnPreview = List.of();

  public RingView(ViewContext context) {
    Palette palette = context.appearance().theme().palette();
    this.display = context.display();
    this.i18n = context.i18n();
    this.actions = context.actions();
    edgeLayer = new EdgeLayer(i18n);
    this.palette = palette;
    this.partitionGesture = new PartitionGesture(context, cutLayer, () -> layout);
    this.hover = new LinkHover(i18n, display::shown);
    this.menus = new RingMenus(context);
    this.gauge = new ClientGauge(i18n);
    this.electionLayer = new ElectionLayer(i18n, display);
    stepLayer = new StepLayer(context);
    siteLayer = new SiteLayer(context);
    sideLayer = new SideLayer("side", i18n);
    previewedSideLayer = new SideLayer("previewed-side", i18n);
    setId("overview");
    getStyleClass().add("overview");
    cardLayer.setPickOnBounds(false);
    client = Labels.line(i18n.bind(UiMsg.CLIENT_MARK), "client-mark");
    client.setId("node-client");
    client.setAccessibleRole(AccessibleRole.TEXT);
    client.setTooltip(Tooltips.bound(i18n.bind(UiMsg.CLIENT_TOOLTIP)));
    caption.setId("overview-caption");
    caption.setManaged(false);
    legend =
        Labels.line(
            display
                .showsDetails()
                .flatMap(
                    all -> i18n.bind(all ? UiMsg.OVERVIEW_LEGEND : UiMsg.OVERVIEW_LEGEND_PLAIN)),
            "caption");
    display.showsDetails().subscribe(field::setShowsPreVotes);
    legend.setId("overview-legend");
    notice.setId("overview-notice");
    notice.setWrapText(true);
    client.setCache(true);
    caption.setCache(true);
    legend.setCache(true);
    getChildren()
        .addAll(
            siteLayer.boxes,
            sideLayer,
            previewedSideLayer,
            cutLayer.backgroundLayer(),
            edgeLayer,
            particleLayer,
            stepLayer.links,
            edgeLayer.marksLayer(),
            siteLayer.labels,
            client);
    getChildren().addAll(gauge.nodes());
    getChildren()
        .addAll(cardLayer, electionLayer, stepLayer, previewLayer, caption, legend, notice);
    getChildren().addAll(cutLayer, hover);
    caption.visibleProperty().bind(display.presentingProperty().not());
    installDrawingHandlers();
    installLinkHandlers();
    display
        .selectedProperty()
        .addListener((o, was, is) -> {
          // The first node is selected without the user.
          pickedNanos = was == null ? pickedNanos : System.nanoTime();
          markSelection();
        });
    display.previewedProperty().addListener((o, was, is) -> requestLayout());
    display
        .presentingProperty()
        .addListener((o, was, is) -> {
          pickedNanos = System.nanoTime() - PICKED_NANOS;
          refresh();
        });
    setMinSize(320, 210);
  }

  private void installDrawingHandlers() {
    setOnMousePressed(e -> {
      if (e.getButton() == MouseButton.PRIMARY) {
        menu.hide();
        partitionGesture.onMousePressed(e.getX(), e.getY());
      } else {
        partitionGesture.cancel();
      }
    });
    setOnMouseDragged(e -> {
      hover.hide();
      partitionGesture.onMouseDragged(e.getX(), e.getY());
    });
    setOnMouseReleased(e -> {
      if (e.getButton() == MouseButton.PRIMARY) {
        partitionGesture.onMouseReleased();
      }
    });
  }

  private void installLinkHandlers() {
    setOnMouseMoved(e -> {
      if (isOverNodeOrElection(e.getTarget()) || menu.isShowing()) {
        hover.hide();
      } else {
        hover.onMouseMoved(layout, edges, e.getX(), e.getY());
      }
    });
    setOnMouseExited(e -> hover.hide());
    setOnMouseClicked(e -> {
      if (e.getButton() == MouseButton.PRIMARY
          && e.isStillSincePress()
          && !isOverNodeOrElection(e.getTarget())
          && !display.presentingProperty().get()) {
        LinkHit.at(layout, edges, e.getX(), e.getY())
            .ifPresent(pick -> {
              hover.hide();
              menus.openLinks(pick.edge());
            });
      }
    });
    setOnContextMenuRequested(e ->
        LinkHit.at(layout, edges, e.getX(), e.getY())
            .ifPresent(pick -> {
              hover.hide();
              menus.fill(menu, pick.edge());
              menu.show(this, e.getScreenX(), e.getScreenY());
              e.consume();
            }));
  }

  private static boolean isOverNodeOrElection(EventTarget target) {
    Node at = target instanceof Node node ? node : null;
    while (at != null
        && !(at instanceof NodeCardView)
        && !(at instanceof ElectionLayer)
        && !(at instanceof StepLayer)) {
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
      // A candidate's mark has a dot for each vote, and the label next to it counts the same votes.
      electionLayer.show(state, display.showsDetails().get());
      render(model);
    }
  }

  private void updateTraffic(ConsoleState state) {
    if (field.clearIfDiscontinuous(state)) {
      particleLayer.draw(field, layout, palette);
    }
    if (!resting && !isStill() && !display.frozenProperty().get()) {
      field.addTraffic(state.traffic());
      field.update(state);
      hasNewMarks = true;
    }
  }

  /** Updates the view; does nothing when nothing changed. */
  public void show(ConsoleState state) {
    updateTraffic(state);
    markSelection();
    electionLayer.show(state, display.showsDetails().get());
    gauge.show(state);
    if (stepLayer.show(state)) {
      requestLayout();
    }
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
      edgeLayer.draw(edges, layout);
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
      fits &=
          Objects.requireNonNull(cards.get(card.node()))
              .show(card, !display.presentingProperty().get(), i18n);
    }
    siteLayer.show(model.sites());
    notice.setText(model.notice() == null ? "" : i18n.text(model.notice()));
    notice.setVisible(model.notice() != null);
    hover.refresh(layout);
    client.setVisible(!model.cards().isEmpty());
    boolean edgesChanged = !model.edges().equals(edges);
    edges = model.edges();
    last = model;
    system = model.system();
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
      NodeCardView view = new NodeCardView(card.node(), actions);
      installCardHandlers(view);
      cards.put(card.node(), view);
      cardLayer.getChildren().add(view);
      cardLayer.getChildren().addAll(view.labels());
    }
    // The new cards need their order for the keyboard.
    arrangedRoom = List.of();
    markSelection();
  }

  private void installCardHandlers(NodeCardView card) {
    card.setOnFire(() -> activateCard(card));
    card.setOnMousePressed(e -> {
      card.requestFocus();
      if (e.getButton() == MouseButton.PRIMARY) {
        menu.hide();
        display.pick(card.node());
      } else {
        // A panel that opened now would move the node away from its menu.
        display.selectedProperty().set(card.node());
      }
      // A line that starts on a node would run through it.
      e.consume();
    });
    card.setOnContextMenuRequested(e -> {
      menus.fill(menu, card.node());
      if (e.isKeyboardTrigger()) {
        menu.show(card, Side.BOTTOM, 0, 0);
      } else {
        menu.show(card, e.getScreenX(), e.getScreenY());
      }
      e.consume();
    });
    card.setOnKeyPressed(e -> {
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
    if (showsSelection && card.node().equals(display.selected())) {
      menus.fill(menu, card.node());
      menu.show(card, Side.BOTTOM, 0, 0);
    } else {
      display.pick(card.node());
    }
  }

  boolean showsDamage() {
    return last != null && last.cards().stream().anyMatch(card -> card.mark().badge().isDamage());
  }

  /** Whether a panel is open that concerns the selected node. */
  public void setShowsSelection(boolean on) {
    showsSelection = on;
  }

  private void markSelection() {
    boolean shown = showsSelection || System.nanoTime() - pickedNanos < PICKED_NANOS;
    for (NodeCardView card : cards.values()) {
      card.setSelected(shown && card.node().equals(display.selected()));
    }
  }

  /**
   * One frame of the messages in flight, and of the nodes that slide.
   *
   * @param adds whether more messages set out; those on their way arrive in any case
   * @return whether there is more to move in the next frame
   */
  public boolean renderFrame(double seconds, double pace, boolean adds) {
    boolean slides = slidesFrom != null;
    if (slides) {
      requestLayout();
    }
    return moveMessages(seconds, pace, adds) || slides;
  }

  private boolean moveMessages(double seconds, double pace, boolean adds) {
    if (display.frozenProperty().get()) {
      return false;
    }
    boolean still = isStill();
    if (still) {
      field.clear();
    }
    hasNewMarks |= still != wasStill || display.reduceMotionProperty().get();
    wasStill = still;
    if (adds == resting && !still) {
      resting = !adds;
      showCaption();
    }
    boolean moved = field.isMoving(pace);
    field.advance(seconds, pace);
    if (moved || hasNewMarks) {
      hasNewMarks = false;
      particleLayer.draw(field, layout, palette);
    }
    return !still && ((adds && pace > 0) || field.isMoving(pace));
  }

  /** In a pause, only the messages of the step stand on the links. */
  private boolean isStill() {
    return display.reduceMotionProperty().get() || display.shown().clock().isPaused();
  }

  private void showCaption() {
    RingViewModel model = last;
    if (model == null) {
      return;
    }
    Text usual =
        electionLayer.hasEstimates()
            ? Text.of(LogMsg.TIMER_ESTIMATE)
            : model.caption(display.showsDetails().get(), resting);
    String text = i18n.text(stepLayer.hasMessages() ? Text.of(ClockMsg.CAPTION) : usual);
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
    cardLayer.resizeRelocate(0, 0, width, height);
    cutLayer.resizeRelocate(0, 0, width, height);
    hover.resizeRelocate(0, 0, width, height);
    Bounds area = new BoundingBox(0, 0, width, room);
    Command previewed = display.previewedProperty().get();
    PartitionSides forecast = PreviewLayer.sides(previewed, display.shown());
    boolean isForecast = !forecast.groups().isEmpty() && !system.hasSites();
    PartitionSides present = last == null || system.hasSites() ? PartitionSides.NONE : last.sides();
    arrange(isForecast ? forecast : present, area);
    moveEndpoints();
    partitionGesture.refresh();
    SideLayer regions = drawRegions(isForecast, area);
    List<Object> wanted = List.of(Optional.ofNullable(previewed), layout, present);
    if (!wanted.equals(drawnPreview)) {
      drawnPreview = wanted;
      previewLayer.draw(previewed, display.shown(), layout);
    }
    placeLabels(regions, area);
  }

  /** Decides where the endpoints belong. They slide there, unless the picture itself changes. */
  private void arrange(PartitionSides sides, Bounds area) {
    double em = client.getFont().getSize();
    List<Object> room = List.of(positionCount(), area, em);
    if (room.equals(arrangedRoom) && sides.equals(arrangedSides) && system.equals(arrangedSystem)) {
      return;
    }
    double nameWidth = cards.values().stream().mapToDouble(NodeCardView::nameWidth).max().orElse(0);
    siteLayout =
        system.hasSites()
            ? SiteLayout.of(system, List.copyOf(cards.keySet()), area, em, nameWidth)
            : null;
    SplitLayout next =
        siteLayout == null
            ? SplitLayout.of(sides, positionCount(), area, em)
            : new SplitLayout(siteLayout.ring(), List.of());
    arrangedSystem = system;
    if (!room.equals(arrangedRoom)) {
      slidesFrom = null;
    } else if (!next.ring().equals(target.ring())) {
      slidesFrom = layout;
      slideNanos = System.nanoTime();
    }
    arrangedRoom = room;
    arrangedSides = sides;
    target = next;
    // Tab follows the order of the children. Unlike a new list, this keeps the focus.
    for (NodeId node : next.ring().clockwise()) {
      NodeCardView card = cards.get(node);
      if (card != null) {
        card.toFront();
      }
    }
  }

  private void moveEndpoints() {
    double progress = (System.nanoTime() - slideNanos) / SLIDE_NANOS;
    if (progress >= 1 || display.reduceMotionProperty().get()) {
      slidesFrom = null;
    }
    RingLayout next =
        slidesFrom == null ? target.ring() : slidesFrom.towards(target.ring(), progress);
    if (!next.equals(layout)) {
      layout = next;
      // A frozen display has no next frame that would move the marks to their links.
      particleLayer.resizeToRing(layout);
      particleLayer.draw(field, layout, palette);
      edgeLayer.draw(edges, layout);
      // The link has left the pointer.
      hover.hide();
    }
    cards.values().forEach(card -> card.place(layout.point(card.node()), layout.mark()));
    Bounds box = clientBounds(layout);
    client.resizeRelocate(box.getMinX(), box.getMinY(), box.getWidth(), box.getHeight());
  }

  private Bounds clientBounds(RingLayout ring) {
    double w = client.prefWidth(-1);
    double h = client.prefHeight(-1);
    return new BoundingBox(
        Math.rint(ring.clientX() - w / 2), Math.rint(ring.clientY() - h / 2), w, h);
  }

  /** Returns the layer in use. Regions are large, so they are drawn again only when they change. */
  private SideLayer drawRegions(boolean isForecast, Bounds area) {
    SideLayer regions = isForecast ? previewedSideLayer : sideLayer;
    List<Object> wanted = List.of(isForecast, arrangedSides, arrangedRoom);
    if (!wanted.equals(drawnSides)) {
      drawnSides = wanted;
      (isForecast ? sideLayer : previewedSideLayer).clear();
      regions.draw(arrangedSides, target.sectors(), area);
    }
    return regions;
  }

  /** Votes come last because they change most often, and then move no other label. */
  private void placeLabels(SideLayer regions, Bounds area) {
    RingLayout ring = target.ring();
    Bounds clientBox = clientBounds(ring);
    List<Bounds> marks = new ArrayList<>(edgeLayer.markBounds(edges, ring));
    marks.add(clientBox);
    marks.addAll(siteLayout == null ? List.of() : siteLayer.place(siteLayout));
    cards.forEach((node, card) -> marks.addAll(card.partsAt(ring.place(node), ring.mark())));
    LabelPlacer placer = new LabelPlacer(target, area, marks);
    stepLayer.place(ring, placer);
    cards.forEach((node, card) -> card.placeName(placer, lag(node), ring.mark()));
    cards.forEach((node, card) -> card.placeChecksum(placer, lag(node), ring.mark()));
    cards.forEach((node, card) -> card.placeNote(placer, ring.place(node), lag(node), ring.mark()));
    cards.forEach((node, card) -> card.placeRepair(placer, ring.place(node), lag(node)));
    // A side of a partition may have its name in the corner of the chips.
    double top =
        (notice.isVisible() ? notice.getHeight() + 14 : 10)
            + (target.sectors().isEmpty() ? 0 : clientBox.getHeight());
    gauge.place(placer, clientBox, lag(NodeId.CLIENT), top);
    regions.placeNames(placer);
    electionLayer.setRingLayout(layout, target, area, placer.taken());
  }

  /** How far a sliding endpoint is from where it belongs. */
  private Point2D lag(NodeId endpoint) {
    return layout.point(endpoint).subtract(target.ring().point(endpoint));
  }

  /** The highest node number. A removed node leaves a gap, so the others do not move. */
  private int positionCount() {
    return cards.keySet().stream().mapToInt(NodeId::number).max().orElse(0);
  }
}
