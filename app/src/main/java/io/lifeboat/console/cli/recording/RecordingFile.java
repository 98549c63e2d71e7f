package io.lifeboat.console.cli.recording;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A recording that was named on the command line. */
public final class RecordingFile {
  private static final Logger log = LoggerFactory.getLogger(RecordingFile.class);

  private RecordingFile() {}

  /** Returns the file if it is a recording. Its contents are validated later. */
  static Path require(String name) throws UserErrorException {
    Path file = find(name).orElse(null);
    if (file != null && Files.isDirectory(file)) {
      throw directoryError(name, file);
    }
    if (file == null) {
      Optional<String> near = PathArgument.suggestSimilar(name, List.of());
      throw near.isPresent()
          ? new UserErrorException(CliMsg.MISTAKE_NEAREST, name, near.get())
          : new UserErrorException(RecordingMsg.MISTAKE_NO_FILE, name);
    }
    try {
      HistoryTape.open(file).close();
      return file.toAbsolutePath();
    } catch (HistoryDamagedException e) {
      throw new UserErrorException(
              RecordingMsg.MISTAKE_NO_RECORDING, name, Phrases.toText(e.damage().phrase()))
          .causedBy(e);
    } catch (IOException e) {
      throw UserErrorException.ofFile(RecordingMsg.MISTAKE_NO_RECORDING, name, e);
    }
  }

  /** The error for a directory in place of a recording. */
  private static UserErrorException directoryError(String name, Path directory) {
    try {
      return allIn(directory).isEmpty()
          ? new UserErrorException(CliMsg.MISTAKE_IS_DIRECTORY, name)
          : new UserErrorException(
              RecordingMsg.MISTAKE_RECORDINGS_INSIDE,
              name,
              ShellQuoter.quote(directory.toString()));
    } catch (IOException e) {
      return UserErrorException.cannotRead(name, e);
    }
  }

  /**
   * The recordings in a folder, or else in its history if it is a data directory. They are also
   * recognised by their content, because {@code --history} takes any name.
   */
  static List<Path> allIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.notExists(folder) ? Stream.empty() : Files.list(folder)) {
      List<Path> found = files.filter(RecordingFile::isRecording).toList();
      Path history = folder.resolve(DataDirectory.HISTORY);
      return found.isEmpty() && Files.isDirectory(history) ? allIn(history) : found;
    }
  }

  private static boolean isRecording(Path file) {
    try {
      return Recordings.hasSuffix(file.toString())
          || (Files.isRegularFile(file) && OutputKind.RECORDING.matches(file));
    } catch (IOException e) {
      log.debug("{} cannot be read", file, e);
      return false;
    }
  }

  /** A name alone may also be one that {@code lifeboat recordings} lists. */
  public static Optional<Path> find(String name) throws UserErrorException {
    return find(name, UserDirectories.ofCurrentUser().recordings());
  }

  static Optional<Path> find(String name, Path ownFolder) throws UserErrorException {
    Path path = PathArgument.of(name);
    Path own = ownFolder.resolve(path);
    boolean isOwn = path.getNameCount() == 1 && Files.isRegularFile(own);
    return PathArgument.find(name, Recordings.SUFFIXES)
        .or(() -> isOwn ? Optional.of(own) : Optional.empty());
  }

  /**
   * Finds a recording for a window. For another kind of file, the error names the right command.
   */
  public static Path findForReplay(String name) throws UserErrorException {
    Path file = PathArgument.of(name);
    if (isScenario(file)) {
      throw new UserErrorException(
          RecordingMsg.MISTAKE_OPEN_SCENARIO, name, ShellQuoter.quote(file.toString()));
    }
    if (PolicyLanguage.ofFile(String.valueOf(file.getFileName())).isPresent()) {
      throw new UserErrorException(
          RecordingMsg.MISTAKE_OPEN_POLICY, name, ShellQuoter.quote(file.toString()));
    }
    return require(name);
  }

  public static boolean isScenario(Path file) {
    try {
      return Files.isRegularFile(file) && ScenarioParser.load(file) != null;
    } catch (BadScenarioException | IOException e) {
      log.debug("No scenario: {}", e.getMessage());
      return false;
    }
  }
}
