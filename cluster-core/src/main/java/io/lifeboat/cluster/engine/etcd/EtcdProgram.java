package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The etcd that Lifeboat starts. */
record EtcdProgram(Path path, String version) {
  private static final Pattern VERSION =
      Pattern.compile("etcd Version: (3\\.(\\d{1,3})\\.[\\w.+-]{1,30})");
  static final int OLDEST_MINOR = 4;
  private static final int MAX_OUTPUT_BYTES = 4_096;
  private static final long ANSWER_SECONDS = 20;

  /**
   * The folders of Homebrew and MacPorts. A program that is started from the Finder or a desktop's
   * menu lacks the PATH that the user's shell sets up.
   */
  private static final List<String> USUAL_FOLDERS =
      List.of(
          "/opt/homebrew/bin",
          "/usr/local/bin",
          "/opt/local/bin",
          "/home/linuxbrew/.linuxbrew/bin");

  /** Asking for the version takes a process, and the console asks often whether etcd is there. */
  private static final Map<Path, EtcdProgram> FOUND = new ConcurrentHashMap<>();

  /** The one that the user has named, or else the first on the PATH or in a usual folder. */
  static EtcdProgram find() throws IOException {
    return find(System.getProperty(EngineKind.ETCD_PATH), searchFolders());
  }

  static List<String> searchFolders() {
    return searchFolders(Objects.requireNonNullElse(System.getenv("PATH"), ""));
  }

  static List<String> searchFolders(String searchPath) {
    return Stream.concat(
            Stream.of(searchPath.split(File.pathSeparator, -1)), USUAL_FOLDERS.stream())
        .toList();
  }

  static EtcdProgram find(@Nullable String named, List<String> folders) throws IOException {
    Path path =
        named == null
            ? search(fileName(), folders)
                .orElseThrow(() -> new ExplainedIOException(InstallAdvice.forThisSystem()))
            : Path.of(named).toAbsolutePath();
    if (Files.isDirectory(path)) {
      path = path.resolve(fileName());
    }
    EtcdProgram program = FOUND.get(path);
    if (program == null) {
      program = new EtcdProgram(path, askVersion(path));
      FOUND.put(path, program);
    }
    return program;
  }

  private static String fileName() {
    return File.separatorChar == '/' ? "etcd" : "etcd.exe";
  }

  /** Relative entries are skipped, so that no program in the working directory is started. */
  static Optional<Path> search(String name, List<String> folders) {
    return folders.stream()
        .map(folder -> new File(folder.replace("\"", ""), name))
        .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
        .findFirst()
        .map(File::toPath);
  }

  private static String askVersion(Path path) throws IOException {
    Phrase unusable = Explanation.ETCD_NOT_USABLE.of(path.toString());
    Process process;
    try {
      process = command(path, List.of("--version")).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new ExplainedIOException(unusable, e);
    }
    CompletableFuture.delayedExecutor(ANSWER_SECONDS, TimeUnit.SECONDS)
        .execute(process::destroyForcibly);
    try (InputStream output = process.getInputStream()) {
      Matcher found =
          VERSION.matcher(new String(output.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8));
      if (!found.find() || Integer.parseInt(found.group(2)) < OLDEST_MINOR) {
        throw new ExplainedIOException(unusable);
      }
      return found.group(1);
    } finally {
      process.destroyForcibly();
    }
  }

  int minor() {
    return minor(version);
  }

  boolean follows(EtcdProgram older) {
    return minor() == older.minor() + 1;
  }

  static int minor(String version) {
    return Integer.parseInt(version.split("\\D+", -1)[1]);
  }

  /**
   * How many voters must be connected when a member is added. It was all of them before 3.5.30 and
   * 3.6.11, and is a quorum of the larger cluster since.
   */
  int votersNeededToAdd(int voters) {
    String[] parts = version.split("\\D+", -1);
    int minor = minor();
    int patch = parts[2].matches("\\d{1,4}") ? Integer.parseInt(parts[2]) : 0;
    boolean isLenient = minor > 6 || (minor == 6 && patch >= 11) || (minor == 5 && patch >= 30);
    return isLenient ? Math.min(voters, (voters + 1) / 2 + 1) : voters;
  }

  ProcessBuilder command(List<String> arguments) {
    return command(path, arguments);
  }

  /** etcd reads its flags from the environment too, where they could name another cluster. */
  private static ProcessBuilder command(Path path, List<String> arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of(path.toString()), arguments.stream()).toList());
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("ETCD_") && !name.equals("ETCD_UNSUPPORTED_ARCH"));
    return builder;
  }
}
