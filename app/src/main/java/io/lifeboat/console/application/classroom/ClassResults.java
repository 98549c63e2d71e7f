package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.results.Attempt;
import io.lifeboat.console.application.results.ScoreFormat;
import io.lifeboat.console.application.results.ScoreTable;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves what a class leaves behind. */
public final class ClassResults {
  private static final Logger log = LoggerFactory.getLogger(ClassResults.class);

  private ClassResults() {}

  /**
   * Copies a class's recordings into another folder, and adds the scores and a debrief for each
   * drill. The key is not copied. Saving again updates the copy.
   *
   * @return the copy
   */
  public static Path save(
      ClassFolder folder, Path parent, Messages messages, CsvSeparator separator)
      throws IOException {
    Path classFolder = folder.path();
    Path copy = Files.createDirectories(parent.resolve(classFolder.getFileName()));
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(classFolder, file -> Recordings.hasSuffix(file.toString()))) {
      for (Path file : files) {
        Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    ScoreTable table = ScoreTable.read(List.of(copy));
    Files.writeString(copy.resolve("scores.html"), ScoreFormat.HTML.render(table, messages));
    Files.writeString(
        copy.resolve("scores.csv"), ScoreFormat.CSV.render(table, messages, separator));
    Path debriefs = Files.createDirectories(copy.resolve("debriefs"));
    for (Attempt attempt : table.attempts()) {
      Path recording = copy.resolve(attempt.file());
      Optional<String> debrief = debrief(recording, messages);
      if (debrief.isPresent()) {
        String name = Recordings.stem(recording);
        Files.writeString(debriefs.resolve(name + ReportFormat.HTML.suffix()), debrief.get());
      }
    }
    return copy;
  }

  /** A trainee wrote the recording, and one bad file must not cost the others their debriefs. */
  private static Optional<String> debrief(Path recording, Messages messages) {
    try {
      return Optional.of(ReportFormat.HTML.write(RunReader.read(recording), messages));
    } catch (IOException | RuntimeException e) {
      log.warn("{} has no debrief", recording.getFileName(), e);
      return Optional.empty();
    }
  }
}
