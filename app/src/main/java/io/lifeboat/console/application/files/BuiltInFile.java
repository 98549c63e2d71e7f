package io.lifeboat.console.application.files;

import io.lifeboat.cluster.scenario.BadScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Reads the files that come with Lifeboat. An error in one is an error of the program. */
public final class BuiltInFile {
  private BuiltInFile() {}

  /** Reads one format. The name of the file is for its error messages. */
  @FunctionalInterface
  public interface Parser<T> {
    T read(String file, InputStream in) throws IOException, BadScenarioException;
  }

  /** Reads a file in a folder of the module {@code assets}, such as "drills". */
  public static <T> T read(String folder, String file, Parser<T> parser) {
    try (InputStream in = BuiltInFile.class.getResourceAsStream(resource(folder, file))) {
      return parser.read(file, Objects.requireNonNull(in, file));
    } catch (IOException e) {
      throw new UncheckedIOException(file, e);
    } catch (BadScenarioException e) {
      throw new IllegalStateException(file, e);
    }
  }

  public static String text(String folder, String file) {
    return read(folder, file, (_, in) -> new String(in.readAllBytes(), StandardCharsets.UTF_8));
  }

  public static boolean exists(String folder, String file) {
    return BuiltInFile.class.getResource(resource(folder, file)) != null;
  }

  private static String resource(String folder, String file) {
    return "/io/lifeboat/assets/" + folder + "/" + file;
  }
}
