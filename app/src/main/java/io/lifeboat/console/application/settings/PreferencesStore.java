package io.lifeboat.console.application.settings;

import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.files.UserFile;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Stores the user's settings. If their file is invalid, the defaults are used. */
public final class PreferencesStore {
  private static final int MAX_BYTES = 1024 * 1024;

  private final UserFile file;

  public PreferencesStore(Path file) {
    this.file = new UserFile(file);
  }

  /** A file with this name in the same directory. */
  public Path siblingFile(String name) {
    return file.path().resolveSibling(name);
  }

  /** The settings to use, and the problem with the file, or null. */
  public record LoadResult(Preferences preferences, @Nullable Problem problem) {}

  /** The message for the user: what happened, then the details. */
  public record Problem(Text title, Text explanation) {}

  /** Reads the file. If there is none, returns the defaults for this locale. */
  public LoadResult load(Locale user) {
    Preferences standard = Preferences.defaults(user);
    UserFile.Loaded<Preferences> loaded =
        file.load(
            path -> PreferencesJson.read(path.toString(), TextFile.read(path, MAX_BYTES), standard),
            standard);
    Text reason = loaded.problem();
    return new LoadResult(
        loaded.content(),
        reason == null ? null : new Problem(Text.of(FactsMsg.SETTINGS_REFUSED), reason));
  }

  public void save(Preferences preferences) throws IOException {
    file.save(PreferencesJson.write(preferences));
  }
}
