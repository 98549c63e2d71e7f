package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.classroom.ClassServer;
import io.lifeboat.console.cli.common.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for classes that are not open. */
@Tag("integration")
class ClassCommandsTest {
  @TempDir Path folder;

  private CommandRun run(String... arguments) {
    return CommandRun.of(
        Stream.concat(Stream.of(arguments), Stream.of("--folder=" + folder))
            .toArray(String[]::new));
  }

  @Test
  void interruptedClassIsListedAndEnded() throws IOException {
    try (var _ = ClassServer.open(InetAddress.getLoopbackAddress(), 0, folder)) {
      assertThat(run("classes", "--end").output()).contains("another console has it open");
      assertThat(run("class", "--resume").code()).isEqualTo(ExitCode.NOT_KNOWN);
    }
    assertThat(run("classes").output()).contains("no trainees", "not ended");

    assertThat(run("classes", "--end").code()).isZero();

    assertThat(run("classes").output()).contains("no trainees").doesNotContain("not ended");
    assertThat(run("class", "--resume").output()).contains("no class to resume");
  }

  @Test
  void mistakesAreUsageErrors() {
    assertThat(run("classes").output()).startsWith("There are no classes");
    assertThat(
            List.of(
                run("class"),
                run("class", "--resume"),
                run("classes", "x"),
                run("classes", "--end")))
        .allMatch(each -> each.code() == ExitCode.USAGE);
  }
}
