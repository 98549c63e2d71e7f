package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.function.Function;
import javafx.scene.control.ComboBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** Names the items of controls in which nothing is typed. */
public final class Converters {
  private Converters() {}

  /** Names the items again whenever the language changes. */
  public static <T> void follow(ComboBox<T> box, I18n i18n, Function<T, String> name) {
    i18n.languageProperty()
        .subscribe(_ -> {
          // A new converter alone leaves the chosen item in the old language.
          T chosen = box.getValue();
          box.setValue(null);
          box.setConverter(of(name));
          box.getItems().setAll(List.copyOf(box.getItems()));
          box.setValue(chosen);
        });
  }

  public static <T> StringConverter<T> of(Function<T, String> name) {
    return new StringConverter<>() {
      @Override
      public String toString(@Nullable T item) {
        return item == null ? "" : name.apply(item);
      }

      @Override
      public T fromString(String text) {
        throw new UnsupportedOperationException("a choice is not typed");
      }
    };
  }
}
