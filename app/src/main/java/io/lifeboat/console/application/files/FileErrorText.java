package io.lifeboat.console.application.files;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Why a file could not be used, in the user's language. */
public final class FileErrorText {
  private FileErrorText() {}

  public static Text of(IOException e) {
    return switch (e) {
      case HistoryDamagedException damaged -> of(damaged.damage().phrase());
      case NotTextException _, TextTooLongException _ -> of(Phrase.of(e));
      case ExplainedIOException explained when explained.phrase().template() instanceof FileError ->
          of(explained.phrase());
      case NoSuchFileException _ -> Text.of(RecordingMsg.REASON_MISSING);
      case AccessDeniedException _ -> Text.of(RecordingMsg.REASON_DENIED);
      case FileAlreadyExistsException _ -> Text.of(RecordingMsg.REASON_EXISTS);
      case FileSystemException other when other.getReason() != null ->
          translateSystemMessage(other.getReason());
      default -> translateSystemMessage(e.getMessage() == null ? "I/O" : e.getMessage());
    };
  }

  public static Text of(Phrase reason) {
    return Text.of(RecordingMsg.REASON_OTHER, Phrases.toText(reason));
  }

  /** Translates the operating system's messages for common errors. */
  private static Text translateSystemMessage(String text) {
    if (text.contains("No space left")) {
      return Text.of(RecordingMsg.REASON_FULL);
    }
    return text.equals("Is a directory")
        ? Text.of(RecordingMsg.REASON_DIRECTORY)
        : Text.of(RecordingMsg.REASON_OTHER, text);
  }
}
