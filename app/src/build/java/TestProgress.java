import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows Maven's output: reports its steps and each failed class, and counts the tests. */
final class TestProgress {
  private static final Pattern GOAL = Pattern.compile("--- \\S+:(\\S+) \\((.*)\\) @ (\\S+) ---");
  private static final Pattern COUNTS =
      Pattern.compile(
          "Tests run: (\\d+), Failures: (\\d+), Errors: (\\d+), Skipped: (\\d+)(?:.* in (.+))?");

  /** What Maven and the test engines say about themselves, and their stack frames. */
  private static final Pattern NOISE =
      Pattern.compile(
          "^\\[INFO]|^(\\[\\w+])? *$|^\\[ERROR] (-> \\[Help|\\[Help|To see the full|Re-run Maven"
              + "|For more information|After correcting|  mvn <args>|See dump files)"
              + "|DefaultJqwikConfiguration|^INFO: jqwik"
              + "|^\\s+at (org\\.junit|org\\.apache\\.maven|net\\.jqwik)\\.");

  private static final int KEPT_LINES = 400;
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);

  private final Consumer<String> report;
  private final long startNanos = System.nanoTime();
  private final Deque<String> problems = new ArrayDeque<>();
  private final Set<String> classesWithSkips = new TreeSet<>();
  private Duration lastReport = Duration.ZERO;
  private String goal = "";
  private String module = "";
  private int classes;
  private int passed;
  private int failed;
  private int skipped;

  TestProgress(Consumer<String> report) {
    this.report = report;
  }

  void read(String line) {
    Matcher nextGoal = GOAL.matcher(line);
    Matcher counts = COUNTS.matcher(line);
    if (nextGoal.find()) {
      goal = nextGoal.group(1);
      module = nextGoal.group(3);
      if (nextGoal.group(2).startsWith("format ")) {
        step("checking the format");
      }
    } else if (counts.find()) {
      count(counts);
    } else if (line.startsWith("[INFO] Compiling ")) {
      step("compiling " + (goal.equals("testCompile") ? "the tests of " : "") + module);
    } else if (line.endsWith(" T E S T S")) {
      step("testing " + module);
    } else if (!NOISE.matcher(line).find()) {
      problems.addLast(line);
      if (problems.size() > KEPT_LINES) {
        problems.removeFirst();
      }
    }
  }

  /** A line has either the counts of one class, or the totals of a goal. */
  private void count(Matcher counts) {
    int failures = Integer.parseInt(counts.group(2)) + Integer.parseInt(counts.group(3));
    int skips = Integer.parseInt(counts.group(4));
    if (counts.group(5) == null) {
      passed += Integer.parseInt(counts.group(1)) - failures - skips;
      failed += failures;
      skipped += skips;
      return;
    }
    String name = counts.group(5).replaceFirst(".*\\.", "");
    classes++;
    if (skips > 0) {
      classesWithSkips.add(name);
    }
    if (failures > 0) {
      step(name + " FAILED");
    } else if (elapsed().minus(lastReport).compareTo(REPORT_INTERVAL) >= 0) {
      step("test classes done: " + classes);
    }
  }

  void step(String text) {
    lastReport = elapsed();
    report.accept(
        "%2d:%02d %s".formatted(lastReport.toMinutes(), lastReport.toSecondsPart(), text));
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  boolean foundTests() {
    return passed + failed + skipped > 0;
  }

  String totals() {
    return passed + " passed, " + failed + " failed, " + skipped + " skipped";
  }

  List<String> classesWithSkips() {
    return List.copyOf(classesWithSkips);
  }

  /** The last errors and warnings, with their stack traces. */
  List<String> problems() {
    return List.copyOf(problems);
  }
}
