package io.lifeboat.console.application.settings;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories for a user's files on each platform. They are created when a file is written.
 *
 * @param config the user's settings
 * @param data the user's recordings and drills
 * @param logs log files of the console
 * @param cache files that can be created again
 */
public record UserDirectories(Path config, Path data, Path logs, Path cache) {
  private static final Logger log = LoggerFactory.getLogger(UserDirectories.class);
  private static final String NAME = "Lifeboat";
  private static final String XDG_NAME = "lifeboat";

  /** The directories of the current user. */
  public static UserDirectories ofCurrentUser() {
    return of(System.getProperty("os.name"), System.getenv(), accountHome());
  }

  /** The user's home directory: on Unix {@code $HOME}, which may differ from the account's. */
  public static Path home() {
    return home(System.getProperty("os.name"), System.getenv(), accountHome());
  }

  private static Path accountHome() {
    return Path.of(System.getProperty("user.home", ""));
  }

  private static Path home(
      String operatingSystem, Map<String, String> environment, Path ofTheAccount) {
    return operatingSystem.toLowerCase(Locale.ROOT).startsWith("windows")
        ? ofTheAccount
        : fromEnvironment(environment, "HOME", ofTheAccount);
  }

  /**
   * The known folders on Windows, the standard directories in ~/Library on macOS, and the XDG base
   * directories elsewhere, which must be absolute.
   *
   * @param account the home directory of the account; the XDG base directories are below {@code
   *     $HOME}, which may differ
   */
  static UserDirectories of(String operatingSystem, Map<String, String> environment, Path account) {
    String os = operatingSystem.toLowerCase(Locale.ROOT);
    Path home = home(operatingSystem, environment, account);
    if (os.startsWith("windows")) {
      Path appData = home.resolve("AppData");
      Path roaming =
          fromEnvironment(environment, "APPDATA", appData.resolve("Roaming")).resolve(NAME);
      Path local =
          fromEnvironment(environment, "LOCALAPPDATA", appData.resolve("Local")).resolve(NAME);
      return new UserDirectories(roaming, local, local.resolve("Logs"), local.resolve("Cache"));
    }
    if (os.startsWith("mac")) {
      Path library = home.resolve("Library");
      Path support = library.resolve("Application Support").resolve(NAME);
      return new UserDirectories(
          support,
          support,
          library.resolve("Logs").resolve(NAME),
          library.resolve("Caches").resolve(NAME));
    }
    Path local = home.resolve(".local");
    Path state = fromEnvironment(environment, "XDG_STATE_HOME", local.resolve("state"));
    return new UserDirectories(
        fromEnvironment(environment, "XDG_CONFIG_HOME", home.resolve(".config")).resolve(XDG_NAME),
        fromEnvironment(environment, "XDG_DATA_HOME", local.resolve("share")).resolve(XDG_NAME),
        state.resolve(XDG_NAME).resolve("logs"),
        fromEnvironment(environment, "XDG_CACHE_HOME", home.resolve(".cache")).resolve(XDG_NAME));
  }

  /** The file of the user's preferences. */
  public Path preferences() {
    return config.resolve("preferences.json");
  }

  /** The folder of the recordings of runs. */
  public Path recordings() {
    return recordingsIn(data);
  }

  public static Path recordingsIn(Path data) {
    return data.resolve("recordings");
  }

  /** The folder of the findings of hunts. */
  public Path hunts() {
    return data.resolve("hunts");
  }

  private static Path fromEnvironment(
      Map<String, String> environment, String name, Path otherwise) {
    String value = environment.getOrDefault(name, "");
    try {
      Path path = Path.of(value);
      return path.isAbsolute() ? path : otherwise;
    } catch (InvalidPathException e) {
      log.debug("{} is no path", name, e);
      return otherwise;
    }
  }

  public Path audit() {
    return data.resolve("audit");
  }
}
