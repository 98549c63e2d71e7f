package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.console.application.command.DataLoss;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionGroup;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.action.NodeIdAllocator;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.function.UnaryOperator;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/**
 * The chosen fault with its targets, parameters and duration, above its preview and its button.
 * While the user chooses another fault, their list takes that place.
 */
final class FaultFormView extends BorderPane {
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final ToggleButton type = new ToggleButton();
  private final FaultList list;
  private final ScrollPane scroll;
  private final Node footer;
  private final ToggleButton aboutButton;
  private final Label about = Labels.wrapping("fault-about");
  private final Label newcomer = new Label();
  private final HBox newcomerRow;
  private final List<FormPart> parts;
  private final HBox durationRow;
  private final Label preview = Labels.wrapping("preview-line", "fault-preview");
  private final ActionButton inject;
  private final Confirmation confirm;
  private FaultForm form = FaultForm.of(NemesisCommand.KillNode.class);
  private List<Command> commands = List.of();

  FaultFormView(ViewContext context) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    setId("fault-form");
    list =
        new FaultList(
            i18n,
            chosen -> choose(form.withType(chosen)),
            preset -> choose(preset.form(display.latest())));
    parts =
        List.of(
            new TargetPart(i18n, this::updateForm),
            new SidesPart(i18n, this::updateForm),
            new MessagePart(i18n, this::updateForm),
            new NumbersPart(i18n, this::updateForm),
            new KindsPart(i18n, this::updateForm),
            new LastCopyPart(i18n, this::updateForm));
    aboutButton =
        FormPart.chip("fault-about-button", i18n.bind(NemesisMsg.ABOUT_BUTTON), () -> show());
    newcomer.setId("newcomer");
    newcomerRow = FormPart.row(i18n, NemesisMsg.FIELD_NEWCOMER, newcomer);
    durationRow =
        FormPart.row(
            i18n,
            NemesisMsg.FIELD_DURATION,
            DurationChooser.create("partition-duration", display, i18n));
    VBox fields = Boxes.column("fault-fields", about, newcomerRow);
    fields.getChildren().addAll(parts);
    fields.getChildren().add(durationRow);
    about.setId("fault-about");
    scroll = LiveScrollPane.vertical(fields, "fault-scroll");
    scroll.setMinHeight(48);
    inject = new ActionButton("inject", this::confirmOrInject);
    confirm = new Confirmation("fault", i18n);
    confirm.setOnClose(() -> Labels.setShown(inject, true));
    footer = createFooter();
    setTop(Boxes.column("fault-form-top", new LockNotice("form", context), createTypeRow()));
    setChoosing(false);
    i18n.languageProperty().addListener((o, was, is) -> show());
    display.faultDurationMsProperty().addListener((o, was, is) -> show());
  }

  private Node createFooter() {
    preview.setId("fault-preview");
    preview.setMaxWidth(Double.MAX_VALUE);
    inject.button().getStyleClass().add("inject");
    inject.button().setMinHeight(Region.USE_PREF_SIZE);
    // In a low window, a long preview would cover the fields that the user is clicking.
    ScrollPane place = LiveScrollPane.vertical(preview);
    place.setMinHeight(Region.USE_PREF_SIZE);
    place
        .prefHeightProperty()
        .bind(Bindings.min(preview.heightProperty(), heightProperty().divide(4)));
    // The height changes during a layout, and JavaFX then drops the request for another one.
    preview.heightProperty().subscribe(() -> FxThread.later(place::requestLayout));
    return Boxes.column("fault-foot", place, confirm, inject);
  }

  private Node createTypeRow() {
    type.setId("fault-type");
    type.setMnemonicParsing(false);
    type.setWrapText(true);
    type.setGraphic(new FontIcon(MaterialDesignM.MENU_DOWN));
    type.setOnAction(_ -> setChoosing(type.isSelected()));
    return Boxes.row("fault-type-row", Boxes.stretched(type), Boxes.uncut(aboutButton));
  }

  /** Shows the list of faults with the focus in its search field, or the chosen fault's fields. */
  void setChoosing(boolean isChoosing) {
    type.setSelected(isChoosing);
    aboutButton.setDisable(isChoosing);
    setCenter(isChoosing ? list : scroll);
    setBottom(isChoosing ? null : footer);
    if (isChoosing) {
      list.open();
    }
  }

  /** Shows the fields of this form, with the focus on its type. */
  void choose(FaultForm chosen) {
    type.requestFocus();
    setChoosing(false);
    setForm(chosen);
  }

  private void updateForm(UnaryOperator<FaultForm> change) {
    setForm(change.apply(form));
  }

  private void setForm(FaultForm other) {
    confirm.close();
    form = other;
    show();
  }

  /** Commands act on the present, also while the display is frozen. */
  void show() {
    ConsoleState state = display.latest();
    type.setText(i18n.text(NemesisMsg.CHOSEN, form.type().message()));
    about.setText(i18n.text(form.type().about()));
    Labels.setShown(about, aboutButton.isSelected());
    parts.forEach(part -> part.showOrHide(form, state));
    Labels.setShown(newcomerRow, form.type().addsNode());
    newcomer.setText(
        NodeIdAllocator.nextFreeId(state)
            .map(i18n::nameOf)
            .orElseGet(() -> i18n.text(NemesisMsg.MISSING_FREE_NUMBER)));
    Labels.setShown(durationRow, form.type().kind().description().hasDuration());
    showPlan(FaultPlan.of(form, state, display.faultDurationMsProperty().get()));
  }

  private void showPlan(FaultPlan plan) {
    Text problem = plan.problem();
    if (problem != null) {
      commands = List.of();
      String text = i18n.text(problem);
      preview.setText(text);
      inject.show(i18n.text(form.type().message()), text, false);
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
    if (commands.stream().anyMatch(DataLoss::mayDamageLastCopies)) {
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
