package io.lifeboat.console.ui.pages.cluster.workers;

import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.WorkerFormatter;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The workers, the ledger with its figures, and the times of the election. */
public final class WorkersView extends VBox {
  private final ViewContext context;
  private final Map<String, WorkerCard> cards = new LinkedHashMap<>();
  private final VBox workers = Boxes.column("worker-cards");
  private final VBox ledger;
  private final HBox row;
  private final List<Label> figures =
      Stream.of("stale", "idle", "refused")
          .map(name -> Labels.withId(Labels.wrapping("ledger-figure"), "ledger-" + name))
          .toList();
  private final Switch fencing = new Switch();
  private final LeaseEditor times;
  private final Label lesson = Labels.withId(Labels.wrapping("workers-lesson"), "workers-lesson");

  public WorkersView(ViewContext context) {
    this.context = context;
    I18n i18n = context.i18n();
    setId("workers");
    Label title = Labels.line(i18n.bind(WorkerMsg.LEDGER), "ledger-title");
    title.setTooltip(Tooltips.bound(i18n.bind(WorkerMsg.LEDGER_MEANS)));
    fencing.setId("ledger-fencing");
    fencing.textProperty().bind(i18n.bind(WorkerMsg.FENCING));
    fencing.setTooltip(Tooltips.bound(i18n.bind(DetectionMsg.SWITCH_FENCING_ON_WHY)));
    fencing.setOnToggled(
        on -> context.actions().submit(new SwitchCommand.SetSwitch(SwitchName.FENCING, on)));
    ledger =
        Boxes.column(
            "ledger-card", title, Labels.bound(i18n.bind(WorkerMsg.LEDGER_IS), "worker-standing"));
    ledger.getChildren().addAll(figures);
    ledger.getChildren().add(fencing);
    row =
        new HBox(workers, ledger) {
          @Override
          protected void layoutChildren() {
            super.layoutChildren();
            workers.layout();
            cards.values().forEach(WorkersView.this::placeLink);
          }
        };
    row.getStyleClass().add("workers-row");
    row.setFillHeight(false);
    times = new LeaseEditor(context);
    getChildren().addAll(row, times, lesson);
    setMinHeight(0);
  }

  private void placeLink(WorkerCard card) {
    card.link.setStartX(workers.getLayoutX() + card.getWidth());
    card.link.setStartY(workers.getLayoutY() + card.getLayoutY() + card.getHeight() / 2);
    card.link.setEndX(ledger.getLayoutX());
    card.link.setEndY(ledger.getLayoutY() + ledger.getHeight() / 2);
  }

  public void show(ConsoleState state) {
    WorkersState all = state.work().workers();
    List<String> names = all.all().stream().map(Worker::name).toList();
    if (!names.equals(List.copyOf(cards.keySet()))) {
      setCards(names);
    }
    all.all()
        .forEach(worker -> Objects.requireNonNull(cards.get(worker.name())).show(worker, state));
    List<Text> texts = WorkerFormatter.figures(state);
    for (int i = 0; i < figures.size(); i++) {
      Labels.showOrHide(figures.get(i), context.i18n(), i < texts.size() ? texts.get(i) : null);
    }
    Labels.setTroubled(figures.get(0), state.work().hasAcceptedStaleWrites());
    Labels.setTroubled(figures.get(1), state.work().isIdle());
    fencing.show(state.isFencing());
    Labels.showOrHide(lesson, context.i18n(), WorkerFormatter.lesson(state).orElse(null));
    Labels.setShown(times, all.times() != null);
    Optional.ofNullable(all.times()).ifPresent(times::show);
  }

  private void setCards(List<String> names) {
    cards.clear();
    names.forEach(name -> cards.put(name, new WorkerCard(name, context)));
    workers.getChildren().setAll(cards.values());
    row.getChildren().setAll(workers, ledger);
    cards.values().forEach(card -> row.getChildren().addFirst(card.link));
  }
}
