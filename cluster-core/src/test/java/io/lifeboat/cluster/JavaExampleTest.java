package io.lifeboat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Runs the manual's JUnit examples in a JVM that has only the flags that the manual names. */
@Timeout(300)
@Tag("integration")
class JavaExampleTest {
  static final List<String> EXAMPLES =
      List.of("LeaderLossTest", "NextLeaderTest", "RepeatableTest");
  private static final String LIBRARIES =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(entry -> !entry.endsWith("test-classes"))
          .collect(Collectors.joining(File.pathSeparator));

  @TempDir static Path directory;
  private static String page;

  @BeforeAll
  static void compileExamples() throws Exception {
    page = Files.readString(Path.of("..", "docs", "reference", "java.md"));
    List<String> examples = allBetween("```java", "```");
    assertThat(examples).hasSameSizeAs(EXAMPLES);

    for (int i = 0; i < examples.size(); i++) {
      Path source =
          Files.writeString(directory.resolve(EXAMPLES.get(i) + ".java"), examples.get(i));
      assertThat(
              ToolProvider.getSystemJavaCompiler()
                  .run(null, null, null, "-cp", LIBRARIES, source.toString()))
          .isZero();
    }
  }

  @ParameterizedTest
  @FieldSource("EXAMPLES")
  void examplePassesWithDocumentedFlags(String example) throws Exception {
    assertThat(run(example, documentedFlags().split(" ", -1))).contains(" 1 tests successful");
  }

  @Test
  void failureWithoutFlagsNamesThem() throws Exception {
    assertThat(run(EXAMPLES.getFirst())).contains(" 1 tests failed", documentedFlags());
  }

  private static String documentedFlags() {
    return allBetween("<argLine>", "</argLine>").getFirst();
  }

  private static String run(String example, String... flags) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(flags));
    command.addAll(List.of("org.junit.platform.console.ConsoleLauncher", "execute", "-c", example));
    Path output = directory.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("CLASSPATH", directory + File.pathSeparator + LIBRARIES);
    Process junit = builder.start();
    try {
      junit.waitFor();
    } finally {
      junit.destroyForcibly();
    }
    return Files.readString(output, StandardCharsets.ISO_8859_1);
  }

  private static List<String> allBetween(String start, String end) {
    return Pattern.compile("(?s)" + start + "(.*?)" + end)
        .matcher(page)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
