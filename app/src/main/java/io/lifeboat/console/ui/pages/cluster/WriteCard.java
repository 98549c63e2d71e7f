package io.lifeboat.console.ui.pages.cluster;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Lists the stages of the write that is followed, and ticks off those that it has reached. */
final class WriteCard extends VBox {
  private static final PseudoClass REACHED = PseudoClass.getPseudoClass("reached");
  private static final Map<StepEvent, ClockMsg> STAGES =
      ImmutableMap.of(
          StepEvent.WRITE_STORED, ClockMsg.STAGE_WRITE_STORED,
          StepEvent.WRITE_SENT, ClockMsg.STAGE_WRITE_SENT,
          StepEvent.WRITE_SAFE, ClockMsg.STAGE_WRITE_SAFE,
          StepEvent.WRITE_APPLIED, ClockMsg.STAGE_WRITE_APPLIED,
          StepEvent.WRITE_ACKNOWLEDGED, ClockMsg.STAGE_WRITE_ACKNOWLEDGED);
  private static final Map<StepEvent, ClockMsg> VERDICTS =
      ImmutableMap.of(
          StepEvent.WRITE_KEPT, ClockMsg.STAGE_WRITE_KEPT,
          StepEvent.WRITE_LOST, ClockMsg.STAGE_WRITE_LOST,
          StepEvent.WRITE_FAILED, ClockMsg.STAGE_WRITE_FAILED);

  private final I18n i18n;
  private List<Object> shown = List.of();

  WriteCard(I18n i18n) {
    this.i18n = i18n;
    setId("write-card");
    getStyleClass().add("write-card");
    setMaxHeight(USE_PREF_SIZE);
    setMinWidth(USE_PREF_SIZE);
    Labels.setShown(this, false);
  }

  /** Shows this write, or nothing. */
  void show(Fact.@Nullable WriteFollowed write) {
    List<Object> next = write == null ? List.of() : List.of(write, i18n.language());
    if (next.equals(shown)) {
      return;
    }
    shown = next;
    Labels.setShown(this, write != null);
    getChildren().clear();
    if (write != null) {
      String title = i18n.text(ClockState.describeWrite(write));
      getChildren().add(Labels.line(title, "write-title"));
      Label value = Labels.line(i18n.text(ClockState.describeValue(write)), "write-stage");
      getChildren().add(Labels.withId(value, "write-value"));
      STAGES.forEach((stage, name) -> addStage(name, write.reached().contains(stage)));
      VERDICTS.forEach((verdict, name) -> {
        if (write.reached().contains(verdict)) {
          Label label = Labels.line(i18n.text(name), "write-verdict");
          Labels.setTroubled(label, verdict != StepEvent.WRITE_KEPT);
          getChildren().add(Labels.withId(label, "write-verdict"));
        }
      });
    }
  }

  private void addStage(ClockMsg name, boolean isReached) {
    Label label = Labels.line(i18n.text(name), "write-stage");
    label.setGraphic(
        new FontIcon(isReached ? MaterialDesignC.CHECK_CIRCLE : MaterialDesignC.CIRCLE_OUTLINE));
    label.pseudoClassStateChanged(REACHED, isReached);
    getChildren().add(Labels.withId(label, name.key()));
  }
}
