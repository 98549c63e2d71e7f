package io.lifeboat.console.application.diagnostics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The versions of Lifeboat and its components, read from their files. */
public final class Versions {
  private static final String UNKNOWN = "?";
  private static final String OWN = "/io/lifeboat/console/version.properties";

  private Versions() {}

  /** One line for each component. */
  public static String[] lines() {
    return new String[] {
      "Lifeboat " + lifeboat(), "JDK " + jdk(), "JavaFX " + javaFx(), "Atomix " + atomix()
    };
  }

  /** The version and the commit it was built from, marked "-dirty" if the checkout had changes. */
  public static String lifeboat() {
    String commit = read(OWN, "commit");
    return read(OWN, "version")
        + (commit.isEmpty() || commit.equals(UNKNOWN) ? "" : " (" + commit + ")");
  }

  public static String jdk() {
    return System.getProperty("java.runtime.version")
        + " ("
        + System.getProperty("java.vendor")
        + ")";
  }

  public static String javaFx() {
    return read("/javafx.properties", "javafx.version");
  }

  public static String atomix() {
    return read("/META-INF/maven/io.atomix/atomix-raft/pom.properties", "version");
  }

  private static String read(String resource, String key) {
    try (InputStream in = Versions.class.getResourceAsStream(resource)) {
      Properties properties = new Properties();
      if (in != null) {
        properties.load(in);
      }
      return properties.getProperty(key, UNKNOWN);
    } catch (IOException e) {
      throw new UncheckedIOException(resource, e);
    }
  }
}
