package io.lifeboat.console.ui.shell.glossary;

import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.glossary.Subject;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * Offers <em>Show me</em>.
 *
 * @param open puts a demonstration into the window; null where that would end a drill, an exercise
 *     or a talk, so that nothing is offered
 */
public record ShowMeOffer(I18n i18n, @Nullable Consumer<Demo> open) {
  public Optional<PaletteEntry> entry(Subject subject) {
    Consumer<Demo> opener = open;
    return opener == null
        ? Optional.empty()
        : subject
            .showMe()
            .map(shown ->
                PaletteEntry.of(
                    i18n.text(shown.label()),
                    i18n.text(shown.description()),
                    () -> opener.accept(shown.demo())));
  }

  public Optional<Button> button(Subject subject) {
    return entry(subject)
        .map(entry -> {
          String id = "show-me-" + subject.name().toLowerCase(Locale.ROOT);
          Button button = Buttons.of(id, entry.run());
          button.setText(entry.name());
          button.setGraphic(new FontIcon(MaterialDesignP.PLAY));
          button.setAccessibleHelp(entry.line());
          button.setTooltip(Tooltips.wrapping());
          button.getTooltip().setText(entry.line());
          return button;
        });
  }
}
