package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.cluster.text.TextTooLongException;
import java.io.IOException;
import java.io.InputStream;

/** Reads a hand-edited text file, up to a maximum length. */
public final class JsonText {
  private JsonText() {}

  /**
   * The whole stream as text.
   *
   * @param file the name in error messages
   * @throws BadScenarioException when it is too long, or in an unsupported encoding
   */
  public static String read(String file, InputStream in, int mostKib)
      throws IOException, BadScenarioException {
    try {
      return TextFile.read(in, mostKib * 1024);
    } catch (TextTooLongException e) {
      throw createException(file, 1, 1, FileError.AT_MOST.of(e.limit()), e);
    } catch (NotTextException e) {
      throw createException(file, e.line(), e.column(), FileError.UTF_8.of(), e);
    }
  }

  private static BadScenarioException createException(
      String file, int line, int column, Phrase problem, IOException cause) {
    BadScenarioException bad = new BadScenarioException(file, line, column, problem);
    bad.initCause(cause);
    return bad;
  }
}
