package io.lifeboat.console.ui.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.DegradationView;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.degradation.DegradationModel.Row;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.UiMsg;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Lists the degradation switches. Changing one opens a form for reason and duration below it. */
final class Switchboard extends VBox {
  private final Map<DegradeSwitch, SwitchRow> rows = new EnumMap<>(DegradeSwitch.class);
  private final DecisionForm form;
  private @Nullable SwitchRow turned;

  /**
   * Creates the switchboard.
   *
   * @param onAsked scrolls the form into view
   */
  Switchboard(Actions actions, I18n i18n, Consumer<Region> onAsked) {
    getStyleClass().add("switchboard");
    Label heading = new Label();
    heading.textProperty().bind(i18n.bind(DegradationPanelMsg.SWITCHES));
    heading.getStyleClass().add("panel-heading");
    getChildren().add(heading);
    form = new DecisionForm("turn", actions, i18n);
    form.setOnClosed(this::closed);
    form.setOnOpened(() -> onAsked.accept(form));
    for (DegradeSwitch name : DegradeSwitch.values()) {
      SwitchRow row = new SwitchRow(name, i18n, position -> ask(name, position));
      rows.put(name, row);
      getChildren().add(row);
    }
  }

  private void ask(DegradeSwitch name, SwitchPosition position) {
    form.close();
    SwitchRow row = Objects.requireNonNull(rows.get(name));
    turned = row;
    row.want(position);
    row.getChildren().add(form);
    form.open(new Turn(name, position));
  }

  private void closed() {
    SwitchRow row = turned;
    if (row != null) {
      turned = null;
      row.getChildren().remove(form);
      row.want(null);
      row.focusPosition();
    }
  }

  private record Turn(DegradeSwitch name, SwitchPosition position) implements DecisionForm.Ask {
    @Override
    public Command command(String reason, @Nullable Long durationMs, boolean here) {
      return new ForceSwitch(name, position, OperatorName.current(), reason, durationMs, here);
    }

    @Override
    public boolean hasReason() {
      return true;
    }

    @Override
    public boolean canEnd() {
      return position != SwitchPosition.AUTO;
    }
  }

  /** The switch that is being set, or else the one under the pointer or with the keyboard. */
  Optional<DegradeSwitch> pointedAt() {
    return Optional.ofNullable(turned)
        .or(() -> rows.values().stream().filter(Node::isHover).findFirst())
        .or(() -> rows.values().stream().filter(SwitchRow::hasKeyboard).findFirst())
        .map(SwitchRow::name);
  }

  void show(List<Row> all, DegradationView view, Map<RequestClass, RequestRates> rates) {
    for (Row row : all) {
      SwitchRow shown = Objects.requireNonNull(rows.get(row.name()));
      shown.show(row);
      shown.showForecast(forecast(row.name(), view, rates));
    }
    form.show();
  }

  private static Text forecast(
      DegradeSwitch name, DegradationView view, Map<RequestClass, RequestRates> rates) {
    Text flip =
        Text.of(view.isOn(name) ? DegradationPanelMsg.FLIP_OFF : DegradationPanelMsg.FLIP_ON);
    Set<RequestClass> changed = SwitchForecast.ofFlipping(name, view).keySet();
    if (changed.isEmpty()) {
      return Text.of(
          view.treatments().isEmpty() ? UiMsg.NOT_KNOWN : DegradationPanelMsg.FLIP_NOTHING, flip);
    }
    double affected =
        rates.entrySet().stream()
            .filter(each -> changed.contains(each.getKey()))
            .mapToDouble(each -> each.getValue().all())
            .sum();
    return Text.of(
        rates.isEmpty() ? DegradationPanelMsg.FLIP_CHANGES : DegradationPanelMsg.FLIP_RATE,
        flip,
        changed.size(),
        affected);
  }

  void refresh() {
    rows.values().forEach(SwitchRow::refresh);
    form.refresh();
  }
}
