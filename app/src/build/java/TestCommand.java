import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The command {@code lifeboat test} on every system. Both launchers run this source file in the
 * root of the repository, with all their arguments.
 */
final class TestCommand {
  private static final int EXIT_USAGE = 2;
  private static final int EXIT_BUILD = 70;
  private static final Path LOG = Path.of("target", "launcher", "test.log");
  private static final Path REPEATED = Path.of(TestPlan.APP, "target", "repeated-tests.txt");

  private final TestPlan plan;
  private final TestProgress progress = new TestProgress(TestCommand::say);
  private volatile boolean interrupted;

  private TestCommand(TestPlan plan) {
    this.plan = plan;
  }

  static void main(String[] commandLine) throws InterruptedException {
    List<String> arguments = Stream.of(commandLine).skip(1).toList();
    if (arguments.contains("--help") || arguments.contains("-h")) {
      System.out.println(TestPlan.USAGE);
      return;
    }
    try {
      System.exit(new TestCommand(new TestPlan(arguments)).run());
    } catch (TestPlan.UsageException e) {
      say(e.getMessage() + "; see \"lifeboat test --help\"");
      System.exit(EXIT_USAGE);
    } catch (IOException e) {
      say("cannot run the tests: " + e);
      System.exit(EXIT_BUILD);
    }
  }

  private int run() throws IOException, InterruptedException, TestPlan.UsageException {
    say("running " + plan.description());
    saySeed();
    // JaCoCo would add to the coverage of an earlier run.
    for (String module : List.of(TestPlan.CORE, TestPlan.APP)) {
      Files.deleteIfExists(Path.of(module, plan.buildFolder(), "jacoco.exec"));
    }
    Files.deleteIfExists(REPEATED);
    int exitCode = runMaven();
    if (interrupted) {
      return exitCode;
    }
    if (Files.exists(REPEATED)) {
      Files.readAllLines(REPEATED).forEach(test -> say("repeated: " + test));
    }
    if (exitCode == 0) {
      reportSuccess();
    } else {
      reportFailure();
    }
    return exitCode;
  }

  private int runMaven() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(File.separatorChar == '\\' ? ".\\mvnw.cmd" : "./mvnw");
    command.addAll(plan.mavenArguments());
    Files.createDirectories(LOG.getParent());
    Runtime.getRuntime().addShutdownHook(new Thread(this::stopMaven));
    try (Writer log = Files.newBufferedWriter(LOG)) {
      Process maven = new ProcessBuilder(command).redirectErrorStream(true).start();
      maven.getOutputStream().close();
      try (BufferedReader output = maven.inputReader()) {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
          log.append(line).append(System.lineSeparator()).flush();
          progress.read(line);
        }
      }
      return maven.waitFor();
    }
  }

  private void stopMaven() {
    interrupted = true;
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
  }

  private void reportSuccess() throws TestPlan.UsageException {
    boolean quiet = plan.mavenArguments().stream().anyMatch(List.of("-q", "--quiet")::contains);
    if (plan.hasNames() && !progress.foundTests() && !quiet) {
      throw new TestPlan.UsageException(
          "no test ran: check the name, or add \"-Dtests.only=bench -Dtests.exclude=\" for a"
              + " benchmark");
    }
    progress.step("done (log: " + LOG + ")");
    sayTotals();
    plan.coverageReport().ifPresent(report -> say("coverage: " + report.toAbsolutePath()));
    plan.leftOut().ifPresent(tests -> say("left out: " + tests));
  }

  private void reportFailure() throws TestPlan.UsageException {
    for (String line : progress.problems()) {
      if (line.contains("Unrecognized option: --")) {
        throw new TestPlan.UsageException("unknown option " + line.substring(line.indexOf("--")));
      }
    }
    progress.problems().forEach(System.err::println);
    sayTotals();
    String reports = "; what each test logged: " + plan.buildFolder() + "/*-reports in its module";
    say(
        "FAILED, and later steps did not run (log: "
            + LOG
            + (progress.foundTests() ? reports : "")
            + ")");
  }

  private void sayTotals() {
    if (progress.foundTests()) {
      say(progress.totals());
      saySeed();
    }
    if (!progress.classesWithSkips().isEmpty()) {
      say("the skipped tests are in " + String.join(", ", progress.classesWithSkips()));
    }
  }

  private void saySeed() {
    plan.seedOption().ifPresent(seed -> say("seed of the properties: " + seed));
  }

  private static void say(String text) {
    System.err.println("lifeboat: " + text);
  }
}
