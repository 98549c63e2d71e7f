package io.lifeboat.console.application.settings;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the user's settings in a file. An invalid file is renamed and reported, and the defaults
 * are used.
 */
public final class PreferencesStore {
  private static final Logger log = LoggerFactory.getLogger(PreferencesStore.class);

  private static final int MAX_BYTES = 1024 * 1024;

  private final Path file;
  private volatile boolean unread;

  public PreferencesStore(Path file) {
    this.file = file;
  }

  /** A file with this name in the same directory. */
  public Path siblingFile(String name) {
    return file.resolveSibling(name);
  }

  /** The settings to use, and the problem with the file, or null. */
  public record LoadResult(Preferences preferences, @Nullable Problem problem) {}

  /** The message for the user: what happened, then the details. */
  public record Problem(Text title, Text explanation) {}

  /** Reads the file. If there is none, returns the defaults for this locale. */
  public LoadResult load(Locale user) {
    Preferences standard = Preferences.defaults(user);
    try {
      return new LoadResult(
          PreferencesJson.read(file.toString(), TextFile.read(file, MAX_BYTES), standard), null);
    } catch (NoSuchFileException e) {
      return new LoadResult(standard, null);
    } catch (NotTextException e) {
      return new LoadResult(standard, rejectFile(e.line(), e.column(), FileError.UTF_8.of()));
    } catch (BadScenarioException e) {
      return new LoadResult(standard, rejectFile(e.line(), e.column(), e.phrase()));
    } catch (IOException e) {
      log.warn("Settings cannot be read: {}", file, e);
      unread = true;
      return new LoadResult(standard, problem(Text.of(FactsMsg.SETTINGS_UNREADABLE_WHY, file)));
    }
  }

  private Problem rejectFile(int line, int column, Phrase error) {
    Path aside = moveAside();
    log.warn("Settings refused: {}:{}:{}: {}", file, line, column, error);
    return problem(
        Text.of(FactsMsg.SETTINGS_REFUSED_WHY, file, line, column, Phrases.toText(error), aside));
  }

  /** The new path of the refused file, where the next save will not overwrite it. */
  private Path moveAside() {
    try {
      return RejectedFile.moveAside(file);
    } catch (IOException e) {
      log.warn("A settings file with a mistake cannot be put aside: {}", file, e);
      return file;
    }
  }

  private static Problem problem(Text explanation) {
    return new Problem(Text.of(FactsMsg.SETTINGS_REFUSED), explanation);
  }

  /** Replaces the whole file, so that other programs see either the old or the new version. */
  public void save(Preferences preferences) throws IOException {
    if (unread && Files.exists(file)) {
      // The user may still be able to make the file readable.
      log.warn("Settings that cannot be read are now {}", RejectedFile.moveAside(file));
    }
    unread = false;
    AtomicFile.write(file, PreferencesJson.write(preferences));
  }
}
