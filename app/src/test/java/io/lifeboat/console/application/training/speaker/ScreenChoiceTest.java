package io.lifeboat.console.application.training.speaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.speaker.ScreenChoice.Area;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreenChoiceTest {
  private static final Area LAPTOP = new Area(0, 25, 1440, 875);
  private static final Area PROJECTOR = new Area(-1920, 0, 1920, 1080);
  private static final List<Area> BOTH = List.of(LAPTOP, PROJECTOR);

  @Test
  void stageTakesSecondScreenUnlessSwapped() {
    assertThat(ScreenChoice.of(BOTH, true, false))
        .isEqualTo(new ScreenChoice(PROJECTOR, true, LAPTOP));
    assertThat(ScreenChoice.of(BOTH, true, true))
        .isEqualTo(new ScreenChoice(LAPTOP, true, PROJECTOR));
  }

  @Test
  void stageFillsItsScreenWithoutView() {
    assertThat(ScreenChoice.of(BOTH, false, false))
        .isEqualTo(new ScreenChoice(PROJECTOR, true, null));
    assertThat(ScreenChoice.of(List.of(LAPTOP), false, true))
        .isEqualTo(new ScreenChoice(LAPTOP, true, null));
  }

  @Test
  void mirroredScreenIsNoProjector() {
    assertThat(ScreenChoice.projector(List.of(LAPTOP, new Area(0, 0, 1024, 768)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"800, 600, false", "1280, 640, false", "1920, 1080, true", "3840, 2160, true"})
  void oneScreenHoldsBothWindows(int width, int height, boolean areApart) {
    ScreenChoice choice = ScreenChoice.of(List.of(new Area(0, 0, width, height)), true, true);

    assertThat(choice.isFullScreen()).isFalse();
    for (Area window : List.of(choice.stage(), choice.view())) {
      assertThat(List.of(window.x(), window.x() + window.width()))
          .allMatch(x -> x >= 0 && x <= width);
      assertThat(List.of(window.y(), window.y() + window.height()))
          .allMatch(y -> y >= 0 && y <= height);
    }
    assertThat(choice.stage().width() <= choice.view().x()).isEqualTo(areApart);
  }
}
