package io.lifeboat.console.application.files;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in which the console keeps something for the user. An invalid file is renamed and
 * reported, so that the user can correct it.
 */
public final class UserFile {
  private static final Logger log = LoggerFactory.getLogger(UserFile.class);

  private final Path file;
  private volatile boolean unread;

  public UserFile(Path file) {
    this.file = file;
  }

  /** Reads and checks the content. */
  public interface Reader<T> {
    T read(Path file) throws IOException, BadScenarioException;
  }

  /** The content to use, and the problem with the file, or null. */
  public record Loaded<T>(T content, @Nullable Text problem) {}

  public Path path() {
    return file;
  }

  /** Reads the file. If it is missing, invalid or unreadable, the content is the fallback. */
  public <T> Loaded<T> load(Reader<T> reader, T fallback) {
    try {
      return new Loaded<>(reader.read(file), null);
    } catch (NoSuchFileException e) {
      return new Loaded<>(fallback, null);
    } catch (NotTextException e) {
      return new Loaded<>(fallback, reject(e.line(), e.column(), FileError.UTF_8.of()));
    } catch (BadScenarioException e) {
      return new Loaded<>(fallback, reject(e.line(), e.column(), e.phrase()));
    } catch (IOException e) {
      log.warn("{} cannot be read", file, e);
      unread = true;
      return new Loaded<>(fallback, Text.of(FactsMsg.SETTINGS_UNREADABLE_WHY, file));
    }
  }

  private Text reject(int line, int column, Phrase error) {
    Path aside = moveAside(file);
    log.warn("Refused: {}:{}:{}: {}", file, line, column, error);
    return Text.of(FactsMsg.SETTINGS_REFUSED_WHY, file, line, column, Phrases.toText(error), aside);
  }

  /** The new path of a refused file, where the next save will not overwrite it. */
  public static Path moveAside(Path file) {
    try {
      return RejectedFile.moveAside(file);
    } catch (IOException e) {
      log.warn("A file with a mistake cannot be put aside: {}", file, e);
      return file;
    }
  }

  /** Replaces the whole file, so that other programs see either the old or the new version. */
  public void save(String text) throws IOException {
    if (unread && Files.exists(file)) {
      // The user may still be able to make the file readable.
      log.warn("A file that cannot be read is now {}", RejectedFile.moveAside(file));
    }
    unread = false;
    AtomicFile.write(file, text);
  }
}
