package io.lifeboat.console.cli;

import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;

/** Runs command lines, and collects what they print and which windows they would open. */
public abstract class ConsoleCommandTest {
  /** The exit code of a command that has opened a window. */
  protected static final int OPENED = 7;

  @TempDir protected Path directory;
  protected final StringWriter out = new StringWriter();
  protected final StringWriter err = new StringWriter();
  protected final List<ConsoleOptions> opened = new ArrayList<>();

  protected int execute(String... arguments) {
    return new LifeboatCommand(
            options -> {
              opened.add(options);
              return OPENED;
            },
            config ->
                new FakeAuditedCluster(
                    config,
                    CompletableFuture.completedFuture(
                        new WriteAudit(0, 0, 0, 0, 0, 0, 0, List.of()))),
            RunLimits.DEFAULT,
            new Terminal(new PrintWriter(out, true), new PrintWriter(err, true)))
        .execute(List.of(arguments));
  }
}
