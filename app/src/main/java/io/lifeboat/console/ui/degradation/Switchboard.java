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
  private final OverrideForm form;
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
    form = new OverrideForm("turn", actions, i18n);
    form.setOnClosed(this::onFormClosed);
    form.setOnOpened(() -> onAsked.accept(form));
    for (DegradeSwitch name : DegradeSwitch.values()) {
      SwitchRow row = new SwitchRow(name, i18n, position -> openOverrideForm(name, position));
      rows.put(name, row);
      getChildren().add(row);
    }
  }

  private void openOverrideForm(DegradeSwitch name, SwitchPosition position) {
    form.close();
    SwitchRow row = Objects.requireNonNull(rows.get(name));
    turned = row;
    row.showRequestedPosition(position);
    row.getChildren().add(form);
    form.open(new SwitchRequest(name, position));
  }

  private void onFormClosed() {
    SwitchRow row = turned;
    if (row != null) {
      turned = null;
      row.getChildren().remove(form);
      row.showRequestedPosition(null);
      row.focusPosition();
    }
  }

  private record SwitchRequest(DegradeSwitch name, SwitchPosition position)
      implements OverrideForm.OverrideRequest {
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
  Optional<DegradeSwitch> highlightedSwitch() {
    return Optional.ofNullable(turned)
        .or(() -> rows.values().stream().filter(Node::isHover).findFirst())
        .or(() -> rows.values().stream().filter(SwitchRow::hasKeyboardFocus).findFirst())
        .map(SwitchRow::name);
  }

  void show(List<Row> all, DegradationView view, Map<RequestClass, RequestRates> rates) {
    for (Row row : all) {
      SwitchRow shown = Objects.requireNonNull(rows.get(row.name()));
      shown.show(row);
      shown.showForecast(forecast(row.name(), view, rates));
    }
    form.updatePreview();
  }

  private static Text forecast(
      DegradeSwitch name, DegradationView view, Map<RequestClass, RequestRates> rates) {
    Text flip =
        Text.of(view.isOn(name) ? DegradationPanelMsg.FLIP_OFF : DegradationPanelMsg.FLIP_ON);
    Set<RequestClass> changed = SwitchForecast.afterToggle(name, view).keySet();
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
