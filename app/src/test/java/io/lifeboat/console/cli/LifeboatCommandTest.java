package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.security.AuditFile;
import io.lifeboat.cluster.security.Identity;
import io.lifeboat.cluster.security.IdentityFiles;
import io.lifeboat.console.History;
import io.lifeboat.console.application.check.Examples;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(300)
class LifeboatCommandTest {
  private static final String REST_OF_SCENARIO =
      "\"durationMs\": 100, \"checks\": [{\"name\": \"repaired\"}]}";

  private static final RunLimits SHORT =
      new RunLimits(1_000, 1_000, 1_000, 1_000, 0, 0, 1_000, 1_000, 0);

  @TempDir Path directory;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final List<ConsoleOptions> opened = new ArrayList<>();
  private CompletionStage<WriteAudit> audit;
  private Path scenario;

  @BeforeEach
  void writeScenario() throws IOException {
    audit = CompletableFuture.completedFuture(new WriteAudit(4, 0, 0, 0, 0, 0, 0, List.of()));
    scenario = directory.resolve("mine.json");
    Files.writeString(
        scenario,
        """
        {"name": "mine", "description": {"en": "A test.", "zh": "测试。"}, "nodes": 3,
         "durationMs": 100, "settleMs": 100,
         "checks": [{"name": "one-leader-per-term"}, {"name": "acknowledged-writes-readable"},
                    {"name": "digests-agree"}]}
        """);
  }

  // The console

  @Test
  void opensConsoleWithDefaultsWithoutSubcommand() {
    assertThat(execute("--lang", "en")).isEqualTo(7);

    ClusterConfig config = opened.getFirst().cluster();
    assertThat(config)
        .isEqualTo(
            ClusterConfig.defaults(config.seed())
                .withWorkload(WorkloadSettings.SHOP)
                .withTolerance(ToleranceLevel.MEDIUM)
                .withPolicy(BuiltInPolicies.source("conservative", PolicyLanguage.LUA)));
    assertThat(opened.getFirst().theme()).isNull();
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void passesAlgorithmHostingAndRoleToConsole() {
    execute("--algorithm", "Paxos", "--processes", "--role", "Viewer");
    ClusterConfig config = opened.getFirst().cluster();
    assertThat(List.<Object>of(config.algorithm(), config.hosting(), config.access().role()))
        .containsExactly(Algorithm.PAXOS, Hosting.PROCESSES, AccessRole.VIEWER);
  }

  @Test
  void rejectsUnsupportedStepBeforeRun() {
    assertThat(execute("run", "split-vote", "--algorithm", "paxos", "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("(split-vote) cannot run: Paxos has no terms");
  }

  @Test
  void renewsCertificatesOfStoppedCluster() throws IOException {
    assertThat(execute("renew-certificates", directory.toString())).isEqualTo(2);
    IdentityFiles files = IdentityFiles.in(directory);
    Identity before = files.loadOrRenew("n1", 1, Instant.now());
    assertThat(execute("renew-certificates", directory.toString())).isZero();
    assertThat(files.loadOrRenew("n1", 1, Instant.now())).isNotEqualTo(before);
  }

  @Test
  void exitCodeReflectsAuditLogIntegrity() throws IOException {
    Path log;
    try (var _ = new AuditFile(directory);
        Stream<Path> files = Files.list(directory)) {
      log = files.filter(file -> file.toString().endsWith(".jsonl")).findFirst().orElseThrow();
      assertThat(execute("audit", "verify", log.toString())).isEqualTo(3);
    }
    assertThat(execute("audit", "verify", log.toString())).isZero();
    Files.writeString(log, Files.readString(log).replace("opened", "forged"));
    assertThat(execute("audit", "verify", log.toString())).isEqualTo(1);
    assertThat(execute("audit", "verify", scenario.toString())).isEqualTo(2);
  }

  @Test
  void passesEveryOptionToConsole() {
    execute(
        "--nodes=3",
        "--data",
        directory.toString(),
        "--election-timeout",
        "1000",
        "--heartbeat",
        "150",
        "--seed",
        "-42",
        "--flush-on-commit",
        "--segment-kb",
        "64",
        "--tolerance",
        "high",
        "--policy",
        "cost-first.py",
        "--lang",
        "zh",
        "--theme",
        "dark");

    assertThat(opened)
        .containsExactly(
            new ConsoleOptions(
                new ConsoleOptions.OwnCluster(true),
                ClusterConfig.defaults(-42)
                    .withWorkload(WorkloadSettings.SHOP)
                    .withSize(3)
                    .withTimeouts(1_000, 150)
                    .withDataDirectory(directory)
                    .withFlushOnCommit(true)
                    .withSegmentKb(64)
                    .withTolerance(ToleranceLevel.HIGH)
                    .withPolicy(BuiltInPolicies.source("cost-first", PolicyLanguage.PYTHON)),
                Language.CHINESE,
                ThemeChoice.DARK));
  }

  @Test
  void helpListsSharedExitCodesAmongThoseOfTheCommand() {
    execute("smoke", "--help", "--lang", "en");

    assertThat(out.toString().lines().filter(line -> line.matches(" +\\d +.*")))
        .map(line -> line.strip().substring(0, 1))
        .containsExactly("0", "2", "3", "4");
  }

  @Test
  void toleranceLevelSetsNodeCount() {
    execute("--tolerance", "none");

    ClusterConfig config = opened.getFirst().cluster();
    assertThat(config.size()).isEqualTo(1);
    assertThat(config.strategies()).isEmpty();
  }

  @Test
  void derivesHeartbeatFromElectionTimeout() {
    execute("--election-timeout", "150");

    assertThat(opened.getFirst().cluster().heartbeatMs()).isEqualTo(30);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--nodes 12|--nodes must be from 1 to 9, not 12",
        "--nodes -1|--nodes must be from 1 to 9, not -1",
        "--nodes five|--nodes must be a whole number, not “five”",
        "--nodes 5.0|--nodes must be a whole number, not “5.0”",
        "--nodes 99999999999|--nodes must be from 1 to 9, not 99999999999",
        "--election-timeout 50|--election-timeout must be from 100 to 60000, not 50",
        "--heartbeat 400|--heartbeat must be from 10 to 250, not 400",
        "--segment-kb 1|--segment-kb must be from 64 to 65536, not 1",
        "--seed x|--seed must be a whole number, not “x”",
        "--lang de|--lang must be en or zh, not “de”",
        "--tolerance some|--tolerance must be none, low, medium or high, not “some”",
        "--policy rash|rash is not a policy: its name must end in .lua or .py",
        "--theme blue|--theme must be light or dark, not “blue”",
        "--frob|unknown argument: --frob. See lifeboat --help.",
        "Run steady|unknown argument: Run steady (did you mean run?). See lifeboat --help.",
        "--verbose --verbose|--verbose was given twice. See lifeboat --help.",
        "--nodes|missing: --nodes N. See lifeboat --help.",
        "run|missing: SCENARIO. See lifeboat run --help.",
        "run a b|unknown argument: b. See lifeboat run --help.",
        "run steady --seed x|--seed must be a whole number, not “x”",
        "run steady --repeat 0|--repeat must be from 1 to 1000, not 0",
        "run steady --repeat 1001|--repeat must be from 1 to 1000, not 1001",
        "run steady --repeat often|--repeat must be a whole number, not “often”",
        "run steady --report no/such/out.json|the parent directory of no/such/out.json does not"
            + " exist",
        "run steady --history .|. is a directory, but a file is expected",
        "run steady --report .|. is a directory, but a file is expected",
        "run .|. cannot be read (Is a directory)",
        "--seed 3 run steady|--seed has no effect before “run”; put it after the command. See"
            + " lifeboat run --help.",
        "drill --seed 3 check x.json|--seed has no effect before “check”; put it after the command."
            + " See lifeboat drill check --help.",
        "scenarios all|unknown argument: all. See lifeboat scenarios --help.",
      })
  void reportsUsageErrorInOneLine(String arguments, String line) {
    List<String> words = new ArrayList<>(List.of(arguments.split(" ", -1)));
    if (!words.contains("--lang")) {
      words.addAll(0, List.of("--lang", "en"));
    }

    assertThat(execute(words.toArray(String[]::new))).isEqualTo(2);
    assertThat(err.toString().lines()).containsExactly("lifeboat: " + line);
    assertThat(out.toString()).isEmpty();
    assertThat(opened).isEmpty();
  }

  @Test
  void rejectsFileAsDataDirectory() {
    assertThat(execute("--lang", "en", "--data", scenario.toString())).isEqualTo(2);
    assertThat(err.toString()).isEqualTo("lifeboat: " + scenario + " is not a directory\n");
  }

  @Test
  void unknownScenarioErrorListsShippedScenarios() {
    assertThat(execute("--lang", "en", "run", "nowhere.json")).isEqualTo(2);
    assertThat(err.toString())
        .startsWith(
            "lifeboat: there is no file or shipped scenario named nowhere.json; shipped scenarios:"
                + " steady.json, leader-loss.json, ")
        .contains(" and ")
        .hasLineCount(1);
  }

  @Test
  void reportsInvalidScenarioWithFileLineAndColumn() throws IOException {
    Files.writeString(scenario, "{\n  \"name\": 7,\n" + REST_OF_SCENARIO);

    assertThat(execute("run", scenario.toString())).isEqualTo(2);
    assertThat(err.toString())
        .isEqualTo(
            scenario
                + ":2:11: \"name\" must be a name of small letters, digits and hyphens, found 7\n");
  }

  @Test
  void truncatesLongValuesInErrors() throws IOException {
    String longWord = "x".repeat(100_000);
    for (List<String> arguments :
        List.of(
            List.of("--seed", longWord),
            List.of("--" + longWord),
            List.of("run", longWord),
            List.of("run", "steady", "--report", longWord + "/y"))) {
      err.getBuffer().setLength(0);
      assertThat(execute(arguments.toArray(String[]::new))).isEqualTo(2);
      assertThat(err.toString()).contains("xxx…").hasLineCount(1).hasSizeLessThan(2_000);
    }
    Files.writeString(scenario, "{\"name\": \"" + longWord + "\"," + REST_OF_SCENARIO);
    err.getBuffer().setLength(0);
    assertThat(execute("run", scenario.toString())).isEqualTo(2);
    assertThat(err.toString()).contains(":1:10: ", "xxx…").hasSizeLessThan(500);
  }

  @Test
  void validatesScenarioWithoutRunning() throws IOException {
    assertThat(execute("--lang", "en", "run", "--check", "leader-loss")).isZero();
    assertThat(out.toString())
        .startsWith("leader-loss: scenario “leader-loss”, ")
        .endsWith(": no errors found.\n");

    Files.writeString(
        scenario,
        """
        {"name": "x", "durationMs": 1000, "policy": "nowhere.lua",
         "checks": [{"name": "digests-agree"}]}
        """);
    assertThat(execute("--lang", "en", "run", "--check", scenario.toString())).isEqualTo(2);
    assertThat(err.toString()).contains("nowhere.lua");

    Files.writeString(
        scenario.resolveSibling("nowhere.lua"), "function decide(r, h) return 'FULL' end");
    assertThat(execute("--lang", "en", "run", "--check", scenario.toString()))
        .as("a policy is found next to its scenario")
        .isZero();
  }

  // Help and versions

  @ParameterizedTest
  @ValueSource(strings = {"en", "zh"})
  void printsHelpInBothLanguages(String language) {
    assertThat(execute("--lang", language, "help", "--all")).isZero();
    assertThat(out.toString())
        .contains(
            "--nodes",
            "--data",
            "--election-timeout",
            "--heartbeat",
            "--seed",
            "--flush-on-commit",
            "--segment-kb",
            "--lang",
            "--theme",
            "--verbose",
            "--help",
            "--version",
            "run",
            "scenarios");
    assertThat(out.toString()).doesNotContain("⟦", "%n", "%%");
    assertThat(opened).isEmpty();
  }

  /** The compiler does not check the keys in annotations. The manual shows all their texts. */
  @ParameterizedTest
  @ValueSource(strings = {"en", "zh"})
  void everyHelpTextExistsAndHasItsArguments(String language) {
    assertThat(execute("manual", "--lang", language)).isZero();
    assertThat(out.toString())
        .contains("lifeboat audit verify")
        .doesNotContain("⟦")
        .doesNotContainPattern("\\{\\d|(?m)^null$");
  }

  @ParameterizedTest
  @CsvSource({"en,--help", "en,-h", "en,-Vh", "en,help", "zh,--help"})
  void helpFitsOneScreen(String language, String option) {
    assertThat(execute("--lang", language, option)).isZero();
    assertThat(out.toString()).contains("  drill ", "  put ", "--nodes", "lifeboat help --all");
    assertThat(out.toString().lines())
        .hasSizeLessThan(24)
        .allSatisfy(line -> assertThat(Columns.width(line)).as(line).isLessThanOrEqualTo(80));
  }

  @ParameterizedTest
  @CsvSource({
    "set price 100,lifeboat put price 100",
    "kill n2,lifeboat do kill n2",
    "Heal-All,lifeboat do heal-all",
    "repair n3,lifeboat do rebuild n3",
    "stats,status"
  })
  void unknownCommandSuggestsWhatWasMeant(String typed, String meant) {
    assertThat(execute((typed + " --lang en").split(" ", -1))).isEqualTo(2);
    assertThat(err.toString()).contains("did you mean " + meant + "?");
  }

  @ParameterizedTest
  @CsvSource({"en, etcd-runbook.md", "zh, etcd-runbook.zh.md"})
  void helpPrintsRunbookOfManual(String language, String page) throws IOException {
    assertThat(execute("--lang", language, "help", "runbook")).isZero();
    assertThat(out.toString().lines())
        .isEqualTo(Files.readAllLines(Path.of("../docs/operating", page)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"help", "--help"})
  void fullHelpListsEverySubcommandForUsersOnOneLine(String option) {
    assertThat(execute(option, "--all")).isZero();
    List<String> internal = List.of("manual", "relay", "agent");
    assertThat(Subcommands.names())
        .containsAll(internal)
        .allSatisfy(name ->
            assertThat(out.toString().lines())
                .filteredOn(line -> line.matches("  " + name + " .{1,80}"))
                .hasSize(internal.contains(name) ? 0 : 1));
    assertThat(out.toString()).contains("[COMMAND]");
  }

  @Test
  void printsHelpBesideInvalidValues() {
    assertThat(execute("run", "--repeat", "often", "--algorithm", "zab", "--help")).isZero();
    assertThat(out.toString()).contains("--repeat");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void runHelpListsExitCodes() {
    assertThat(execute("--lang", "en", "run", "--help")).isZero();
    assertThat(out.toString())
        .contains("--report", "--seed", "--repeat", "--history")
        .contains(
            "  0   Every check holds.",
            "  1   A check is broken.",
            "  2   An argument or a file is invalid")
        .contains("  3   No check is broken, but at least one verdict is not known.");
  }

  @Test
  void versionListsComponentVersions() {
    assertThat(execute("--version")).isZero();
    assertThat(out.toString().lines())
        .satisfiesExactly(
            line ->
                assertThat(line).matches("Lifeboat \\d+\\.\\S+( \\([0-9a-f]{12,}(-dirty)?\\))?"),
            line ->
                assertThat(line).startsWith("JDK " + System.getProperty("java.runtime.version")),
            line -> assertThat(line).matches("JavaFX \\d+.*"),
            line -> assertThat(line).isEqualTo("Atomix 3.1.12"));
  }

  // Runs

  @Test
  void runPrintsEventsAndVerdict() {
    assertThat(execute("--lang", "en", "run", scenario.toString(), "--seed", "7")).isZero();
    assertThat(out.toString())
        .startsWith(
            """
            mine: A test.
            3 nodes, election timeout 500 ms, heartbeat 100 ms, seed 7

               startup  A cluster of 3 nodes is starting.
            """)
        .contains("n2 is elected leader of term 1.")
        .contains("Operations: 7 acknowledged, 0 refused, 0 failed, 0 not known; 0 acknowledged")
        .contains("  holds  acknowledged-writes-readable  All 4 acknowledged writes")
        .contains("Verdict: holds. To repeat the same choices: --seed 7")
        .doesNotContain("becomes a candidate");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void runPrintsOutputInChinese() {
    assertThat(execute("run", scenario.toString(), "--lang", "zh")).isZero();
    assertThat(out.toString()).contains("mine：测试。", "结论：成立。").doesNotContain("⟦");
  }

  @Test
  void verbosePrintsDetailedEvents() {
    execute("--lang", "en", "run", scenario.toString(), "--verbose");

    assertThat(out.toString()).contains("becomes a candidate");
  }

  @Test
  void exitsOneWhenBrokenAndThreeWhenUnknown() {
    audit = CompletableFuture.completedFuture(new WriteAudit(4, 0, 2, 0, 0, 0, 0, List.of("k1")));
    assertThat(execute("--lang", "en", "run", scenario.toString())).isEqualTo(1);
    assertThat(out.toString()).contains("Verdict: broken.", "2 acknowledged writes lost");

    audit = CompletableFuture.completedFuture(new WriteAudit(4, 0, 0, 0, 3, 0, 0, List.of()));
    assertThat(execute("--lang", "en", "run", scenario.toString())).isEqualTo(3);
    assertThat(out.toString()).contains("Verdict: not known.");
  }

  @Test
  void writesReportToFile() throws IOException {
    Path report = directory.resolve("out.json");
    execute("--lang", "en", "run", scenario.toString(), "--report", report.toString());
    JsonNode json = JsonMapper.shared().readTree(Files.readString(report));

    assertThat(json.get("scenario").stringValue()).isEqualTo("mine");
    assertThat(json.get("verdict").stringValue()).isEqualTo("holds");
    assertThat(out.toString()).contains("Report: " + report);
  }

  @Test
  void reportOnStdoutMovesOtherOutputToStderr() {
    execute("--lang", "en", "run", scenario.toString(), "--report", "-");

    assertThat(JsonMapper.shared().readTree(out.toString()).get("nodes").intValue()).isEqualTo(3);
    assertThat(err.toString()).contains("A cluster of 3 nodes is starting.", "Verdict: holds.");
  }

  @Test
  void refusesToOverwriteUnrelatedFiles() throws IOException {
    String before = Files.readString(scenario);
    Path letter = Files.writeString(directory.resolve("letter"), "Dear Sir or Madam");
    String own = scenario.toString();
    String fresh = directory.resolve("new").toString();

    assertThat(execute("run", own, "--lang", "en", "--report", own)).isEqualTo(ExitCode.USAGE);
    assertThat(execute("run", own, "--lang", "en", "--history", own)).isEqualTo(ExitCode.USAGE);
    assertThat(execute("run", own, "--lang", "en", "--history", fresh, "--report", fresh))
        .isEqualTo(ExitCode.USAGE);
    assertThat(execute("compare", own, "--lang", "en", "--report", own)).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString().lines()).hasSize(4).allMatch(line -> line.contains("another file"));
    assertThat(execute("run", own, "--lang", "en", "--report", letter.toString()))
        .isEqualTo(ExitCode.USAGE);

    assertThat(err.toString())
        .contains("letter already exists and contains a different kind of data");
    assertThat(out.toString()).isEmpty();
    assertThat(scenario).hasContent(before);
    assertThat(letter).hasContent("Dear Sir or Madam");
  }

  @Test
  void findsScenarioRegardlessOfPathFormAndEncoding() throws IOException {
    Files.write(
        scenario, ("\uFEFF" + Files.readString(scenario)).getBytes(StandardCharsets.UTF_16LE));
    String plain = scenario.toString();

    for (String typed :
        List.of(
            plain.replace(".json", ""),
            " " + plain + " ",
            "\"" + plain + "\"",
            scenario.toUri().toString(),
            "file://localhost" + scenario)) {
      assertThat(execute("run", typed, "--lang", "EN")).as(typed).isEqualTo(ExitCode.HOLDS);
    }
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void suggestsClosestNameForTypo() {
    execute("run", directory.resolve("min.json").toString(), "--lang", "en");
    execute("run", "leeder-loss", "--lang", "en");
    execute("open", directory.resolve("Mine.jsn").toString(), "--lang", "en");

    assertThat(err.toString().lines())
        .satisfiesExactly(
            line -> assertThat(line).endsWith("did you mean mine.json?"),
            line -> assertThat(line).endsWith("did you mean leader-loss.json?"),
            line -> assertThat(line).endsWith("did you mean mine.json?"));
  }

  @Test
  void scenarioFileWithoutSubcommandSuggestsRun() {
    assertThat(execute(scenario.toString(), "--lang", "en")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("is a scenario; start it with: lifeboat run ");
  }

  @Test
  void escapesControlCharactersInUserText() throws IOException {
    Files.writeString(
        scenario, Files.readString(scenario).replace("A test.", "A\\u001b[2J\\ntest.\\u202e"));
    execute("run", scenario.toString(), "--lang", "en");
    execute("run", "\u001b[2Jx".repeat(10_000), "--lang", "en");

    assertThat(out.toString()).contains("A␛[2J test.").doesNotContain("\u001b", "\u202e");
    assertThat(err.toString()).contains("␛").doesNotContain("\u001b").hasSizeLessThan(3_000);
  }

  @Test
  void failsWhenOutputIsUnwritable() {
    Writer full =
        new Writer() {
          @Override
          public void write(char[] text, int from, int length) throws IOException {
            throw new IOException("No space left on device");
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Terminal terminal = new Terminal(new PrintWriter(full), new PrintWriter(err));
    int code =
        new LifeboatCommand(
                options -> 7, config -> new FakeAuditedCluster(config, audit), SHORT, terminal)
            .execute(List.of("scenarios", "--lang", "en"));

    assertThat(code).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("could not write everything to standard output");
  }

  @Test
  void historyContainsEveryFact() throws IOException {
    Path history = directory.resolve("history.jsonl");
    execute("--lang", "en", "run", scenario.toString(), "--history", history.toString());

    assertThat(History.read(history).isComplete()).isTrue();
    assertThat(History.read(history).facts()).hasSizeGreaterThan(10);
    assertThat(Files.readString(history, StandardCharsets.UTF_8))
        .doesNotContain(System.getProperty("user.dir"));
  }

  @Test
  void internalErrorHasDistinctExitCode() {
    LifeboatCommand failing =
        new LifeboatCommand(
            options -> 0,
            config -> {
              throw new IllegalStateException("a bug");
            },
            SHORT,
            terminal());

    assertThat(failing.execute(List.of("--lang", "en", "run", scenario.toString()))).isEqualTo(4);
    assertThat(err.toString()).startsWith("lifeboat: unexpected error: ");
  }

  // Scenarios that come with Lifeboat

  @Test
  void scenariosAreListed() {
    assertThat(execute("--lang", "en", "scenarios")).isZero();
    assertThat(out.toString())
        .contains("leader-loss.json (5 nodes, 15 s)", "Run one with: lifeboat run steady.json");
  }

  @Test
  void everyShippedScenarioIsValidShortAndListed() throws Exception {
    for (String name : BuiltInScenarios.NAMES) {
      var shipped = BuiltInScenarios.load(name);

      assertThat(shipped.name()).isEqualTo(name);
      assertThat(shipped.description()).containsKeys("en", "zh");
      assertThat(shipped.durationMs()).isBetween(8_000L, 25_000L);
      assertThat(shipped.checks()).isNotEmpty();
      for (String typed : List.of(name, name + ".json")) {
        String text = Examples.find(FileKind.SCENARIO, typed).orElseThrow();
        assertThat(ScenarioParser.parse(typed, text).name()).isEqualTo(name);
      }
    }
    Path sources = Path.of("..", "assets", "src", "main", "resources");
    try (Stream<Path> files =
        Files.list(sources.resolve(Path.of("io", "lifeboat", "assets", "scenarios")))) {
      assertThat(files.map(file -> file.getFileName().toString().replace(".json", "")))
          .containsExactlyInAnyOrderElementsOf(BuiltInScenarios.NAMES);
    }
  }

  @Test
  void terminalWithoutEncodingDefaultsToUtf8() {
    assertThat(Terminal.charset("US-ASCII")).isEqualTo(StandardCharsets.UTF_8);
    assertThat(Terminal.charset("")).isEqualTo(StandardCharsets.UTF_8);
    assertThat(Terminal.charset("ISO-8859-1")).isEqualTo(StandardCharsets.ISO_8859_1);
  }

  private int execute(String... arguments) {
    return new LifeboatCommand(
            options -> {
              opened.add(options);
              return 7;
            },
            config -> new FakeAuditedCluster(config, audit),
            SHORT,
            terminal())
        .execute(List.of(arguments));
  }

  private Terminal terminal() {
    return new Terminal(new PrintWriter(out, true), new PrintWriter(err, true));
  }
}
