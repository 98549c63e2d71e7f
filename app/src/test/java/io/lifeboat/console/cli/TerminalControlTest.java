package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No text from a file or a trainee controls the terminal. */
@Tag("integration")
class TerminalControlTest {
  private static final String HOSTILE =
      IntStream.of('a', 0x1b, '[', '2', 'J', 0, 7, '\r', 'b', 0x7f, 0x9b, 0x202e, 0x2066, '张')
          .mapToObj(Character::toString)
          .collect(Collectors.joining());
  private static final String CONTROLS = "[\\p{Cc}\\p{Cf}&&[^\\n\\r\\t]]|\\r(?!\\n)";

  private final StringWriter written = new StringWriter();
  private final Terminal terminal =
      new Terminal(new PrintWriter(written), new PrintWriter(written));

  @TempDir Path folder;

  @Test
  void everyWayOfWritingEscapesControls() {
    terminal.out().println(HOSTILE);
    terminal.err().printf("%s%n", HOSTILE);
    terminal.out().write(HOSTILE.toCharArray());
    HOSTILE.chars().forEach(terminal.err()::write);

    assertThat(written.toString()).doesNotContainPattern(CONTROLS).contains("a\\u001b[2J", "张");
  }

  @Test
  void linesAndTabsStay() {
    terminal.out().print("a\tb\r\nc\n");

    assertThat(written).hasToString("a\tb\r\nc\n");
  }

  @Test
  void jsonKeepsItsMeaning() {
    Map<String, String> value = Map.of(HOSTILE, "\\" + HOSTILE.substring(9));

    terminal.out().println(JsonMappers.INDENTED.writeValueAsString(value));

    assertThat(written.toString()).doesNotContainPattern(CONTROLS);
    Object read = JsonMappers.ONE_LINE.readValue(written.toString(), Object.class);
    assertThat(read).isEqualTo(value);
  }

  @Test
  void helpKeepsItsColours() {
    System.setProperty("picocli.ansi", "true");
    try {
      assertThat(CommandRun.of("class", "--help").output()).containsPattern("\\e\\[\\d+m");
    } finally {
      System.clearProperty("picocli.ansi");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"incidents", "drill check"})
  void textOfFileControlsNothing(String command) throws IOException {
    String quoted = JsonMappers.ONE_LINE.writeValueAsString(HOSTILE);
    String text = BuiltInIncidents.all().getFirst().drill().text();
    Path file = folder.resolve("passed-around.json");
    Files.writeString(
        file, text.replace("\"en\": \"", "\"en\": " + quoted.substring(0, quoted.length() - 1)));

    CommandRun run =
        CommandRun.of(
            Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(file.toString()))
                .toArray(String[]::new));

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output()).doesNotContainPattern(CONTROLS);
  }
}
