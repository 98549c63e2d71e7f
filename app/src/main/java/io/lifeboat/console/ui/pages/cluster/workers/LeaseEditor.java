package io.lifeboat.console.ui.pages.cluster.workers;

import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.console.application.command.NumberInput;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The workers' three times, in seconds. A trainee has no fault form, so they are set here. */
final class LeaseEditor extends VBox {
  private final Actions actions;
  private final I18n i18n;
  private final HBox row = Boxes.row("lease-fields");
  private final Field lease;
  private final Field deadline;
  private final Field retry;
  private final Button apply;
  private final Label mistake = Labels.withId(Labels.wrapping("lease-mistake"), "lease-mistake");
  private @Nullable LeaseTimes shown;

  private record Field(NumberInput input, TextField text) {
    void show(long ms) {
      text.setText(input.format(ms / 1e3));
    }

    Optional<Long> ms() {
      return input.parse(text.getText()).stream()
          .mapToObj(seconds -> Math.round(seconds * 1e3))
          .findFirst();
    }
  }

  LeaseEditor(ViewContext context) {
    actions = context.actions();
    i18n = context.i18n();
    getStyleClass().add("lease-editor");
    lease = addField("leaseMs", WorkerMsg.LEASE, WorkerMsg.LEASE_MEANS);
    deadline = addField("renewDeadlineMs", WorkerMsg.DEADLINE, WorkerMsg.DEADLINE_MEANS);
    retry = addField("retryMs", WorkerMsg.RETRY, WorkerMsg.RETRY_MEANS);
    apply =
        Boxes.uncut(Buttons.of("lease-apply", i18n.bind(WorkerMsg.APPLY), this::apply, "small"));
    row.getChildren().add(apply);
    getChildren().addAll(row, mistake);
    Labels.setShown(mistake, false);
  }

  private Field addField(String name, WorkerMsg label, WorkerMsg meaning) {
    Parameter ms = CommandKind.SET_LEASE.description().parameter(name);
    TextField text = new TextField();
    text.setId("lease-" + name);
    text.setOnAction(_ -> apply());
    text.setTooltip(Tooltips.bound(i18n.bind(meaning)));
    Label word = Boxes.uncut(Labels.line(i18n.bind(label)));
    word.setLabelFor(text);
    row.getChildren()
        .add(
            Boxes.centredRow(
                3, word, text, Boxes.uncut(Labels.line(i18n.bind(WorkerMsg.SECONDS)))));
    return new Field(
        new NumberInput(Parameter.decimal(name, ms.min() / 1e3, ms.max() / 1e3, ms.usual() / 1e3)),
        text);
  }

  private Optional<LeaseTimes> typed() {
    return lease
        .ms()
        .flatMap(a -> deadline.ms().flatMap(b -> retry.ms().map(c -> new LeaseTimes(a, b, c))));
  }

  private void apply() {
    LeaseTimes times = typed().orElse(null);
    if (times == null) {
      Field wrong =
          Stream.of(lease, deadline, retry)
              .filter(each -> each.ms().isEmpty())
              .findFirst()
              .orElseThrow();
      Labels.showOrHide(mistake, i18n, wrong.input.rangeError());
      return;
    }
    ActionItem item =
        actions.item(
            "set-lease",
            new OperatorCommand.SetLease(
                times.leaseMs(), times.renewDeadlineMs(), times.retryMs()));
    Labels.showOrHide(mistake, i18n, item.refusal());
    if (item.isPossible()) {
      actions.submit(item.command());
    }
  }

  /** What the user has typed stays until the workers' times change. */
  void show(LeaseTimes times) {
    if (!times.equals(shown)) {
      shown = times;
      lease.show(times.leaseMs());
      deadline.show(times.renewDeadlineMs());
      retry.show(times.retryMs());
    }
    boolean isChanged = !typed().equals(Optional.of(times));
    apply.setVisible(isChanged);
    if (!isChanged) {
      Labels.setShown(mistake, false);
    }
  }
}
