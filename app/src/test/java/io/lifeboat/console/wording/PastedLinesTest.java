package io.lifeboat.console.wording;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's shell blocks and the model answers can be pasted. Planted mistakes are found. */
class PastedLinesTest {
  private static final Path ROOT = Path.of("..");
  private static final Path ASSETS = ROOT.resolve("assets/src/main/resources/io/lifeboat/assets");
  private static final Pattern SHELL_BLOCK =
      Pattern.compile("(?ms)^ *```(?:sh|bash|zsh|shell)\\R(.*?)^ *```$");
  private static final String COMMENT = "./lifeboat test  # runs the quick tests";
  private static final String UNQUOTED_PATH = "ls $LIFEBOAT_DATA/n2";
  private static final String PLACEHOLDER = "lifeboat member stop <leader>";

  private static final List<String> BLOCKS = new ArrayList<>();

  @TempDir static Path folder;

  @BeforeAll
  static void collectBlocks() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      for (Path page : Stream.concat(top, docs).sorted().toList()) {
        if (page.toString().endsWith(".md")) {
          SHELL_BLOCK
              .matcher(Files.readString(page))
              .results()
              .forEach(block -> BLOCKS.add(block.group(1)));
        }
      }
    }
    assertThat(BLOCKS).hasSizeGreaterThan(80);
    for (String name :
        textsIn("drills").stream().map(Path::getFileName).map(Path::toString).toList()) {
      BLOCKS.addAll(BuiltInDrills.load(name.replace(".json", "")).solution());
    }
    assertThat(BLOCKS).hasSizeGreaterThan(200);
    Files.createDirectories(folder.resolve("etcd lab/n1/member/wal"));
    Files.createFile(folder.resolve("lifeboat_1_amd64.deb"));
  }

  private static List<Path> textsIn(String assets) throws IOException {
    try (Stream<Path> files = Files.list(ASSETS.resolve(assets))) {
      return files.filter(file -> file.toString().matches(".*\\.(json|properties)")).toList();
    }
  }

  private static List<String> lines() {
    return BLOCKS.stream().flatMap(String::lines).toList();
  }

  @Test
  void linesFollowTheRules() {
    assertThat(PastedLines.mistakesIn(lines())).isEmpty();

    List<String> planted =
        List.of(
            COMMENT,
            UNQUOTED_PATH,
            "e --cert=\"$CERT\" --key=${KEY}",
            PLACEHOLDER,
            "curl -s $N1_CLIENT/metrics",
            "e --endpoints=$N1_CLIENT defrag",
            "e --endpoints=$ENDPOINTS compact --physical 7",
            "e --endpoints=$ENDPOINTS endpoint hashkv",
            "e --endpoints=$ENDPOINTS defrag --command-timeout=5m",
            "e --endpoints=$N1_CLIENT defrag --cluster --command-timeout=5m",
            "rm -r \"$LIFEBOAT_DATA/n2\"");
    assertThat(planted).allMatch(line -> PastedLines.mistakesIn(List.of(line)).size() == 1);
  }

  @Test
  void bashAcceptsEveryBlock() throws Exception {
    List<String> planted = List.of(PLACEHOLDER, "lifeboat put a \"hi!there\"", "grep (a) b");

    assertFindsOnly(planted, PastedLines.refusedByBash(after(planted), folder));
  }

  @Test
  void zshRunsTheSameCommandsAsBash() throws Exception {
    List<String> planted =
        List.of(
            COMMENT,
            UNQUOTED_PATH,
            "curl 127.0.0.1/kv/price?priority=batch",
            "flags='--a --b'; etcdctl $flags",
            "host=n1; ssh $host:tmp");

    assertFindsOnly(planted, PastedLines.differentInZsh(after(planted), folder));
  }

  private static List<String> after(List<String> planted) {
    return Stream.concat(BLOCKS.stream(), planted.stream()).toList();
  }

  private static void assertFindsOnly(List<String> planted, List<String> found) {
    assertThat(found)
        .zipSatisfy(planted, (finding, line) -> assertThat(finding).startsWith(line + "\n"));
  }

  /** People also copy from hints, briefings and messages. */
  @Test
  void textsQuoteTheirPaths() throws IOException {
    Pattern unquoted = Pattern.compile("(?<!\")" + PastedLines.PATH_VARIABLE);
    for (String assets : List.of("drills", "incidents", "messages")) {
      for (Path file : textsIn(assets)) {
        assertThat(Files.readAllLines(file)).filteredOn(unquoted.asPredicate()).isEmpty();
      }
    }
  }

  /** The field {@code section} is the title of a source, and no advice. */
  @Test
  void everyTextGivesLongOperationsTimeAndOneMember() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> assets = Files.walk(ASSETS);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      for (Path file : Stream.concat(assets, docs).toList()) {
        if (file.toString().matches(".*\\.(json|properties|md)")) {
          lines.addAll(Files.readAllLines(file));
        }
      }
    }
    lines.removeIf(line -> line.strip().startsWith("\"section\":"));

    assertThat(lines)
        .filteredOn(Pattern.compile(PastedLines.WITHOUT_TIMEOUT).asPredicate())
        .isEmpty();
    List<String> commands =
        lines.stream()
            .filter(line -> line.matches(".*(etcdctl|--endpoints)[^.]* defrag\\b.*"))
            .map(line -> line.replace("\"", ""))
            .toList();
    assertThat(commands).hasSizeGreaterThan(10);
    assertThat(PastedLines.mistakesIn(commands)).isEmpty();
  }

  /** Without the option, the openssl of macOS signs with SHA-1. */
  @Test
  void certificatesAreSignedWithSha256() {
    assertThat(lines())
        .filteredOn(line -> line.contains("x509 -req"))
        .isNotEmpty()
        .allMatch(line -> line.contains(" -sha256 "));
  }

  /** A learner refuses its own promotion, and the endpoints may include it. */
  @Test
  void promotionGoesToOneVoter() {
    assertThat(lines())
        .filteredOn(line -> line.contains("member promote"))
        .allMatch(line -> line.matches(".*--endpoints=(\\$N\\d_CLIENT|(FOLLOWER|INTACT)_URL) .*"));
  }
}
