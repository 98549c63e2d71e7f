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

/** Runs the manual's JUnit example in a JVM that has only the flags that the manual names. */
@Timeout(300)
@Tag("integration")
class JavaExampleTest {
  private static final String EXAMPLE = "LeaderLossTest";
  private static final String LIBRARIES =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(entry -> !entry.endsWith("test-classes"))
          .collect(Collectors.joining(File.pathSeparator));

  @TempDir static Path directory;
  private static String page;

  @BeforeAll
  static void compileExample() throws Exception {
    page = Files.readString(Path.of("..", "docs", "reference", "java.md"));
    Path source =
        Files.writeString(directory.resolve(EXAMPLE + ".java"), between("```java", "```"));

    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-cp", LIBRARIES, source.toString()))
        .isZero();
  }

  @Test
  void examplePassesWithDocumentedFlags() throws Exception {
    assertThat(run(between("<argLine>", "</argLine>").split(" ", -1)))
        .contains(" 1 tests successful");
  }

  @Test
  void failureWithoutFlagsNamesThem() throws Exception {
    assertThat(run()).contains(" 1 tests failed", between("<argLine>", "</argLine>"));
  }

  private static String run(String... flags) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(flags));
    command.addAll(List.of("org.junit.platform.console.ConsoleLauncher", "execute", "-c", EXAMPLE));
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

  private static String between(String start, String end) {
    return Pattern.compile("(?s)" + start + "(.*?)" + end)
        .matcher(page)
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }
}
