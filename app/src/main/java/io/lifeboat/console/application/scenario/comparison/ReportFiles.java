package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.scenario.BadReportException;
import io.lifeboat.cluster.scenario.ComparisonReader;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/** Reads and writes reports of comparisons. Other files are refused. */
final class ReportFiles {
  private static final String SUFFIX = ".json";

  private ReportFiles() {}

  static ComparisonReport read(Path file) throws RefusedFileException {
    try (InputStream in = Files.newInputStream(file)) {
      return ComparisonReader.read(in);
    } catch (BadReportException e) {
      throw new RefusedFileException(
          Text.of(ComparisonMsg.FILE_NO_REPORT, name(file), Phrases.toText(e.phrase())), e);
    } catch (IOException e) {
      throw new RefusedFileException(
          Text.of(ComparisonMsg.FILE_UNREADABLE, name(file), reason(e)), e);
    }
  }

  /** Writes the report atomically, with the usual file extension. */
  static Path write(ComparisonReport report, Path chosen) throws RefusedFileException {
    Path file = targetFile(chosen);
    try {
      if (!OutputKind.JSON_REPORT.canOverwrite(file)) {
        throw new RefusedFileException(Text.of(ComparisonMsg.FILE_EXISTS, name(file)));
      }
      AtomicFile.write(file, report.toJson());
      return file;
    } catch (IOException e) {
      throw new RefusedFileException(
          Text.of(ComparisonMsg.FILE_NOT_WRITTEN, name(file), reason(e)), e);
    }
  }

  private static Path targetFile(Path chosen) throws RefusedFileException {
    if (name(chosen).toLowerCase(Locale.ROOT).endsWith(SUFFIX)) {
      return chosen;
    }
    Path file = chosen.resolveSibling(name(chosen) + SUFFIX);
    if (Files.exists(file)) {
      // The dialog did not ask whether this file may be replaced.
      throw new RefusedFileException(Text.of(ComparisonMsg.FILE_EXISTS, name(file)));
    }
    return file;
  }

  static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static Text reason(IOException e) {
    return e instanceof NoSuchFileException
        ? Text.of(ComparisonMsg.FILE_MISSING)
        : Text.of(
            ComparisonMsg.FILE_REASON,
            e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
  }
}
