package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.ui.kit.clock.ClockControls;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.pages.cluster.workers.WorkersView;
import io.lifeboat.console.ui.side.faults.FaultChips;
import io.lifeboat.console.ui.side.faults.FaultStrip;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.geometry.Insets;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/** The picture of the cluster, with the active faults and the strip of faults below it. */
public final class ClusterPage extends BorderPane {
  public static final String ID = "cluster";

  private static final double GAP = 8;
  private static final double RESERVE = 60;

  /** What one chip of a fault needs. */
  private static final double CHIP_ROOM = 150;

  private final I18n i18n;
  private final RingView picture;
  private final FaultStrip strip;
  private final FaultChips chips;
  private final ActionButton replay;
  private final BooleanSupplier mayReplay;
  private final Hyperlink toReplicas;
  private final Hyperlink toTraffic;
  private final ClockControls clock;
  private final ActionButton write;
  private final WriteCard writeCard;
  private final Lazy<WorkersView> workers;
  private final HBox upperRow;
  private final HBox lowerRow;
  private final VBox below;

  /**
   * What the page's buttons do.
   *
   * @param openForm opens the form with all kinds of faults
   * @param openList opens the list of active faults
   * @param run runs a command of the window
   */
  public record Handlers(
      Runnable openForm,
      Runnable openList,
      Consumer<ShellCommand> run,
      BooleanSupplier mayReplay) {}

  public ClusterPage(ViewContext context, RingView picture, Handlers handlers) {
    this.i18n = context.i18n();
    this.picture = picture;
    mayReplay = handlers.mayReplay;
    strip = new FaultStrip(context, handlers.openForm);
    chips = new FaultChips(context.actions(), i18n, handlers.openList);
    replay =
        new ActionButton(
            "replay-slowly", () -> handlers.run.accept(ShellCommand.REPLAY_SLOWLY), "small");
    clock = new ClockControls("clock", context, handlers.run);
    write = new ActionButton("clock-write", () -> handlers.run.accept(ShellCommand.WRITE), "small");
    write.setMinWidth(USE_PREF_SIZE);
    replay.setMinWidth(USE_PREF_SIZE);
    LockNotice lock = new LockNotice("strip", context);
    HBox.setHgrow(chips, Priority.ALWAYS);
    toReplicas = link("replicas", PictureMsg.OPEN_REPLICAS, context);
    toTraffic = link("traffic", PictureMsg.OPEN_TRAFFIC, context);
    upperRow = new HBox(8, lock, chips, toReplicas, toTraffic, write, replay);
    lowerRow = Boxes.centredRow(GAP, Boxes.stretched(strip), clock);
    below = Boxes.column("below-picture", upperRow, lowerRow);
    upperRow.getStyleClass().add("upper-row");
    below.setId("below-picture");
    below.setMinWidth(0);
    below.visibleProperty().bind(context.display().presentingProperty().not());
    below.managedProperty().bind(below.visibleProperty());
    Label preview = strip.preview();
    preview.setManaged(false);
    // It would only repeat the notice, and cover its button.
    preview.opacityProperty().bind(lock.visibleProperty().map(isLocked -> isLocked ? 0 : 1));
    writeCard = new WriteCard(i18n);
    workers = new Lazy<>(() -> new WorkersView(context));
    setMargin(writeCard, new Insets(GAP, 0, 0, GAP));
    setLeft(writeCard);
    setCenter(picture);
    setBottom(below);
    getChildren().add(preview);
  }

  private static Hyperlink link(String place, PictureMsg name, ViewContext context) {
    Hyperlink link = Buttons.withText(new Hyperlink(), "open-" + place, context.i18n().bind(name));
    link.setOnAction(_ -> context.navigator().open(place));
    Labels.setShown(link, false);
    return Boxes.uncut(link);
  }

  /** Keeps a strip of this width free at the right of the ring. */
  public void keepFree(double width) {
    Insets margin = new Insets(0, width, 0, 0);
    if (!margin.equals(getMargin(picture))) {
      setMargin(picture, margin);
    }
  }

  public Page asPage() {
    Panel panel = Panel.of(ID, UiMsg.PANEL_CLUSTER, () -> this, ClusterPage::show);
    return new Page(panel.withHelp(GlossaryMsg.ABOUT_CLUSTER), MaterialDesignL.LAN)
        .withSideAndDock();
  }

  /** The preview lies directly above the strip, where it covers the chips and no node. */
  @Override
  protected void layoutChildren() {
    super.layoutChildren();
    Label preview = strip.preview();
    double width = Math.min(Math.ceil(preview.prefWidth(-1)), getWidth() - 2 * GAP);
    double height = preview.prefHeight(width);
    double bottom = below.getLayoutY() + lowerRow.getLayoutY() - GAP / 2;
    preview.resizeRelocate(Math.rint((getWidth() - width) / 2), bottom - height, width, height);
  }

  /** Removes the strip and the clock's controls, for a user who may not inject faults. */
  public void hideStrip() {
    Labels.setShown(lowerRow, false);
  }

  /** Removes the replay, for a window that is a replay already. */
  public void hideReplay() {
    replay.setVisible(false);
  }

  /** The clock's controls stand next to the faults, or above them where that would cut a name. */
  private void placeClock() {
    double needed = strip.prefWidth(-1) + GAP + clock.prefWidth(-1);
    boolean isBelow = lowerRow.equals(clock.getParent());
    // In the upper row they are smaller, so they need a reserve to come back.
    HBox row = needed + (isBelow ? 0 : RESERVE) <= lowerRow.getWidth() ? lowerRow : upperRow;
    if (lowerRow.getWidth() > 0 && !row.equals(clock.getParent())) {
      row.getChildren().add(clock);
    }
  }

  /** A link is only a shortcut, so it gives way to a fault's name and to the clock's controls. */
  private boolean hasRoomFor(Hyperlink link) {
    double needed =
        upperRow.getChildren().stream()
            .filter(child -> child.equals(link) || (child.isManaged() && !child.equals(chips)))
            .mapToDouble(child -> child.prefWidth(-1) + GAP)
            .sum();
    return !upperRow.equals(clock.getParent()) || needed + CHIP_ROOM <= upperRow.getWidth();
  }

  public void show(ConsoleState state) {
    picture.show(state);
    if (state.work().workers().isEmpty()) {
      setRight(null);
    } else {
      setRight(workers.get());
      workers.get().show(state);
    }
    writeCard.show(state.clock().writeAt(state.nowMicros()).orElse(null));
    if (!below.isVisible()) {
      return;
    }
    if (lowerRow.isVisible()) {
      strip.show();
      clock.show();
      placeClock();
    }
    Labels.setShown(write, lowerRow.isVisible() && state.clock().isPaused());
    write.show(i18n, ClockMsg.WRITE, ClockMsg.WRITE_MEANS, true);
    if (strip.preview().isVisible()) {
      requestLayout();
    }
    chips.show(state);
    Labels.setShown(toReplicas, picture.showsDamage() && hasRoomFor(toReplicas));
    Labels.setShown(toTraffic, state.ledger().overload().isPresent() && hasRoomFor(toTraffic));
    boolean possible = mayReplay.getAsBoolean();
    replay.show(
        i18n,
        FrameMsg.REPLAY_SLOWLY,
        possible ? FrameMsg.REPLAY_MEANS : FrameMsg.REPLAY_NONE,
        possible);
  }
}
