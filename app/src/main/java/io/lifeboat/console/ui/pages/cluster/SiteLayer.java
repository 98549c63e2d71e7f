package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.SiteFormatter;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionMenuItem;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.geometry.Side;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.shape.Rectangle;
import org.jspecify.annotations.Nullable;

/** Draws the sites as boxes, each with its name, which opens its menu, and its standing. */
final class SiteLayer {
  private static final PseudoClass DOWN = PseudoClass.getPseudoClass("down");
  private static final PseudoClass NEEDED = PseudoClass.getPseudoClass("needed");
  private static final double INSET = 8;

  /** It lies below the links. */
  final Group boxes = new Group();

  /** It lies above the links. */
  final Group labels = new Group();

  private final ViewContext context;
  private final I18n i18n;
  private final ContextMenu menu = new ContextMenu();
  private final List<Parts> sites = new ArrayList<>();
  private final List<RoundTrip> roundTrips = new ArrayList<>();
  private List<Object> builtFor = List.of();

  /**
   * What a box says.
   *
   * @param standing null while nothing is known
   * @param details for the tooltip and for screen readers
   */
  record Model(Site site, @Nullable Text standing, Text details) {
    static List<Model> of(ConsoleState state) {
      return state.system().sites().stream()
          .filter(_ -> state.system().hasSites())
          .map(site ->
              new Model(
                  site,
                  SiteFormatter.standing(site, state).orElse(null),
                  SiteFormatter.line(site, state)))
          .toList();
    }
  }

  private record Parts(Rectangle box, Button name, Label standing) {}

  private record RoundTrip(int earlier, int later, Label label, Duration time) {}

  SiteLayer(ViewContext context) {
    this.context = context;
    this.i18n = context.i18n();
    boxes.setManaged(false);
    boxes.setMouseTransparent(true);
    boxes.setCache(true);
    labels.setManaged(false);
    labels.setAutoSizeChildren(false);
  }

  void show(List<Model> models) {
    List<Site> all = models.stream().map(Model::site).toList();
    List<Object> wanted = List.of(all.stream().map(Site::name).toList(), i18n.language());
    if (!wanted.equals(builtFor)) {
      builtFor = wanted;
      build(all);
    }
    for (int i = 0; i < models.size(); i++) {
      Model model = models.get(i);
      Parts parts = sites.get(i);
      Text standing = model.standing;
      parts.standing.setText(standing == null ? "" : i18n.text(standing));
      parts.standing.pseudoClassStateChanged(
          NEEDED, standing != null && standing.key() == SiteMsg.IS_NEEDED);
      parts.standing.pseudoClassStateChanged(DOWN, !model.site.isUp());
      parts.box.pseudoClassStateChanged(DOWN, !model.site.isUp());
      parts.name.setAccessibleText(i18n.text(model.details));
      parts.name.getTooltip().setText(i18n.text(model.details));
    }
  }

  private void build(List<Site> all) {
    sites.clear();
    roundTrips.clear();
    boxes.getChildren().clear();
    labels.getChildren().clear();
    for (Site site : all) {
      Button name = Boxes.styled(new Button(site.name()), "site-name");
      name.setId("site-" + site.word());
      name.setMnemonicParsing(false);
      name.setTooltip(Tooltips.wrapping());
      name.setOnAction(_ -> openMenu(site, name));
      Label standing = Labels.withId(Labels.plain("site-standing"), "standing-" + site.word());
      Parts parts = new Parts(Boxes.styled(new Rectangle(), "site-box"), name, standing);
      for (int earlier = 0; earlier < sites.size(); earlier++) {
        Duration time = Duration.ofMillis(site.roundTripMsTo(all.get(earlier)));
        Label label = Labels.plain("site-round-trip");
        roundTrips.add(new RoundTrip(earlier, sites.size(), label, time));
        labels.getChildren().add(label);
      }
      sites.add(parts);
      boxes.getChildren().add(parts.box);
      labels.getChildren().addAll(name, standing);
    }
    labels.applyCss();
  }

  private void openMenu(Site site, Button anchor) {
    long durationMs = context.display().faultDurationMsProperty().get();
    menu.getItems()
        .setAll(
            context.actions().forSite(site, durationMs).stream()
                .filter(item ->
                    !(item.command() instanceof NemesisCommand
                        && context.display().latest().ledger().hidden()))
                .map(item ->
                    new ActionMenuItem("menu-" + item.id(), item, context.actions(), i18n).inFull())
                .toList());
    menu.show(anchor, Side.BOTTOM, 0, 0);
  }

  /** Moves everything to its place, and returns what other labels must not cover. */
  List<Bounds> place(SiteLayout layout) {
    double em = layout.em();
    for (int i = 0; i < sites.size(); i++) {
      Parts parts = sites.get(i);
      Bounds box = layout.boxes().get(i);
      parts.box.setX(box.getMinX() + 0.5);
      parts.box.setY(box.getMinY() + 0.5);
      parts.box.setWidth(box.getWidth());
      parts.box.setHeight(box.getHeight());
      double room = box.getWidth() - 2 * INSET;
      parts.name.resizeRelocate(
          box.getMinX() + INSET,
          box.getMinY() + 2,
          Math.min(room, Math.ceil(parts.name.prefWidth(-1))),
          Math.rint(SiteLayout.HEADER * em) - 2);
      double width = Math.min(room, Math.ceil(parts.standing.prefWidth(-1)));
      boolean fitsHeader = parts.name.getWidth() + width + em < room;
      double height = Math.ceil(parts.standing.prefHeight(width));
      double middle =
          fitsHeader
              ? box.getMinY() + SiteLayout.HEADER * em / 2 + 1
              : box.getMaxY() - SiteLayout.FOOTER * em / 2;
      parts.standing.resizeRelocate(
          box.getMaxX() - INSET - width, Math.rint(middle - height / 2), width, height);
    }
    for (RoundTrip trip : roundTrips) {
      place(trip, layout);
    }
    return labels.getChildren().stream()
        .filter(Node::isVisible)
        .map(Node::getBoundsInParent)
        .toList();
  }

  /**
   * Between its sites if they are neighbours, and else in the later one's corner if that is free.
   */
  private void place(RoundTrip trip, SiteLayout layout) {
    Optional<Point2D> between = layout.between(trip.earlier, trip.later);
    Label label = trip.label;
    label.setText(
        between.isPresent()
            ? i18n.text(SiteMsg.ROUND_TRIP, trip.time)
            : i18n.text(SiteMsg.ROUND_TRIP_TO, sites.get(trip.earlier).name.getText(), trip.time));
    label.autosize();
    Bounds box = layout.boxes().get(trip.later);
    Point2D middle =
        between.orElse(
            new Point2D(
                box.getMaxX() - INSET - label.getWidth() / 2,
                box.getMaxY() - SiteLayout.FOOTER * layout.em() / 2));
    label.relocate(
        Math.rint(middle.getX() - label.getWidth() / 2),
        Math.rint(middle.getY() - label.getHeight() / 2));
    label.setVisible(
        between.isPresent()
            || (trip.earlier == 0
                && label.getWidth() + SiteLayout.CLIENT_WIDTH * layout.em() < box.getWidth()
                && !label
                    .getBoundsInParent()
                    .intersects(sites.get(trip.later).standing.getBoundsInParent())));
  }
}
