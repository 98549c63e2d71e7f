package io.lifeboat.console.ui.dock.safety;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.SafetyState.Property;
import io.lifeboat.console.application.state.SafetyState.PropertyResult;
import io.lifeboat.console.application.state.SafetyState.Verdict;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.SafetyPanelMsg;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Raft's five safety properties and linearizability: their definitions, verdicts and evidence. The
 * panel also shows the guards.
 */
public final class SafetyPanel extends BorderPane {
  /** The definition of each property, with the paper's section. */
  private static final KeysByName<Property> DEFINITIONS =
      KeysByName.of(Property.class, SafetyPanelMsg.class, "means-*");

  private final Display display;
  private final I18n i18n;
  private final LongConsumer onOpen;
  private final Label summary = Labels.plain("safety-summary");
  private final Map<Property, Row> rows = new EnumMap<>(Property.class);
  private final ConflictSection conflict;
  private final List<GuardRow> guards;
  private @Nullable SafetyPanelModel shown;

  /** Creates the panel with unknown verdicts. */
  public SafetyPanel(ViewContext context) {
    LongConsumer onOpen = context.navigator()::openEvent;
    this.display = context.display();
    Actions actions = context.actions();
    this.i18n = context.i18n();
    this.onOpen = onOpen;
    setId("safety");
    getStyleClass().add("safety");
    setMinSize(280, 0);
    VBox body = Boxes.column("safety-body", summary);
    summary.setId("safety-summary");
    summary.setWrapText(true);
    for (Property property : Property.values()) {
      Row row = new Row(property);
      rows.put(property, row);
      body.getChildren().add(row);
    }
    conflict = new ConflictSection(i18n);
    guards =
        List.of(
            new GuardRow(SwitchName.VOTE_GUARD, SafetyPanelMsg.GUARD, actions, i18n),
            new GuardRow(
                SwitchName.CONFIGURATION_GUARD, SafetyPanelMsg.CONFIGURATION_GUARD, actions, i18n),
            new GuardRow(SwitchName.CANDIDATE_GUARD, SafetyPanelMsg.CANDIDATE_GUARD, actions, i18n),
            new GuardRow(SwitchName.RECORD_GUARD, SafetyPanelMsg.RECORD_GUARD, actions, i18n),
            new GuardRow(SwitchName.PRE_VOTE, SafetyPanelMsg.PRE_VOTE, actions, i18n));
    body.getChildren().add(conflict);
    body.getChildren().addAll(guards);
    ScrollPane scroll = LiveScrollPane.vertical(body);
    setCenter(scroll);
    i18n.languageProperty().addListener((o, was, is) -> refresh());
    display.absoluteTimeProperty().addListener((o, was, is) -> refresh());
    render(SafetyPanelModel.of(display.shown()));
  }

  /** Updates the view; does nothing when nothing changed. */
  public void show(ConsoleState state) {
    SafetyPanelModel model = SafetyPanelModel.of(state);
    if (!model.equals(shown)) {
      render(model);
    }
  }

  private void refresh() {
    render(Objects.requireNonNull(shown));
  }

  private void render(SafetyPanelModel model) {
    shown = model;
    rows.forEach((property, row) -> Labels.setShown(row, model.has(property)));
    summary.setText(i18n.text(model.summary()));
    for (PropertyResult result : model.judgements()) {
      Objects.requireNonNull(rows.get(result.property())).show(result, model);
    }
    conflict.show(model.conflict());
    guards.forEach(guard -> guard.show(model));
  }

  private String verdict(PropertyResult result, SafetyPanelModel model) {
    return switch (result.verdict()) {
      case HOLDS -> i18n.text(SafetyPanelMsg.HOLDS);
      case NOT_KNOWN -> i18n.text(SafetyPanelMsg.NOT_KNOWN);
      case BROKEN -> {
        Long at = result.brokenAtMicros();
        Long origin = display.absoluteTimeProperty().get() ? null : model.originMicros();
        String when = at == null ? "–" : Clock.format(at, origin, i18n);
        yield i18n.text(SafetyPanelMsg.BROKEN_SINCE, when);
      }
    };
  }

  /** One property. */
  private final class Row extends HBox {
    private final Property property;
    private final SafetyMark mark = new SafetyMark();
    private final Label name = Labels.plain("safety-name");
    private final Label verdict = Labels.plain("safety-verdict");
    private final Label evidence = Labels.wrapping();
    private final Label meaning = Labels.wrapping("safety-meaning");
    private final Button moment;
    private long sequence;

    Row(Property property) {
      this.property = property;
      String id = kebabCase(property);
      setId("safety-" + id);
      getStyleClass().add("safety-row");
      verdict.setId("verdict-" + id);
      evidence.setId("evidence-" + id);
      moment =
          Buttons.of(
              "moment-" + id,
              i18n.bind(SafetyPanelMsg.SHOW_MOMENT),
              () -> onOpen.accept(sequence),
              "small");
      VBox left = Boxes.column("safety-left", name, verdict);
      left.setMinWidth(USE_PREF_SIZE);
      VBox right = new VBox(meaning, evidence, moment);
      right.setMinWidth(0);
      HBox.setHgrow(right, Priority.ALWAYS);
      getChildren().addAll(mark, left, right);
      setFocusTraversable(true);
    }

    void show(PropertyResult result, SafetyPanelModel model) {
      boolean broken = result.verdict() == Verdict.BROKEN;
      mark.show(result.verdict());
      name.setText(i18n.text(Wording.of(property)));
      verdict.setText(verdict(result, model));
      verdict.getStyleClass().setAll("label", "safety-verdict");
      if (broken) {
        verdict.getStyleClass().add("broken");
      }
      evidence.setText(i18n.text(result.evidence()));
      meaning.setText(i18n.text(DEFINITIONS.key(property)));
      sequence = result.sequences().isEmpty() ? -1 : result.sequences().getLast();
      Labels.setShown(moment, broken && sequence >= 0);
      setAccessibleText(
          i18n.text(
              SafetyPanelMsg.SPOKEN,
              name.getText(),
              verdict.getText(),
              evidence.getText(),
              meaning.getText()));
    }
  }
}
