package io.lifeboat.console.cli.common;

import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.text.Messages;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a report: a file, standard output, or none. A file is replaced atomically, so
 * readers always find a complete report.
 */
public final class ReportFile {
  private static final String STANDARD_OUTPUT = "-";

  private final @Nullable String name;
  private final OutputKind kind;
  private final Terminal terminal;

  /**
   * @param name the report's path, {@value #STANDARD_OUTPUT}, or null for no report
   */
  private ReportFile(@Nullable String name, OutputKind kind, Terminal terminal) {
    this.name = name;
    this.kind = kind;
    this.terminal = terminal;
  }

  /**
   * Checks that the report can be written before any work starts.
   *
   * @param name the name as the user gave it, or null for no report
   * @param inputs the other files that the command reads or writes
   * @throws UserErrorException if it is already certain that the report cannot be written or would
   *     replace an unrelated file
   */
  public static ReportFile of(
      @Nullable String name, OutputKind kind, List<Path> inputs, Terminal terminal)
      throws UserErrorException {
    return new ReportFile(
        name == null || name.equals(STANDARD_OUTPUT)
            ? name
            : require(name, kind, inputs).toString(),
        kind,
        terminal);
  }

  /** Resolves the destination before the run, so that errors appear early. */
  public static Path require(String file, OutputKind kind, List<Path> inputs)
      throws UserErrorException {
    Path path = PathArgument.of(file);
    requireFile(file, path);
    try {
      for (Path input : inputs) {
        if (OutputKind.isSameFile(path, input)) {
          throw new UserErrorException(CliMsg.MISTAKE_OWN_INPUT, file);
        }
      }
      if (!kind.canOverwrite(path)) {
        throw new UserErrorException(CliMsg.MISTAKE_OTHER_KIND, file);
      }
      WriteProbe.tryFile(path);
      return path;
    } catch (IOException e) {
      throw writeError(file, e);
    }
  }

  private static void requireFile(String file, Path path) throws UserErrorException {
    Path parent = path.toAbsolutePath().getParent();
    if (Files.isDirectory(path)) {
      throw new UserErrorException(CliMsg.MISTAKE_IS_DIRECTORY, file);
    }
    if (parent == null || !Files.isDirectory(parent)) {
      throw new UserErrorException(CliMsg.MISTAKE_NO_DIRECTORY, file);
    }
  }

  public static UserErrorException writeError(String file, IOException e) {
    return UserErrorException.ofFile(CliMsg.MISTAKE_NOT_WRITTEN, file, e);
  }

  /** The stream for all other output, which must not mix with the report. */
  public PrintWriter console() {
    return STANDARD_OUTPUT.equals(name) ? terminal.err() : terminal.out();
  }

  /** Writes what is known so far; standard output waits for {@link #finish}. */
  public void writePartial(String json) throws UserErrorException {
    if (name == null || name.equals(STANDARD_OUTPUT)) {
      return;
    }
    try {
      replace(Path.of(name), json);
    } catch (IOException e) {
      throw writeError(name, e);
    }
  }

  /** Writes the complete report and prints its location. */
  public void finish(String json, Messages messages) throws UserErrorException {
    finish(json, "", messages);
  }

  /**
   * Writes the complete report, with a prefix if it goes to a file.
   *
   * @param mark the prefix for files
   */
  public void finish(String json, String mark, Messages messages) throws UserErrorException {
    if (STANDARD_OUTPUT.equals(name)) {
      terminal.out().print(json);
      terminal.out().flush();
    } else if (name != null) {
      writePartial(mark + json);
      console().println(messages.get(CliMsg.REPORT_WRITTEN, name));
      kind.formatUnlike(name)
          .map(format -> messages.get(CliMsg.REPORT_OTHER_FORMAT, name, format))
          .ifPresent(warning -> UserErrorPrinter.print(terminal, warning));
    }
  }

  private static void replace(Path asked, String json) throws IOException {
    Path file = Files.exists(asked) ? asked.toRealPath() : asked.toAbsolutePath();
    boolean special = Files.exists(file) && !Files.isRegularFile(file);
    if (special || !Files.isWritable(file.getParent())) {
      write(file, json); // The target is a device, or its directory allows no new files.
      return;
    }
    Path next = file.resolveSibling(file.getFileName() + ".part");
    try {
      write(next, json);
      AtomicFile.move(next, file);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  /** Avoid a channel, because an interrupt would close it in mid-write. */
  private static void write(Path file, String json) throws IOException {
    try (OutputStream out = new FileOutputStream(file.toFile())) {
      out.write(json.getBytes(StandardCharsets.UTF_8));
    }
  }
}
