package io.lifeboat.console.ui.side.faults;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.List;
import javafx.scene.layout.Region;

/** Chooses the duration of faults. All instances share one value. */
public final class DurationChooser {
  private static final List<Long> DURATIONS_MS = List.of(0L, 5_000L, 10_000L, 30_000L, 60_000L);

  private DurationChooser() {}

  public static Choice<Long> create(String id, Display display, I18n i18n) {
    Choice<Long> choice =
        new Choice<>(
            id,
            UiMsg.FAULT_DURATION,
            i18n,
            DurationChooser::name,
            display.faultDurationMsProperty()::set);
    choice.setMaxWidth(Region.USE_COMPUTED_SIZE);
    display.faultDurationMsProperty().subscribe(ms -> choice.show(DURATIONS_MS, ms.longValue()));
    return choice;
  }

  private static Text name(long ms) {
    return ms == 0
        ? Text.of(UiMsg.DURATION_UNTIL_REVERTED)
        : Text.of(UiMsg.DURATION_SECONDS, ms / 1_000);
  }
}
