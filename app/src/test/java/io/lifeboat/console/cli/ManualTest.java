package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Everything that the manual links to or names exists. Each check also finds planted mistakes. */
class ManualTest {
  private static final Path ROOT = Path.of("..");

  private static ManualChecker checker;

  @BeforeAll
  static void readRepository() throws IOException {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    CommandContext context =
        new CommandContext(
            new Terminal(nowhere, nowhere),
            Messages.of(Language.ENGLISH),
            options -> 0,
            EmbeddedCluster::new,
            RunLimits.DEFAULT);
    CommandLine lifeboat = new ConsoleCommands(context).commandLine();
    Subcommands.addTo(lifeboat, context, List.of("--help"));
    checker = new ManualChecker(ROOT, lifeboat);
  }

  @Test
  void linksAnchorsAndPicturesExist() {
    assertThat(inAllPages(checker::brokenLinks)).isEmpty();

    String planted = "[a](LICENSE) [b](gone.md) [c](#limits) [d](#gone) ![e](docs/images/gone.png)";
    assertThat(checker.brokenLinks(ROOT.resolve("README.md"), planted))
        .containsExactly("gone.md", "#gone", "docs/images/gone.png");
  }

  @Test
  void indexListsEveryPage() {
    String index = ManualChecker.read(ROOT.resolve("docs/README.md"));
    assertThat(checker.unlistedPages(index)).isEmpty();

    assertThat(checker.unlistedPages(index.replace("(teaching/own-outage.md)", "(start.md)")))
        .containsExactly(Path.of("teaching", "own-outage.md"));
  }

  @Test
  void commandsAndTheirOptionsExist() {
    assertThat(inAllPages((page, text) -> checker.unknownCommands(text))).isEmpty();

    String planted =
        """
        `lifeboat run leader-loss --seed 7`, `lifeboat sink`, `lifeboat backup burn DIR`
        ```sh
        ./lifeboat hunt --minutes 1   # --not-an-option
        ./lifeboat run leader-loss --minutes 1
        ./lifeboat test --twice
        ```
        """;
    assertThat(checker.unknownCommands(planted))
        .containsExactly("sink", "backup burn DIR", "run leader-loss --minutes 1", "test --twice");
  }

  @Test
  void classesAndTheirMembersExist() {
    assertThat(inAllPages((page, text) -> checker.unknownClasses(text))).isEmpty();

    String planted = "`Cluster`, `Iceberg`, `Cluster.submit`, `Cluster.capsize`, `-Dtest=SunkTest`";
    assertThat(checker.unknownClasses(planted))
        .containsExactly("Iceberg", "Cluster.capsize", "SunkTest");
  }

  @Test
  void sourcePathsAndPackagesExist() {
    assertThat(inAllPages((page, text) -> checker.unknownPaths(text))).isEmpty();

    String planted =
        "`cluster/Cluster`, `raft/Cluster`, `sh packaging/gone.sh`, `ui.kit.fx`, `ui.gone`";
    assertThat(checker.unknownPaths(planted))
        .containsExactly("raft/Cluster", "packaging/gone.sh", "ui/gone");
  }

  private static List<String> inAllPages(BiFunction<Path, String, List<String>> check) {
    assertThat(checker.pages()).hasSizeGreaterThan(50);
    return checker.pages().stream()
        .flatMap(page ->
            check.apply(page, ManualChecker.read(page)).stream()
                .map(mistake -> ROOT.relativize(page) + ": " + mistake))
        .toList();
  }
}
