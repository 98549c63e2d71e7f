package io.lifeboat.console.application.files;

import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/** A file that the user chose cannot be opened or saved. */
public final class RefusedFileException extends Exception {
  private static final long serialVersionUID = 1L;
  private final transient Text why;

  public RefusedFileException(Text why) {
    this(why, null);
  }

  public RefusedFileException(Text why, @Nullable Throwable cause) {
    super(why.toString(), cause);
    this.why = why;
  }

  public Text refusalReason() {
    return why;
  }
}
