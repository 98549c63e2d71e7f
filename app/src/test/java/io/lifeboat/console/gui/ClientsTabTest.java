package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.clients.ClientSamples;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.SampleDemo;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What clients get, in the tab Last minute, on the traffic page and on the stage. */
class ClientsTabTest extends GuiTest {
  private final ScriptedCluster cluster = new ScriptedCluster(3, true);
  private final AtomicLong micros = new AtomicLong();

  @BeforeEach
  void openWindow() throws Exception {
    cluster.subscribe(record -> micros.set(record.atMicros()));
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    load(40, ClientSamples.SERVED);
  }

  private void load(int seconds, RequestCounts counts) {
    load(seconds, counts, 9, 0);
  }

  private void load(int seconds, RequestCounts counts, long latencyMs, long retries) {
    for (int i = 0; i < seconds; i++) {
      cluster.calm(1);
      cluster.tell(ClientSamples.second(micros.get() - 1_000_000, counts, latencyMs, retries));
    }
  }

  private void assertNothingIsCut(String picture) throws Exception {
    awaitFrames();
    shot(picture);
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }

  @Test
  void tabAndTrafficPageAgreeWithAccount() throws Exception {
    click("show-clients");
    await("full service", () -> textOf("clients-served").equals("100 %"));
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(3), 0));
    load(20, ClientSamples.TROUBLED);

    await("the losses", () -> textOf("clients-missed").equals("1,500"));
    assertThat(find("clients-missed").getParent().getAccessibleHelp())
        .contains("of the requests were served", "800 dropped by clients");
    assertThat(textOf("clients-served")).isEqualTo("25 %");
    assertThat(textOf("clients-latency")).isEqualTo("9 ms");
    assertThat(find("clients-chart").getAccessibleText()).contains("Kill n3", "n1 led for");
    assertNothingIsCut("clients-outcomes");
    hoverAt("clients-chart", 0.95, 0.6);
    await(
        "one second",
        () ->
            String.valueOf(find("clients-chart").getAccessibleHelp())
                .contains("40 dropped by clients"));

    click("show-degradation");
    await("the stream", () -> textOf("outcome-not-sent").equals("40 / s"));
    assertThat(textOf("critical-served")).isEqualTo("75 % fail");
    assertNothingIsCut("clients-streams");
  }

  @Test
  void chartShowsStallStormAndManyMarks() throws Exception {
    click("show-clients");
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(3), 0));
    load(3, ClientSamples.SERVED, 800, 0);
    load(15, ClientSamples.SERVED);
    cluster.submit(new OperatorCommand.StartNode(NodeId.of(3)));
    load(10, ClientSamples.TROUBLED);
    load(10, ClientSamples.SERVED);
    await("the stall", () -> chartText().contains("300 served late (over 250 ms)"));
    assertThat(find("clients-missed").getParent().getAccessibleHelp())
        .contains("Of these, 300 were served late");
    assertNothingIsCut("clients-stall");

    for (int i = 0; i < 6; i++) {
      cluster.submit(new NemesisCommand.KillNode(NodeId.of(2), 0));
      load(1, new RequestCounts(400, 0, 0, 0, 0, 400, 0), 9, 1_200);
      cluster.submit(new OperatorCommand.StartNode(NodeId.of(2)));
      load(2, new RequestCounts(400, 0, 0, 0, 0, 400, 0), 9, 1_200);
    }
    load(6, ClientSamples.SERVED);
    await("the storm", () -> chartText().matches("(?s).*21,[56]\\d\\d retries.*"));
    assertThat(chartText()).endsWith("Kill n2\nStart n2\nKill n2\nStart n2");
    assertNothingIsCut("clients-storm");
    language(Language.CHINESE);
    theme(Theme.DARK);
    assertThat(chartText()).contains("延迟处理（超过 250 毫秒）");
    assertNothingIsCut("clients-storm-zh-dark");
    click("show-degradation");
    await(
        "the numbered marks",
        () -> String.valueOf(find("last-minute").getAccessibleText()).matches("(?s).*\\n1 .*"));
    assertNothingIsCut("clients-storm-traffic");
  }

  private String chartText() {
    return String.valueOf(find("clients-chart").getAccessibleText());
  }

  @Test
  void figuresScrollOnlyInAVeryLowDock() throws Exception {
    click("show-clients");
    awaitFrames();
    assertThat(onFx(this::hasScrollBar)).isFalse();

    onFx(() -> {
      ((Region) find("clients")).setMaxHeight(66);
      return null;
    });

    await("a scroll bar", this::hasScrollBar);
    assertNothingIsCut("clients-low");
    assertThat(onFx(this::chartColours)).as("the chart is still drawn").isGreaterThan(2);
  }

  private long chartColours() {
    WritableImage image = find("clients-chart").snapshot(null, null);
    int x = (int) (0.9 * image.getWidth());
    return IntStream.range(0, (int) image.getHeight())
        .map(y -> image.getPixelReader().getArgb(x, y))
        .distinct()
        .count();
  }

  private boolean hasScrollBar() {
    return find("clients").lookupAll(".scroll-bar").stream().anyMatch(Node::isVisible);
  }

  @Test
  void earlierStateShowsEarlierFigures() throws Exception {
    click("show-clients");
    await("all facts", () -> state().nowMicros() == micros.get());
    ConsoleState earlier = state();
    load(4, ClientSamples.TROUBLED);
    await("the losses", () -> textOf("clients-missed").equals("300"));

    onFx(() -> {
      console().display().overrideShownState(earlier);
      return null;
    });

    await("no losses", () -> textOf("clients-missed").equals("0"));
    assertThat(find("clients-chart").getAccessibleText()).doesNotContain("dropped by clients");
  }

  private String stageCaption() {
    return ((Label) find("stage-unserved").getParent().lookup(".muted")).getText();
  }

  @Test
  void stageAndClosingCardGiveTimeWithoutService() throws Exception {
    Demo demo =
        SampleDemo.parse(
            """
            {"title": "One", "parts": [{"say": "One part.", "figure": "unserved", "lesson": "Wait."}]}
            """);
    onFx(() -> {
      console().window().startDemo(demo.from(1), _ -> {}, _ -> {});
      return null;
    });
    await("its part", () -> textOf("caption-title").equals("One part."));
    cluster.tell(new Fact.ServiceUnavailable(micros.get()));
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(1), 0));
    load(42, new RequestCounts(100, 0, 0, 0, 0, 100, 0));
    await("the outage", () -> textOf("stage-unserved").equals("43 s"));
    assertThat(onFx(this::stageCaption)).isEqualTo("without service so far");

    cluster.tell(new Fact.ServiceAvailable(43_000));
    await("its end", () -> stageCaption().equals("without service, last time"));
    pressAfterPause(KeyCode.RIGHT);
    await("the card", () -> isThere("closing-card"));
    assertThat(textOf("closing-figure-1")).isEqualTo("43 s");
    assertNothingIsCut("clients-closing");
  }
}
