package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.LabelledField;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** A heading that opens the optional reason and duration of what an operator sets below it. */
final class OverrideOptions extends VBox {
  private static final List<Long> DURATIONS_MS = List.of(0L, 60_000L, 300_000L, 1_800_000L);

  private final Actions actions;
  private final ToggleButton opener = new ToggleButton();
  private final TextField reason = new TextField();
  private final ChoiceBox<Long> duration = new ChoiceBox<>();

  /** Creates the command for a switch or a level. */
  interface Setting {
    Command create(String by, String reason, @Nullable Long durationMs, boolean local);
  }

  OverrideOptions(String id, Actions actions, I18n i18n, MessageKey heading) {
    this.actions = actions;
    Label title = Labels.bound(i18n.bind(heading), "kit-title");
    Boxes.stretched(title);
    Buttons.withText(opener, id + "-options", i18n.bind(DegradationPanelMsg.FORM_OPTIONS));
    opener.getStyleClass().addAll("sheet-opener", "small");
    opener.setGraphic(new FontIcon(MaterialDesignC.CHEVRON_RIGHT));
    opener.setMinWidth(USE_PREF_SIZE);
    reason.setId(id + "-reason");
    duration.setId(id + "-duration");
    duration.getStyleClass().add("override-duration");
    duration.getItems().setAll(DURATIONS_MS);
    duration.setValue(DURATIONS_MS.getFirst());
    i18n.languageProperty()
        .subscribe(language -> duration.setConverter(Converters.of(ms -> i18n.text(describe(ms)))));
    Node why = new LabelledField(i18n.bind(DegradationPanelMsg.FORM_REASON), reason);
    HBox.setHgrow(why, Priority.ALWAYS);
    HBox fields =
        new HBox(8, why, new LabelledField(i18n.bind(DegradationPanelMsg.FORM_ENDS), duration));
    opener.selectedProperty().subscribe(open -> Labels.setShown(fields, open));
    HBox head = Boxes.centredRow(0, title, opener);
    getChildren().addAll(head, fields);
  }

  private static Text describe(long durationMs) {
    return durationMs == 0
        ? Text.of(DegradationPanelMsg.FORM_NEVER)
        : Text.of(DegradationPanelMsg.FORM_AFTER, DegradationFormatter.formatDuration(durationMs));
  }

  /**
   * The action with the options that are open. Without a quorum, it acts on this gateway only.
   *
   * @param isRelease whether it hands back to the policy, which does not expire
   */
  ActionItem item(Setting setting, boolean isRelease) {
    String by = OperatorName.current();
    String explanation = opener.isSelected() ? reason.getText().strip() : "";
    Long ms =
        opener.isSelected() && !isRelease && duration.getValue() > 0 ? duration.getValue() : null;
    ActionItem replicated = actions.item("", setting.create(by, explanation, ms, false));
    return replicated.isPossible()
        ? replicated
        : actions.item("", setting.create(by, explanation, ms, true));
  }

  void submit(Setting setting, boolean isRelease) {
    actions.submitWithCompanions(item(setting, isRelease).command());
  }
}
