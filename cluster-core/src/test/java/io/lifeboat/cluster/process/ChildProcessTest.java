package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class ChildProcessTest {
  @Test
  void loginOutputWithoutNewlineDoesNotHideGreeting() throws IOException {
    List<String> lines = new CopyOnWriteArrayList<>();
    String script = "echo Welcome; printf 'last login {today}'; echo '{\"is\":\"Hello\"}'";

    new ChildProcess("login", List.of("sh", "-c", script), lines::add).onExit().join();

    assertThat(lines).containsExactly("{\"is\":\"Hello\"}");
  }
}
