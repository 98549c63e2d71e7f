import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the arguments of {@code lifeboat test} into those of Maven. */
final class TestPlan {
  static final String USAGE =
      """
      Usage: lifeboat test [NAME... | --rest] [--all] [--coverage] [MAVEN OPTIONS]

        (nothing)    the unit tests, the released samples, and each mechanism once in a window
        NAME         a test class, without the gates; also 'Scenario*Test' or 'NAME#method'
        --rest       the gates and the other integration tests
        --all        everything, including the slow tests, with a new seed for the properties;
                     with a NAME, only that class
        --coverage   also writes a JaCoCo report of the tests that ran
        --help       prints this text

      -Dtests.seed=N repeats the properties of an earlier run.\
      """;
  static final String CORE = "cluster-core";
  static final String APP = "app";

  private static final String NAME_OPTION = "-Dtest=";
  private static final String SEED_OPTION = "-Dtests.seed=";
  private static final String ALL_OPTION = "-Dtests.all=true";

  /** Maven's options whose value is the next argument. */
  private static final Pattern TAKES_VALUE =
      Pattern.compile(
          "-([DPTbflst]|pl|rf|gs|gt)|--(define|activate-profiles|threads|builder|file|log-file|color"
              + "|projects|resume-from|(global-)?(settings|toolchains))");

  /** The arguments ask for something that cannot run. */
  static final class UsageException extends Exception {
    private static final long serialVersionUID = 1;

    UsageException(String message) {
      super(message);
    }
  }

  private final List<String> names = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private boolean rest;
  private boolean all;
  private boolean coverage;
  private final boolean coreOnly;

  TestPlan(List<String> arguments) throws IOException, UsageException {
    String previous = "";
    for (String argument : arguments) {
      if (TAKES_VALUE.matcher(previous).matches()) {
        options.add(argument);
      } else {
        read(argument);
      }
      previous = argument;
    }
    if (rest && (all || hasNames())) {
      throw new UsageException("--rest cannot be combined with --all or with the name of a class");
    }
    if (all && seedOption().isEmpty()) {
      options.add(SEED_OPTION + ThreadLocalRandom.current().nextInt(1_000_000_000));
    }
    coreOnly = hasNames() && !namesNeedApp();
  }

  private void read(String argument) {
    switch (argument) {
      case "--rest" -> rest = true;
      case "--all", ALL_OPTION -> all = true;
      case "--coverage" -> coverage = true;
      default -> {
        if (argument.startsWith("-") && !argument.startsWith(NAME_OPTION)) {
          options.add(argument);
        } else {
          Stream.of(argument.replace(NAME_OPTION, "").split(","))
              .map(name -> name.strip().replaceFirst(".*src.test.java.", ""))
              .filter(name -> !name.isEmpty())
              .forEach(names::add);
        }
      }
    }
  }

  private boolean namesNeedApp() throws IOException, UsageException {
    boolean needed = false;
    for (String name : names) {
      // Only Surefire knows which classes an exclusion, a regular expression or a method selects.
      if (name.matches("[!%#].*") || hasClass(APP, name)) {
        needed = true;
      } else if (!hasClass(CORE, name)) {
        throw new UsageException("there is no test class " + name);
      }
    }
    return needed;
  }

  private static boolean hasClass(String module, String name) throws IOException {
    String simpleName = name.replaceAll("[#$].*|\\.java\\b", "").replaceFirst(".*[./\\\\]", "");
    Pattern source =
        Pattern.compile(
            Pattern.quote(simpleName + ".java").replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"));
    try (Stream<Path> files = Files.walk(Path.of(module, "src", "test", "java"))) {
      return files.anyMatch(file -> source.matcher(file.getFileName().toString()).matches());
    }
  }

  List<String> mavenArguments() {
    List<String> arguments = new ArrayList<>(List.of("-B"));
    if (coverage) {
      arguments.add("org.jacoco:jacoco-maven-plugin:prepare-agent");
    }
    arguments.addAll(verifies() ? List.of("verify") : List.of("test", "-Dgates=off"));
    if (coverage) {
      arguments.add("org.jacoco:jacoco-maven-plugin:report-aggregate");
    }
    if (hasNames()) {
      arguments.add(NAME_OPTION + String.join(",", names));
    }
    if (coreOnly) {
      arguments.addAll(List.of("-pl", CORE));
    }
    if (rest) {
      arguments.add("-Dtests.first.skip=true");
    }
    if (all) {
      arguments.add(ALL_OPTION);
    }
    arguments.addAll(options);
    return arguments;
  }

  private boolean verifies() {
    return rest || (all && !hasNames());
  }

  private boolean checksGates() {
    return verifies() && !options.contains("-Dgates=off");
  }

  boolean hasNames() {
    return !names.isEmpty();
  }

  /** Where a module is built, relative to it. */
  String buildFolder() {
    return checksGates() ? "target" : "target/quick";
  }

  Optional<String> seedOption() {
    return options.stream().filter(option -> option.startsWith(SEED_OPTION)).findFirst();
  }

  Optional<Path> coverageReport() {
    Path report = Path.of(coreOnly ? CORE : APP, "target", "coverage", "index.html");
    return coverage ? Optional.of(report) : Optional.empty();
  }

  String description() {
    if (hasNames()) {
      return String.join(", ", names) + ", without the gates";
    }
    if (selectsTests()) {
      return "Maven with " + String.join(" ", mavenArguments());
    }
    String gates = checksGates() ? "the gates and " : "";
    if (all) {
      return gates + "all tests: about three hours on two cores";
    }
    return rest
        ? gates + "the other integration tests: about half an hour on two cores"
        : "the unit tests, the released samples and the three mechanisms in a window: about 5"
            + " minutes on two idle cores";
  }

  /** Whether Maven's own options change which tests run. */
  private boolean selectsTests() {
    return options.stream()
        .anyMatch(option -> option.matches("-pl|--projects.*|-D(skip|tests\\.(only|exclude)).*"));
  }

  Optional<String> leftOut() {
    if (all || hasNames() || selectsTests()) {
      return Optional.empty();
    }
    String otherTier =
        rest
            ? "the quick tests (lifeboat test)"
            : "the gates and the other integration tests (lifeboat test --rest)";
    return Optional.of(otherTier + ", and the slow tests (lifeboat test --all)");
  }
}
