package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.side.faults.FaultForm;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The Links panel: the matrix, the selection and the messages in flight. */
public final class LinksPane extends BorderPane {
  private static final double UPPER_HEIGHT = 196;

  private final Display display;
  private final I18n i18n;
  private final LinkMatrixView matrix;
  private final SelectionPanel selection;
  private final Label flightsHead = Labels.plain("panel-heading");
  private final InFlightMessageList flights;
  private final InterceptBar catchBar;
  private @Nullable LinksViewModel last;

  /**
   * Creates the pane.
   *
   * @param onSetUp opens the fault form for the selected links
   */
  public LinksPane(ViewContext context, Consumer<FaultForm> onSetUp) {
    this.display = context.display();
    this.i18n = context.i18n();
    setId("links");
    getStyleClass().add("links");
    matrix = new LinkMatrixView(i18n, this::onSelectionChanged);
    selection = new SelectionPanel(context, onSetUp);
    flights = new InFlightMessageList(context.actions(), i18n);
    catchBar = new InterceptBar(context);
    VBox left = Boxes.column("matrix-box", matrix);
    ScrollPane matrixScroll = Boxes.styled(new LiveScrollPane(left), "links-scroll");
    ScrollPane selectionScroll = LiveScrollPane.vertical(selection, "links-scroll");
    selectionScroll.setMinWidth(196);
    // The selection grows only when the matrix has all the width that it needs.
    selectionScroll.setPrefWidth(0);
    selectionScroll.setMaxWidth(270);
    HBox.setHgrow(selectionScroll, Priority.ALWAYS);
    HBox.setHgrow(matrixScroll, Priority.ALWAYS);
    HBox upper = new HBox(matrixScroll, selectionScroll);
    upper.minHeightProperty().bind(Bindings.max(UPPER_HEIGHT, left.heightProperty().add(2)));
    upper.prefHeightProperty().bind(upper.minHeightProperty());
    flightsHead.setId("flights-head");
    VBox lower = Boxes.column("flights-box", flightsHead, flights, catchBar);
    flights.setMinHeight(64);
    flights.setPrefHeight(64);
    VBox.setVgrow(flights, Priority.ALWAYS);
    VBox.setVgrow(lower, Priority.ALWAYS);
    lower.setMinHeight(Region.USE_COMPUTED_SIZE);
    // In a low dock, the messages are below the matrix and out of sight.
    ScrollPane all = LiveScrollPane.vertical(new VBox(upper, lower), "links-scroll");
    all.setFitToHeight(true);
    setCenter(all);
    setMinSize(0, 0);
    i18n.languageProperty().addListener((o, was, is) -> refresh());
  }

  /** Selects these links and gives the matrix the keyboard. */
  public void select(Set<Link> links) {
    show(display.shown());
    matrix.select(links);
    matrix.requestFocus();
  }

  private void onSelectionChanged(Set<Link> links) {
    selection.select(links, display.shown());
    if (links.size() == 1) {
      catchBar.setTargetLink(links.iterator().next());
    }
  }

  public void show(ConsoleState state) {
    LinksViewModel model = LinksViewModel.of(state);
    if (!model.equals(last)) {
      last = model;
      matrix.show(model);
      flights.show(model.inFlight());
      flightsHead.setText(
          model.inFlightTotal() > model.inFlight().size()
              ? i18n.text(
                  NemesisMsg.FLIGHTS_HEAD_SOME, model.inFlight().size(), model.inFlightTotal())
              : i18n.text(NemesisMsg.FLIGHTS_HEAD, model.inFlightTotal()));
    }
    selection.show(state);
    catchBar.show(model.endpoints());
  }

  private void refresh() {
    last = null;
    matrix.rebuild();
    selection.refresh(display.shown());
    show(display.shown());
  }
}
