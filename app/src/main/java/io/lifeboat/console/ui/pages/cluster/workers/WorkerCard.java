package io.lifeboat.console.ui.pages.cluster.workers;

import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.WorkerFormatter;
import io.lifeboat.console.application.state.timeline.WorkLanes;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionMenuItem;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.FillBar;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.css.PseudoClass;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Line;

/** One worker: what it believes, and what is left of its lease. Its name opens its actions. */
final class WorkerCard extends VBox {
  private static final PseudoClass ACTIVE = PseudoClass.getPseudoClass("active");

  private final ViewContext context;
  private final Button title;
  private final Label token = Boxes.uncut(Labels.plain("worker-token"));
  private final Label standing = Labels.plain("worker-standing");
  private final FillBar lease = new FillBar();
  private final ContextMenu menu = new ContextMenu();

  /** The line to the ledger. */
  final Line link = Boxes.styled(new Line(), "worker-link");

  WorkerCard(String name, ViewContext context) {
    this.context = context;
    setId("worker-" + name);
    getStyleClass().add("worker-card");
    title = Buttons.of(getId() + "-name", () -> openMenu(name), "site-name");
    title.setMnemonicParsing(false);
    standing.setId(getId() + "-standing");
    link.setManaged(false);
    getChildren()
        .addAll(Boxes.centredRow(0, title, Boxes.stretched(new Region()), token), standing, lease);
  }

  private void openMenu(String name) {
    Actions actions = context.actions();
    long durationMs = context.display().faultDurationMsProperty().get();
    menu.getItems().clear();
    for (ActionItem item : actions.forWorker(WorkerTarget.valueOf(name), durationMs)) {
      menu.getItems()
          .add(new ActionMenuItem("menu-" + item.id(), item, actions, context.i18n()).inFull());
    }
    menu.show(title, Side.BOTTOM, 0, 0);
  }

  void show(Worker worker, ConsoleState state) {
    I18n i18n = context.i18n();
    boolean isOwnProgram = state.work().workers().isOwnProgram();
    title.setText(i18n.text(WorkerFormatter.title(worker, state)));
    title.setDisable(isOwnProgram);
    token.setText(
        worker.token() == 0
            ? ""
            : i18n.text(WorkerMsg.TOKEN, WorkerFormatter.token(worker.token())));
    standing.setText(i18n.text(WorkerFormatter.standing(worker, state)));
    title.setAccessibleHelp(standing.getText());
    Labels.setShown(lease, !isOwnProgram);
    long leaseMs =
        state.work().lanes().leaseAt(state.nowMicros()).map(WorkLanes.Lease::leaseMs).orElse(1L);
    lease.show(WorkerFormatter.leaseLeftMicros(worker, state).orElse(0L) / (1e3 * leaseMs));

    boolean isLate = state.work().isLate(worker, state.nowMicros());
    pseudoClassStateChanged(ACTIVE, worker.works());
    Labels.setTroubled(this, isLate || worker.status() != Worker.Status.RUNNING);
    link.setVisible(worker.works());
    Labels.setTroubled(link, isLate);
  }
}
