package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.side.faults.FaultChips;
import io.lifeboat.console.ui.side.faults.FaultStrip;
import java.util.function.BooleanSupplier;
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

  private final I18n i18n;
  private final RingView picture;
  private final FaultStrip strip;
  private final FaultChips chips;
  private final ActionButton replay;
  private final BooleanSupplier mayReplay;
  private final VBox below;

  /**
   * What the page's buttons do.
   *
   * @param openForm opens the form with all kinds of faults
   * @param openList opens the list of active faults
   * @param replay replays the last election
   */
  public record Handlers(
      Runnable openForm, Runnable openList, Runnable replay, BooleanSupplier mayReplay) {}

  public ClusterPage(ViewContext context, RingView picture, Handlers handlers) {
    this.i18n = context.i18n();
    this.picture = picture;
    mayReplay = handlers.mayReplay;
    strip = new FaultStrip(context, handlers.openForm);
    chips = new FaultChips(context.actions(), i18n, handlers.openList);
    replay = new ActionButton("replay-slowly", handlers.replay, "small");
    replay.setMinWidth(USE_PREF_SIZE);
    LockNotice lock = new LockNotice("strip", context);
    HBox.setHgrow(chips, Priority.ALWAYS);
    strip.managedProperty().bind(strip.visibleProperty());
    below = Boxes.column("below-picture", new HBox(8, lock, chips, replay), strip);
    below.setMinWidth(0);
    below.visibleProperty().bind(context.display().presentingProperty().not());
    below.managedProperty().bind(below.visibleProperty());
    Label preview = strip.preview();
    preview.setManaged(false);
    // It would only repeat the notice, and cover its button.
    preview.opacityProperty().bind(lock.visibleProperty().map(isLocked -> isLocked ? 0 : 1));
    setCenter(picture);
    setBottom(below);
    getChildren().add(preview);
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
    double bottom = below.getLayoutY() + strip.getLayoutY() - GAP / 2;
    preview.resizeRelocate(GAP, bottom - height, width, height);
  }

  /** Removes the strip, for a user who may not inject faults. */
  public void hideStrip() {
    strip.setVisible(false);
  }

  /** Removes the replay, for a window that is a replay already. */
  public void hideReplay() {
    replay.setVisible(false);
  }

  public void show(ConsoleState state) {
    picture.show(state);
    if (!below.isVisible()) {
      return;
    }
    if (strip.isVisible()) {
      strip.show();
    }
    if (strip.preview().isVisible()) {
      requestLayout();
    }
    chips.show(state);
    boolean possible = mayReplay.getAsBoolean();
    replay.show(
        i18n,
        FrameMsg.REPLAY_SLOWLY,
        possible ? FrameMsg.REPLAY_MEANS : FrameMsg.REPLAY_NONE,
        possible);
  }
}
