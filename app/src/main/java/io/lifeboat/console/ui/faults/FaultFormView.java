package io.lifeboat.console.ui.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.ActionGroup;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.action.NodeIdAllocator;
import io.lifeboat.console.ui.control.ActionButton;
import io.lifeboat.console.ui.control.Confirmation;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The form for a fault's family, type, targets, parameters and duration. Its preview and button are
 * always visible.
 */
final class FaultFormView extends BorderPane {
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Map<Family, ToggleButton> families = new EnumMap<>(Family.class);
  private final Choice<FaultType> type;
  private final ToggleButton aboutButton = new ToggleButton();
  private final Label about = new Label();
  private final Label newcomer = new Label();
  private final HBox newcomerRow;
  private final List<FormPart> parts;
  private final HBox durationRow;
  private final Label preview = new Label();
  private final ActionButton inject;
  private final Confirmation confirm;
  private FaultForm form = FaultForm.of(CommandKind.KILL);
  private List<Command> commands = List.of();

  FaultFormView(Display display, Actions actions, I18n i18n) {
    this.display = display;
    this.actions = actions;
    this.i18n = i18n;
    setId("fault-form");
    type =
        new Choice<>(
            "fault-type",
            NemesisMsg.FIELD_FAULT,
            i18n,
            t -> Text.of(t.message()),
            t -> updateForm(f -> f.withType(t)));
    parts =
        List.of(
            new TargetPart(i18n, this::updateForm),
            new SidesPart(i18n, this::updateForm),
            new MessagePart(i18n, this::updateForm),
            new NumbersPart(i18n, this::updateForm),
            new KindsPart(i18n, this::updateForm),
            new LastCopyPart(i18n, this::updateForm));
    newcomer.setId("newcomer");
    newcomerRow = FormPart.row(i18n, NemesisMsg.FIELD_NEWCOMER, newcomer);
    durationRow =
        FormPart.row(
            i18n,
            NemesisMsg.FIELD_DURATION,
            new DurationChooser("partition-duration", display, i18n));
    VBox fields = new VBox(familyRow(), typeRow(), about, newcomerRow);
    fields.getStyleClass().add("fault-fields");
    fields.getChildren().addAll(parts);
    fields.getChildren().add(durationRow);
    about.setId("fault-about");
    about.getStyleClass().add("fault-about");
    about.setWrapText(true);
    about.setMinHeight(Region.USE_PREF_SIZE);
    ScrollPane scroll = new ScrollPane(fields);
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.getStyleClass().add("fault-scroll");
    scroll.setMinHeight(48);
    setCenter(scroll);
    inject = new ActionButton("inject", this::confirmOrInject);
    confirm = new Confirmation("fault", i18n);
    confirm.setOnClose(() -> Labels.setShown(inject, true));
    setBottom(createFooter());
    i18n.languageProperty().addListener((o, was, is) -> show(display.latest()));
    display.faultDurationMsProperty().addListener((o, was, is) -> show(display.latest()));
  }

  private Node createFooter() {
    preview.setId("fault-preview");
    preview.getStyleClass().addAll("preview-line", "fault-preview");
    preview.setWrapText(true);
    preview.setMaxWidth(Double.MAX_VALUE);
    preview.setMinHeight(Region.USE_PREF_SIZE);
    inject.button().getStyleClass().add("inject");
    inject.button().setDefaultButton(false);
    inject.button().setMinHeight(Region.USE_PREF_SIZE);
    VBox foot = new VBox(preview, confirm, inject);
    foot.getStyleClass().add("fault-foot");
    return foot;
  }

  private Node familyRow() {
    FlowPane row = new FlowPane();
    row.setId("families");
    row.getStyleClass().add("families");
    ToggleGroup group = new ToggleGroup();
    for (Family family : Family.values()) {
      ToggleButton button = new ToggleButton();
      button.setId("family-" + family.name().toLowerCase(Locale.ROOT));
      button.getStyleClass().addAll("chip", "family");
      button.setMnemonicParsing(false);
      button.textProperty().bind(i18n.bind(CommandKey.FAMILY.of(family)));
      button.setToggleGroup(group);
      button.setOnAction(
          e -> {
            button.setSelected(true);
            if (form.type().family() != family) {
              updateForm(f -> f.withType(FaultType.in(family).getFirst()));
            }
          });
      families.put(family, button);
      row.getChildren().add(button);
    }
    return row;
  }

  private Node typeRow() {
    aboutButton.setId("fault-about-button");
    aboutButton.textProperty().bind(i18n.bind(NemesisMsg.ABOUT_BUTTON));
    aboutButton.getStyleClass().add("chip");
    aboutButton.setMinWidth(Region.USE_PREF_SIZE);
    aboutButton.setMnemonicParsing(false);
    aboutButton.setOnAction(e -> show(display.latest()));
    MenuButton shapes = new MenuButton();
    shapes.setId("presets");
    shapes.textProperty().bind(i18n.bind(NemesisMsg.PRESETS));
    shapes.getStyleClass().add("presets");
    shapes.setMnemonicParsing(false);
    shapes.setMinWidth(Region.USE_PREF_SIZE);
    for (Preset preset : Preset.values()) {
      MenuItem item = new MenuItem();
      item.setId("preset-" + preset.name().toLowerCase(Locale.ROOT).replace('_', '-'));
      item.setMnemonicParsing(false);
      item.textProperty().bind(i18n.bind(preset.message()));
      item.setOnAction(e -> setForm(preset.form(display.latest())));
      shapes.getItems().add(item);
    }
    type.setPrefWidth(Region.USE_COMPUTED_SIZE);
    return new FlowPane(4, 4, type, aboutButton, shapes);
  }

  private void updateForm(UnaryOperator<FaultForm> change) {
    setForm(change.apply(form));
  }

  /** Replaces the current form. */
  void setForm(FaultForm other) {
    confirm.close();
    form = other;
    show(display.latest());
  }

  /** Focuses the fault type. */
  void focusType() {
    type.requestFocus();
  }

  /** Shows the form for this state. The preview uses the latest state. */
  void show(ConsoleState state) {
    families.forEach((family, button) -> button.setSelected(form.type().family() == family));
    type.show(FaultType.in(form.type().family()), form.type());
    about.setText(i18n.text(form.type().about()));
    Labels.setShown(about, aboutButton.isSelected());
    parts.forEach(part -> part.showOrHide(form, state));
    Labels.setShown(newcomerRow, form.type().addsNode());
    newcomer.setText(
        NodeIdAllocator.nextFreeId(state)
            .map(NodeId::toString)
            .orElseGet(() -> i18n.text(NemesisMsg.MISSING_FREE_NUMBER)));
    Labels.setShown(durationRow, form.type().kind().description().hasDuration());
    showPlan(FaultPlan.of(form, state, display.faultDurationMsProperty().get()));
  }

  private void showPlan(FaultPlan plan) {
    Text problem = plan.problem();
    if (problem != null) {
      commands = List.of();
      String words = i18n.text(problem);
      preview.setText(words);
      inject.show(i18n.text(form.type().message()), words, false);
      return;
    }
    ActionGroup group = actions.group(plan.commands());
    commands = group.possible();
    String line = i18n.text(group.statusText());
    preview.setText(line);
    inject.show(i18n.text(group.name()), line, group.isPossible());
  }

  /** Damaging the last majority of intact copies requires confirmation. */
  private void confirmOrInject() {
    if (form.type().isDestructive() && form.evenIfLast()) {
      confirm.ask(Text.of(NemesisMsg.CONFIRM_LAST), NemesisMsg.CONFIRM_DAMAGE, this::inject);
      Labels.setShown(inject, false);
    } else {
      inject();
    }
  }

  private void inject() {
    commands.forEach(actions::submit);
  }
}
