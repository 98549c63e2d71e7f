package io.lifeboat.console.wording;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each Chinese page translates the present text of its original, and has the same commands. */
class TranslationsTest {
  private static final Path ROOT = Path.of("..");

  /** Not in the pages themselves, because the window's help shows the primer. */
  private static final Path CHECKSUMS = Path.of("src/test/resources/translated-pages.txt");

  private static final String CHINESE = ".zh.md";
  private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^```sh$.*?^```$");
  private static final Pattern PICTURE = Pattern.compile("(?<=/)[\\w.-]+\\.(png|gif)(?=\\))");

  static List<Path> translations() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(top, docs)
          .filter(page -> page.toString().endsWith(CHINESE))
          .sorted()
          .toList();
    }
  }

  @Test
  void findsTheTranslatedPages() throws IOException {
    assertThat(translations())
        .map(TranslationsTest::originalName)
        .contains("README.md", "start.md", "etcd-runbook.md", "handout.md", "raft-primer.md");
  }

  @ParameterizedTest
  @MethodSource("translations")
  void originalIsUnchangedSinceItWasTranslated(Path page) throws IOException {
    assertThat(advice(originalName(page), original(page), Files.readAllLines(CHECKSUMS))).isEmpty();
  }

  @Test
  void noticesChangedOriginalButNotItsLineEnds() {
    String original = "# Quorum\n\nThree of five.\n";
    String changed = original.replace("five", "four");
    List<String> checksums = List.of(checksumLine("quorum.md", original));

    assertThat(advice("quorum.md", original, checksums)).isEmpty();
    assertThat(advice("quorum.md", original.replace("\n", "\r\n"), checksums)).isEmpty();
    assertThat(advice("quorum.md", original, List.of())).isPresent();
    assertThat(advice("quorum.md", changed, checksums).orElseThrow())
        .contains("quorum.zh.md")
        .endsWith(checksumLine("quorum.md", changed));
  }

  @ParameterizedTest
  @MethodSource("translations")
  void commandsAreThoseOfTheOriginal(Path page) throws IOException {
    assertThat(commands(Files.readString(page))).isEqualTo(commands(original(page)));
  }

  @Test
  void noticesChangedCommandButNotItsLineEnds() {
    String original = "```sh\ne defrag\n```\n";

    assertThat(commands("```sh\r\ne defrag\r\n```\r\n")).isEqualTo(commands(original));
    assertThat(commands(original.replace("defrag", "compact"))).isNotEqualTo(commands(original));
  }

  @ParameterizedTest
  @MethodSource("translations")
  void screenshotsAreChinese(Path page) throws IOException {
    assertThat(find(PICTURE, Files.readString(page)))
        .isEqualTo(
            find(PICTURE, original(page)).stream().map(name -> name.replace(".", ".zh.")).toList());
  }

  /** What to do about a translation that is out of date. */
  private static Optional<String> advice(String name, String original, List<String> checksums) {
    String line = checksumLine(name, original);
    return checksums.contains(line)
        ? Optional.empty()
        : Optional.of(
            "%s has changed. Make the same change in %s, then update its line in app/%s to: %s"
                .formatted(name, name.replace(".md", CHINESE), CHECKSUMS, line));
  }

  private static String checksumLine(String name, String original) {
    CRC32 checksum = new CRC32();
    checksum.update(String.join("\n", original.lines().toList()).getBytes(UTF_8));
    return "%s %08x".formatted(name, checksum.getValue());
  }

  private static List<String> commands(String text) {
    return find(SHELL_BLOCK, text).stream().flatMap(String::lines).toList();
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).toList();
  }

  private static String originalName(Path translation) {
    return translation.getFileName().toString().replace(CHINESE, ".md");
  }

  private static String original(Path translation) throws IOException {
    return Files.readString(translation.resolveSibling(originalName(translation)));
  }
}
