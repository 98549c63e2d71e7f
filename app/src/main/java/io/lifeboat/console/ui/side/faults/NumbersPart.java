package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.console.application.command.NumberInput;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** The numeric parameters of a fault, with their units. Up and down go to the next round number. */
final class NumbersPart extends FormPart {
  private static final KeysByName<DelayShape> SHAPES =
      KeysByName.of(DelayShape.class, NemesisMsg.class, "shape-*");
  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");

  private final Map<Parameter, TextField> fields = new HashMap<>();
  private final Choice<DelayShape> shape;
  private final HBox shapeRow;
  private @Nullable FaultType built;
  private boolean isUpdating;

  NumbersPart(I18n i18n, Editor editor) {
    super(i18n, editor);
    shape =
        new Choice<>(
            "shape",
            NemesisMsg.FIELD_SHAPE,
            i18n,
            SHAPES::text,
            s -> editor.change(f -> f.withShape(s)));
    shapeRow = row(NemesisMsg.FIELD_SHAPE, shape);
  }

  @Override
  boolean appliesTo(FaultType type) {
    return !type.parameters().isEmpty();
  }

  @Override
  void show(FaultForm form, ConsoleState state) {
    if (!form.type().equals(built)) {
      build(form.type());
    }
    isUpdating = true;
    try {
      fields.forEach((parameter, field) -> {
        String text = form.typed(parameter);
        if (!field.getText().equals(text)) {
          field.setText(text);
        }
        field.pseudoClassStateChanged(WRONG, new NumberInput(parameter).parse(text).isEmpty());
      });
    } finally {
      isUpdating = false;
    }
    shape.show(List.of(DelayShape.values()), form.shape());
  }

  private void build(FaultType type) {
    built = type;
    fields.clear();
    getChildren().clear();
    for (Parameter parameter : type.parameters()) {
      NumberInput input = new NumberInput(parameter);
      boolean isJitter = input.label() == CommandMsg.PARAMETER_JITTER_MS;
      if (isJitter || input.label() == CommandMsg.PARAMETER_REORDER_MS) {
        addToSameRow((HBox) getChildren().getLast(), input);
      } else {
        getChildren().add(row(input.label(), field(input)));
      }
      if (isJitter && type.kind().description().type() == NemesisCommand.DisturbLinks.class) {
        getChildren().add(shapeRow);
      }
    }
  }

  /** Puts a parameter in the same row as the previous, related one: "200 ms ± 50 ms". */
  private void addToSameRow(HBox row, NumberInput input) {
    Label word = Labels.line(i18n.bind(input.label()));
    word.setMinWidth(USE_PREF_SIZE);
    HBox first = (HBox) row.getChildren().getLast();
    first.getChildren().add(word);
    first.getChildren().addAll(List.copyOf(field(input).getChildren()));
  }

  private HBox field(NumberInput input) {
    Parameter parameter = input.parameter();
    TextField field = new TextField();
    field.setId("number-" + parameter.name());
    field.setPrefColumnCount(4);
    field.setMinWidth(USE_PREF_SIZE);
    field.getStyleClass().add("number-field");
    field.accessibleTextProperty().bind(i18n.bind(input.label()));
    field
        .textProperty()
        .addListener((o, was, is) -> {
          if (!isUpdating) {
            editor.change(f -> f.withParameterText(parameter, is));
          }
        });
    field.addEventFilter(KeyEvent.KEY_PRESSED, e -> onArrowKey(e, input, field));
    fields.put(parameter, field);
    Label unit = Labels.line(i18n.bind(input.unit()), "muted");
    unit.setMinWidth(USE_PREF_SIZE);
    HBox box = new HBox(6, field, unit);
    box.setAlignment(Pos.BASELINE_LEFT);
    return box;
  }

  private static void onArrowKey(KeyEvent e, NumberInput input, TextField field) {
    if (e.getCode() != KeyCode.UP && e.getCode() != KeyCode.DOWN) {
      return;
    }
    OptionalDouble now = input.parse(field.getText());
    double next =
        input.step(now.orElse(input.parameter().min()), e.getCode() == KeyCode.UP ? 1 : -1);
    field.setText(input.format(next));
    field.end();
    e.consume();
  }
}
