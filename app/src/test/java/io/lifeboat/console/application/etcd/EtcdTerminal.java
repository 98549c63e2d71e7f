package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.terminal.TerminalService;
import io.lifeboat.console.application.terminal.TerminalSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A real etcd cluster with the console's state, and a shell with etcdctl and {@code lifeboat}. */
public final class EtcdTerminal implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  final EmbeddedCluster cluster;
  private final Path home;
  private final ConsoleStore store;
  private final TerminalSocket socket;

  public record Result(int code, String output) {}

  EtcdTerminal(Path home, int size) throws IOException {
    this(home, size, ToleranceLevel.LOW);
  }

  EtcdTerminal(Path home, int size, ToleranceLevel level) throws IOException {
    Optional<Phrase> missing = CommandSupport.of(EngineKind.ETCD).unavailableReason();
    assumeTrue(missing.isEmpty(), missing::toString);
    this.home = home;
    cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(52)
                .withEngine(EngineKind.ETCD)
                .withSize(size)
                .withTolerance(level)
                .withTimeouts(1_000, 100));
    store = ConsoleStore.of(cluster);
    socket =
        new TerminalService(cluster, store, cluster, () -> TerminalService.Restriction.NONE)
            .listen(home.resolve("lifeboat"));
    cluster.start().toCompletableFuture().join();
    awaitWrites(20);
  }

  ConsoleState state() {
    return store.latest();
  }

  void awaitState(Predicate<ConsoleState> condition) {
    await().atMost(LIMIT).until(() -> condition.test(state()));
  }

  long written() {
    return WriteCount.of(state()).map(WriteCount::written).orElse(0L);
  }

  void awaitWrites(int more) {
    long before = written();
    awaitState(_ -> written() >= before + more);
  }

  Outcome run(Command command) {
    return cluster.submit(command).outcome().toCompletableFuture().join();
  }

  void carryOut(Command command) {
    assertThat(run(command)).as(command.toString()).isInstanceOf(Outcome.Ok.class);
  }

  /** Runs lines that must all succeed, and returns their output. */
  String type(String script) throws IOException, InterruptedException {
    Result result = attempt(script);
    assertThat(result.code).as(result.output).isZero();
    return result.output;
  }

  Result attempt(String script) throws IOException, InterruptedException {
    String prologue =
        """
        set -e
        lifeboat() { "$JAVA" -XX:TieredStopAtLevel=1 io.lifeboat.console.Launcher "$@" --lang en; }
        etcdutl=$(command -v etcdutl || echo etcdctl)
        """
            + String.join(
                "\n", EtcdEnvironment.of(state()).orElseThrow().lines(EtcdEnvironment.Shell.SH));
    return runShell(prologue + "\n" + script, home, LIMIT);
  }

  /** Runs a script in {@code home}, with {@code $JAVA} and the class path of the tests. */
  public static Result runShell(String script, Path home, Duration limit)
      throws IOException, InterruptedException {
    Path output = home.resolve("output");
    ProcessBuilder shell =
        new ProcessBuilder("/bin/sh", "-c", script)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    shell
        .environment()
        .put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    for (String name : List.of("DATA", "CONFIG", "STATE", "CACHE")) {
      shell.environment().put("XDG_" + name + "_HOME", home.toString());
    }
    Path account = linkAsMacHome(home);
    shell.environment().put("HOME", account.toString());
    Process process = shell.start();
    try {
      // A command that lacks an argument would wait for it on standard input.
      process.getOutputStream().close();
      assertThat(process.waitFor(limit))
          .as(() -> contentOf(output.toFile(), StandardCharsets.UTF_8))
          .isTrue();
      return new Result(process.exitValue(), contentOf(output.toFile(), StandardCharsets.UTF_8));
    } finally {
      process.destroyForcibly();
      Files.delete(account);
      Files.delete(account.getParent());
    }
  }

  /**
   * On macOS, the data folder depends only on {@code $HOME}. The result is a short link, because a
   * socket's path is limited to about 100 bytes, and temporary folders there take 75 of them.
   */
  private static Path linkAsMacHome(Path home) throws IOException {
    Path data = home.resolve("Library/Application Support/Lifeboat");
    if (!Files.isSymbolicLink(data)) {
      Files.createDirectories(data.getParent());
      Files.createSymbolicLink(data, home.resolve("lifeboat"));
    }
    return Files.createSymbolicLink(
        Files.createTempDirectory(Path.of("/tmp"), "home").resolve("link"), home);
  }

  @Override
  public void close() {
    socket.close();
    store.close();
    cluster.close();
  }
}
