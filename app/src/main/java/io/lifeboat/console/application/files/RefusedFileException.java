package io.lifeboat.console.application.files;

import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/** A file that the user chose cannot be opened or saved. */
public final class RefusedFileException extends Exception {
  private static final long serialVersionUID = 1L;
  private final transient Text reason;

  public RefusedFileException(Text reason) {
    this(reason, null);
  }

  public RefusedFileException(Text reason, @Nullable Throwable cause) {
    super(reason.toString(), cause);
    this.reason = reason;
  }

  public Text refusalReason() {
    return reason;
  }
}
