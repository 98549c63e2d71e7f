package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.Explanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class StraceTest {
  @TempDir Path folder;

  @Test
  void otherSystemAndMissingProgramAreNamed() {
    assertThat(Strace.find("Mac OS X", List.of()).unavailableReason())
        .contains(Explanation.ETCD_NEEDS_LINUX);
    assertThat(Strace.find("Linux", List.of(folder.toString())).unavailableReason())
        .contains(Explanation.ETCD_NO_STRACE);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void withoutPermissionMembersStartUntraced() throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("strace"),
            "#!/bin/sh\necho 'strace: attach: Operation not permitted'\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();

    Strace strace = Strace.find("Linux", List.of(folder.toString()));

    assertThat(strace.unavailableReason()).contains(Explanation.ETCD_CANNOT_TRACE);
    assertThat(strace.traceable(new ProcessBuilder("etcd")).command()).containsExactly("etcd");
  }

  @Test
  void consentingProcessKeepsItsIdAndExitCode() throws Exception {
    assumeTrue(Strace.installed().unavailableReason().isEmpty());
    Strace strace = new Strace(Strace.installed().program(), true, Optional.empty());

    Process process =
        strace.traceable(new ProcessBuilder("/bin/sh", "-c", "echo $$; exit 3")).start();

    assertThat(process.inputReader(StandardCharsets.UTF_8).readLine())
        .isEqualTo(Long.toString(process.pid()));
    assertThat(process.waitFor()).isEqualTo(3);
    assertThat(strace.canAttach()).isTrue();
  }
}
