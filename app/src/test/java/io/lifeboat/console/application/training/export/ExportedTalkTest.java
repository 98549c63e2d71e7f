package io.lifeboat.console.application.training.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.console.Launcher;
import io.lifeboat.console.application.http.Programs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Exports a talk in a process without a display, and clicks through it in a browser. */
@Tag("slow")
@Timeout(600)
class ExportedTalkTest {
  private static final String MARKUP = "</p><img src=x onerror=alert(1)><b>bold</b> &amp;";
  private static final String TALK =
      """
      {"title": "</title><b>Three</b>", "nodes": 3, "parts": [
        {"say": "MARKUP", "notes": "Only for the speaker", "restMs": 1000},
        {"say": "{lost} is killed.", "do": [{"do": "kill", "target": "leader"}],
         "until": "new-leader", "restMs": 1000},
        {"say": "No copy differs.", "show": "replicas", "until": "different",
         "atMostMs": 1000, "restMs": 1000}]}
      """
          .replace("MARKUP", MARKUP);

  private static final String SHOWN =
      "[...document.querySelectorAll('section')]"
          + ".filter(it => it.checkVisibility({visibilityProperty: true})).map(it => it.id).join()";

  /** Whether the first frame differs from the still, and whether the last one does. */
  private static final String FRAMES_DIFFER =
      """
      (async () => {
        const slide = document.getElementById('2');
        const data = Uint8Array.from(atob(slide.dataset.motion), it => it.charCodeAt(0));
        const film = new ImageDecoder({data, type: 'image/png'});
        await film.tracks.ready;
        await film.completed;
        const pixels = image => {
          const canvas = new OffscreenCanvas(1920, 1080).getContext('2d');
          canvas.drawImage(image, 0, 0);
          return canvas.getImageData(0, 0, 1920, 1080).data;
        };
        const still = pixels(slide.querySelector('.still'));
        const differs = async frameIndex => pixels((await film.decode({frameIndex})).image)
            .some((value, at) => Math.abs(value - still[at]) > 48);
        return [await differs(0), await differs(film.tracks.selectedTrack.frameCount - 1)].join();
      })()
      """;

  @TempDir Path folder;

  @Test
  void exportedTalkFollowsClickerOffline() throws Exception {
    Programs.assumeInstalled("chromium");
    Path file = export();
    assertThat(Files.readString(file)).doesNotContain("Only for the speaker");

    try (Chromium browser = new Chromium(Files.createDirectory(folder.resolve("browser")))) {
      browser.call("Page.navigate", Map.of("url", file.toUri().toString()));
      awaitShown(browser, "0");
      assertThat(text(browser, ".origin")).startsWith("Recording of a real run");
      clickThrough(browser);
      assertThat(browser.evaluate(FRAMES_DIFFER)).isEqualTo("true,false");
      assertThat(browser.evaluate("fetch('data:,x').then(() => 'fetched', () => 'refused')"))
          .isEqualTo("refused");

      String pdf = browser.call("Page.printToPDF", Map.of()).path("data").asString();
      assertThat(new String(Base64.getDecoder().decode(pdf), StandardCharsets.ISO_8859_1))
          .containsPattern("/Type /Pages\\s+/Count 3\\b");

      browser.call("Page.reload", Map.of());
      awaitShown(browser, "2");
      browser.call("Emulation.setScriptExecutionDisabled", Map.of("value", true));
      browser.call("Page.reload", Map.of());
      awaitShown(browser, "0,1,2,3,4");
    }
  }

  @Test
  void incidentMayInjectItsFaults() throws Exception {
    assertThat(run("forty-three-seconds")).as(Files.readString(folder.resolve("said"))).isZero();
    assertThat(Files.size(folder.resolve("talk.html"))).isLessThan(10_000_000);
  }

  private static void clickThrough(Chromium browser) throws IOException {
    press(browser, "PageDown", "1");
    assertThat(text(browser, ".caption")).isEqualTo(MARKUP);
    assertThat(browser.evaluate("document.querySelectorAll('b, [onerror]').length")).isEqualTo("0");
    press(browser, " ", "2");
    assertThat(text(browser, ".caption")).matches("n\\d is killed\\.");
    assertThat(browser.evaluate("document.querySelector('.shown .motion').naturalWidth"))
        .isEqualTo(String.valueOf(Film.WIDTH));
    press(browser, "b", "");
    press(browser, "PageDown", "2");
    browser.click();
    awaitShown(browser, "3");
    assertThat(text(browser, ".problem")).contains("did not happen");
    press(browser, "ArrowRight", "4");
    press(browser, "ArrowRight", "4");
    press(browser, "PageUp", "3");
    press(browser, "ArrowLeft", "2");
    assertThat(browser.evaluate("location.hash")).isEqualTo("#2");
    browser.press("f");
    awaitValue(browser, "document.fullscreenElement !== null", "true");
  }

  private static String text(Chromium browser, String selector) throws IOException {
    return browser.evaluate("document.querySelector('.shown " + selector + "').textContent");
  }

  private static void press(Chromium browser, String key, String shown) throws IOException {
    browser.press(key);
    awaitShown(browser, shown);
  }

  private static void awaitShown(Chromium browser, String slides) {
    awaitValue(browser, SHOWN, slides);
  }

  /** A page that is being loaded answers with an error, which counts as a failed assertion. */
  private static void awaitValue(Chromium browser, String expression, String value) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(browser.evaluate(expression)).isEqualTo(value));
  }

  private Path export() throws IOException, InterruptedException {
    int code = run(Files.writeString(folder.resolve("talk.json"), TALK).toString());

    assertThat(Files.readString(folder.resolve("said")))
        .contains("Recorded part 3 of 3", "Part 3: The event")
        .doesNotContain("Part 1:", "Part 2:", "Exception");
    assertThat(code).isEqualTo(1);
    return folder.resolve("talk.html");
  }

  private int run(String talk) throws IOException, InterruptedException {
    Path home = Files.createDirectory(folder.resolve("home"));
    Path temporary = Files.createDirectory(folder.resolve("tmp"));
    Path file = folder.resolve("talk.html");
    Path said = folder.resolve("said");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--"))
        .forEach(command::add);
    command.addAll(List.of("-Duser.home=" + home, "-Djava.io.tmpdir=" + temporary));
    command.addAll(List.of(Launcher.class.getName(), "present", talk));
    command.addAll(List.of("--lang", "en", "--export", file.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("HOME", home.toString());
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = builder.redirectOutput(said.toFile()).start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    assertThat(home.toFile().list()).isSubsetOf(".cache");
    assertThat(temporary).isEmptyDirectory();
    return process.exitValue();
  }
}
