package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.command.ClientPlacement;
import io.lifeboat.console.application.command.ClientPlacement.Side;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ReplicasState;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.LabelledField;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.side.faults.Choice;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Writes and reads one key by hand, and shows the answer. */
final class TryCard extends Card {
  private static final String EXAMPLE_KEY = "greeting";
  private static final String EXAMPLE_VALUE = "hello";

  private final Actions actions;
  private final I18n i18n;
  private final Runnable redraw;
  private final TextField key = new TextField(EXAMPLE_KEY);
  private final TextField value = new TextField(EXAMPLE_VALUE);
  private final NodeChooser source = new NodeChooser("read-from");
  private final Choice<RequestPriority> priority;
  private final Choice<Side> side;
  private final HBox sideField;
  private final Label sentence = Labels.wrapping("kit-sentence");
  private final Label details = Labels.wrapping("muted");

  /** Why the last request was not even sent. */
  private @Nullable Text refusal;

  /** The key for which the next write may have an empty value. */
  private @Nullable String keyToEmpty;

  private ReplicasState.@Nullable HandRequest request;

  TryCard(Actions actions, I18n i18n, Runnable redraw) {
    this.actions = actions;
    this.i18n = i18n;
    this.redraw = redraw;
    key.setId("write-key");
    key.setOnAction(e -> read());
    // The example's value must not end up in another key by a slip of the hand.
    key.textProperty()
        .subscribe((was, is) -> {
          if (was.equals(EXAMPLE_KEY) && value.getText().equals(EXAMPLE_VALUE)) {
            value.clear();
          }
        });
    value.setId("write-value");
    value.setOnAction(e -> write());
    sentence.setId("hand-answer");
    details.setId("hand-details");
    priority =
        new Choice<>(
            "hand-priority",
            ReplicasMsg.PRIORITY,
            i18n,
            each -> Text.of(DegradationFormatter.heading(each)),
            _ -> {});
    priority.show(List.of(RequestPriority.values()), RequestPriority.NORMAL);
    priority.getStyleClass().add("priority-chooser");
    side =
        new Choice<>(
            "client-side", ReplicasMsg.CLIENT_REACHES, i18n, Side::name, actions::moveClient);
    Label sideName = Labels.bound(i18n.bind(ReplicasMsg.CLIENT_REACHES), "caption");
    sideName.setLabelFor(side);
    sideField = Boxes.row("card-head", Boxes.uncut(sideName), side);
    Labels.setShown(sideField, false);
    HBox head =
        Boxes.row(
            "card-head",
            Boxes.uncut(Boxes.stretched(Labels.bound(i18n.bind(ReplicasMsg.TRY_IT), "kit-title"))),
            sideField);
    HBox form =
        Boxes.row(
            "card-form",
            field(ReplicasMsg.KEY, key),
            field(ReplicasMsg.VALUE, value),
            button("write-once", ReplicasMsg.WRITE, this::write),
            button("read-once", ReplicasMsg.READ, this::read),
            new LabelledField(i18n.bind(ReplicasMsg.READ_FROM), source));
    // The answer has a fixed height, because a card that grew would move the buttons of both cards.
    ScrollPane answer = LiveScrollPane.vertical(new VBox(sentence, details), "hand-words");
    HBox.setHgrow(answer, Priority.ALWAYS);
    HBox above =
        Boxes.row(
            "card-form", answer, new LabelledField(i18n.bind(ReplicasMsg.PRIORITY), priority));
    VBox.setVgrow(above, Priority.ALWAYS);
    getChildren().addAll(head, above, form);
  }

  private Node field(ReplicasMsg name, TextField input) {
    input.setPrefColumnCount(3);
    LabelledField field = new LabelledField(i18n.bind(name), input);
    HBox.setHgrow(field, Priority.ALWAYS);
    return field;
  }

  void setKey(String chosen) {
    key.setText(chosen);
  }

  private void write() {
    // An empty field may be a slip that would replace a value, so it needs a second press.
    if (value.getText().isEmpty() && !key.getText().equals(keyToEmpty)) {
      keyToEmpty = key.getText();
      refusal = Text.of(ReplicasMsg.NEEDS_VALUE);
      value.requestFocus();
      redraw.run();
      return;
    }
    submit(new OperatorCommand.ClientWrite(key.getText(), value.getText(), priority.getValue()));
  }

  private void read() {
    String wanted = key.getText();
    submit(
        source
            .chosen()
            .<Command>map(node -> new OperatorCommand.LocalRead(node, wanted))
            .orElseGet(() -> new OperatorCommand.ClientRead(wanted, priority.getValue())));
  }

  private void submit(Command command) {
    keyToEmpty = null;
    refusal =
        key.getText().isEmpty()
            ? Text.of(ReplicasMsg.NEEDS_KEY)
            : actions.item("request", command).refusal();
    if (refusal == null) {
      actions.submit(command);
    } else {
      key.requestFocus();
    }
    redraw.run();
  }

  void show(ConsoleState state, List<NodeId> members) {
    source.show(i18n.text(ReplicasMsg.THE_LEADER), members, i18n);
    showSide(state);
    if (!Objects.equals(request, state.detection().replicas().request())) {
      request = state.detection().replicas().request();
      refusal = null;
    }
    HandAnswer answer = refusal == null ? HandAnswer.of(state) : HandAnswer.refused(refusal);
    sentence.setText(i18n.text(answer.sentence()));
    sentence.pseudoClassStateChanged(ReplicaColumn.TROUBLE, answer.isTrouble());
    details.setText(answer.details().stream().map(i18n::text).collect(Collectors.joining(" ")));
  }

  private void showSide(ConsoleState state) {
    ClientPlacement placement = ClientPlacement.of(state).orElse(null);
    Labels.setShown(sideField, placement != null);
    if (placement != null) {
      side.show(placement.sides(), placement.current());
      side.setDisable(!actions.isPossible(placement.commandFor(placement.current()), state));
    }
  }

  private Button button(String id, ReplicasMsg name, Runnable action) {
    return Boxes.uncut(Buttons.of(id, i18n.bind(name), action));
  }
}
