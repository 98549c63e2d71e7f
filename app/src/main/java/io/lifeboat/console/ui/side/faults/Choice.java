package io.lifeboat.console.ui.side.faults;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.control.ChoiceBox;
import javafx.util.StringConverter;

/** A choice box of named values. Only the user's changes reach the listener. */
public final class Choice<T> extends ChoiceBox<T> {
  private final I18n i18n;
  private final Function<T, Text> name;
  private boolean isUpdating;

  /** Creates an empty choice box. */
  public Choice(
      String id, MessageKey what, I18n i18n, Function<T, Text> name, Consumer<T> onChosen) {
    this.i18n = i18n;
    this.name = name;
    setId(id);
    setMaxWidth(Double.MAX_VALUE);
    setConverter(converter());
    accessibleTextProperty().bind(i18n.bind(what));
    valueProperty()
        .addListener((o, was, is) -> {
          if (!isUpdating && is != null) {
            onChosen.accept(is);
          }
        });
    i18n.languageProperty().addListener((o, was, is) -> relabel());
  }

  /** Shows these values and the selected one. */
  public void show(List<T> offered, T chosen) {
    isUpdating = true;
    try {
      if (!offered.equals(getItems())) {
        getItems().setAll(offered);
      }
      if (!chosen.equals(getValue())) {
        setValue(chosen);
      }
    } finally {
      isUpdating = false;
    }
  }

  /** Names may depend on the state, not on the value alone. */
  public void relabel() {
    isUpdating = true;
    try {
      T chosen = getValue();
      List<T> all = List.copyOf(getItems());
      setConverter(converter());
      getItems().setAll(all);
      setValue(chosen);
    } finally {
      isUpdating = false;
    }
  }

  private StringConverter<T> converter() {
    return Converters.of(value -> i18n.text(name.apply(value)));
  }
}
