package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.clients.ClientSamples;
import io.lifeboat.console.application.state.clients.NumberedMark;
import io.lifeboat.console.application.state.clients.ServiceBar;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.clients.ServicePlot;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.canvas.Canvas;
import javafx.scene.image.PixelReader;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The drawing of the clients' chart: a minute on 600 pixels, from 60 on. */
class ServicePlotTest extends GuiTest {
  private static final long SECOND = 1_000_000;
  private static final List<ServiceBar> BARS =
      List.of(
          new ServiceBar(0, SECOND, ClientSamples.SERVED, 0, 0),
          new ServiceBar(SECOND, 2 * SECOND, ClientSamples.SERVED, 100, 0),
          new ServiceBar(2 * SECOND, 3 * SECOND, ClientSamples.TROUBLED, 0, 70),
          new ServiceBar(3 * SECOND, 4 * SECOND, new RequestCounts(9, 0, 0, 0, 0, 0, 0), 0, 0));

  @BeforeEach
  void loadFonts() throws Exception {
    openAlone(Pane::new, 100, 100);
  }

  private static ServicePlot plot(List<ServiceMark> marks, Language language, Theme theme) {
    List<ServiceHistory.Stall> stalls = List.of(new ServiceHistory.Stall(SECOND, 1_600_000));
    ServiceHistory history = new ServiceHistory(0, 60 * SECOND, BARS, stalls, marks, true);
    return new ServicePlot(
        history,
        history.scale(),
        at -> 60 + 10.0 * at / SECOND,
        1,
        new I18n(language),
        theme.palette(),
        Fonts.of(12));
  }

  /** One every second, the newest first. */
  private static List<ServiceMark> marks(int count) {
    return IntStream.range(0, count)
        .mapToObj(i ->
            new ServiceMark(
                (60 - i) * SECOND,
                ServiceMark.Kind.COMMAND,
                Text.of(ClientsMsg.MARK_POLICY, "at " + (60 - i))))
        .toList();
  }

  @ParameterizedTest
  @EnumSource(Theme.class)
  void lateSecondDiffersFromServedOne(Theme theme) throws Exception {
    PixelReader pixels =
        onFx(() -> {
          Canvas canvas = new Canvas(660, 130);
          plot(List.of(), Language.ENGLISH, theme).draw(canvas.getGraphicsContext2D(), 0, 120);
          return canvas.snapshot(null, null).getPixelReader();
        });

    assertThat(pixels.getColor(64, 100)).isEqualTo(theme.palette().node());
    assertThat(pixels.getColor(74, 100)).isEqualTo(theme.palette().riskFill());
  }

  @Test
  void cardGivesCountsLimitAndStall() throws Exception {
    ServicePlot plot = onFx(() -> plot(List.of(), Language.ENGLISH, Theme.LIGHT));

    assertThat(plot.describeAt(74, 50).lines())
        .containsExactly("In 1 s:", "100 served late (over 250 ms)", "No answers for 0.6 s");
    assertThat(plot.describeAt(84, 50)).contains("40 dropped by clients", "70 retries");
    assertThat(plot.describeAt(400, 50)).isEmpty();
    assertThat(plot.describeAll()).contains("highest load was 170", "Answers stopped once.");
  }

  @Test
  void marksAreNumberedInOrderOfTime() throws Exception {
    assertThat(onFx(() -> plot(marks(3), Language.ENGLISH, Theme.LIGHT).describeAll()).lines())
        .endsWith("1 Auto: at 58", "2 Auto: at 59", "3 Auto: at 60");
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void manyMarksKeepToOneLineAndNewestKeepNumbers(Language language) throws Exception {
    ServicePlot many = onFx(() -> plot(marks(40), language, Theme.LIGHT));
    ServicePlot one = onFx(() -> plot(marks(1), language, Theme.LIGHT));
    List<String> named = many.describeAll().lines().filter(line -> line.contains("at ")).toList();

    assertThat(onFx(many::wordsHeight)).isEqualTo(onFx(one::wordsHeight));
    assertThat(named).hasSize(40);
    assertThat(named.getFirst()).matches("\\D.*at 21");
    assertThat(named.getLast()).matches("[4-9] .*at 60");
  }

  @Test
  void burstOfCommandsLeavesEarlierMarkItsNumber() throws Exception {
    List<ServiceMark> marks = new ArrayList<>(marks(8));
    marks.add(new ServiceMark(SECOND, ServiceMark.Kind.ALARM, Text.of(ClientsMsg.MARK_ALARM)));

    assertThat(onFx(() -> plot(marks, Language.ENGLISH, Theme.LIGHT).describeAt(70, 50)).lines())
        .contains("1 Alarm");
  }

  @Test
  void numbersNeitherCoverEachOtherNorLeaveChart() {
    assertThat(NumberedMark.of(marks(3), at -> 10.0 * at / SECOND, 592, 17))
        .extracting(NumberedMark::numberX)
        .containsExactly(558.0, 575.0, 592.0);
  }

  @Test
  void narrowLegendKeepsLateLimitAndRetries() throws Exception {
    ServicePlot plot = onFx(() -> plot(List.of(), Language.ENGLISH, Theme.LIGHT));

    assertThat(onFx(() -> plot.legendNames(1_200)))
        .hasSize(9)
        .contains("refused", "dropped by clients");
    assertThat(onFx(() -> plot.legendNames(480)))
        .contains("served late (over 250 ms)", "not served", "retries", "no answers")
        .doesNotContain("refused");
  }
}
