package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * The picture of self-detection: the replicas side by side, and the means to try and to break them.
 */
public final class ReplicasTab extends BorderPane {
  private final ReplicaTable table;
  private final TryCard tryIt;
  private final BreakCard breakIt;

  public ReplicasTab(ViewContext context) {
    I18n i18n = context.i18n();
    setId("replicas");
    Runnable redraw = () -> show(context.display().shown());

    tryIt = new TryCard(context.actions(), i18n, redraw);
    table = new ReplicaTable(KeyRows.MAX_ROWS, context.actions(), i18n, redraw, tryIt::setKey);
    breakIt = new BreakCard(context);
    ScrollPane scroll = LiveScrollPane.fitted(table);
    scroll.setId("replica-view");
    scroll.setFitToHeight(true);
    HBox cards = Boxes.row("replica-cards", tryIt, breakIt);
    cards.getChildren().forEach(card -> HBox.setHgrow(card, Priority.ALWAYS));
    setCenter(scroll);
    setBottom(cards);
    i18n.languageProperty().subscribe((was, is) -> redraw.run());
    table.widthProperty().subscribe((was, is) -> redraw.run());
  }

  public void show(ConsoleState state) {
    List<ColumnHead> heads = ColumnHead.all(state);
    List<NodeId> members = heads.stream().map(ColumnHead::node).toList();
    table.show(state, heads);
    Labels.setShown(breakIt, !state.ledger().hidden());
    tryIt.show(state, members);
    breakIt.show(state, members);
  }
}
