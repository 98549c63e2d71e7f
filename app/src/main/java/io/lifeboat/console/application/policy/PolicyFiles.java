package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and writes policy files. Other files are refused. */
public final class PolicyFiles {
  private static final int MAX_NAME = 40;

  /** In UTF-16 the same text needs twice as many bytes, and a few more for the byte order mark. */
  private static final int MAX_READ = 2 * PolicySource.MAX_BYTES + 4;

  private PolicyFiles() {}

  /** The name of a language, which is never translated. */
  public static String nameOf(PolicyLanguage language) {
    return switch (language) {
      case LUA -> "Lua";
      case PYTHON -> "Python";
    };
  }

  /** Reads a policy of at most 16 KiB in UTF-8. The file extension determines the language. */
  public static Draft read(Path file) throws RefusedFileException {
    String fileName = String.valueOf(file.getFileName());
    PolicyLanguage language =
        PolicyLanguage.ofFile(fileName)
            .orElseThrow(() -> new RefusedFileException(Text.of(PolicyMsg.FILE_ENDING, fileName)));
    try {
      return new Draft(
          policyName(fileName, language), language, readText(file).replace("\r\n", "\n"));
    } catch (TextTooLongException e) {
      throw new RefusedFileException(tooLarge(fileName), e);
    } catch (NotTextException e) {
      throw new RefusedFileException(
          Text.of(PolicyMsg.FILE_NO_UTF8, fileName, e.line(), e.column()), e);
    } catch (IOException e) {
      throw new RefusedFileException(Text.of(PolicyMsg.FILE_UNREADABLE, fileName, reason(e)), e);
    }
  }

  /**
   * The text of a policy in any supported encoding.
   *
   * @throws NotTextException when the encoding is not supported
   * @throws TextTooLongException when it is too long for a policy
   */
  public static String readText(Path file) throws IOException {
    String text = TextFile.read(file, MAX_READ);
    if (text.getBytes(StandardCharsets.UTF_8).length > PolicySource.MAX_BYTES) {
      throw new TextTooLongException(PolicySource.MAX_BYTES);
    }
    return text;
  }

  private static Text tooLarge(String fileName) {
    return Text.of(PolicyMsg.FILE_TOO_LARGE, fileName, PolicySource.MAX_BYTES);
  }

  /** The file for a text that the user wants to save, with the extension of its language. */
  public static Path targetFile(Path chosen, PolicyLanguage language) throws RefusedFileException {
    String fileName = String.valueOf(chosen.getFileName());
    Optional<PolicyLanguage> languageOfName = PolicyLanguage.ofFile(fileName);
    if (languageOfName.isPresent() && languageOfName.get() != language) {
      throw new RefusedFileException(
          Text.of(PolicyMsg.FILE_OTHER_ENDING, fileName, nameOf(language), language.suffix()));
    }
    if (languageOfName.isPresent()) {
      return chosen;
    }
    Path target = chosen.resolveSibling(fileName + language.suffix());
    if (Files.exists(target)) {
      // The dialog did not ask whether this file may be replaced.
      throw new RefusedFileException(
          Text.of(PolicyMsg.FILE_EXISTS, String.valueOf(target.getFileName())));
    }
    return target;
  }

  /**
   * Writes the text atomically.
   *
   * @return the draft with the name of the file
   */
  public static Draft write(Draft draft, Path file) throws RefusedFileException {
    String fileName = String.valueOf(file.getFileName());
    byte[] bytes = draft.text().getBytes(StandardCharsets.UTF_8);
    if (bytes.length > PolicySource.MAX_BYTES) {
      throw new RefusedFileException(tooLarge(fileName));
    }
    try {
      AtomicFile.write(file, draft.text());
    } catch (IOException e) {
      throw new RefusedFileException(Text.of(PolicyMsg.FILE_NOT_WRITTEN, fileName, reason(e)), e);
    }
    return new Draft(policyName(fileName, draft.language()), draft.language(), draft.text());
  }

  private static String policyName(String fileName, PolicyLanguage language) {
    String stem = fileName.substring(0, fileName.length() - language.suffix().length());
    String name = stem.isBlank() ? "policy" : stem;
    return name.length() > MAX_NAME ? name.substring(0, MAX_NAME) : name;
  }

  private static String reason(IOException e) {
    String message = e.getMessage();
    return message == null ? e.getClass().getSimpleName() : message;
  }
}
