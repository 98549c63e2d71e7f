package io.lifeboat.cluster.text;

/** Thrown when a file is too long. The rest of it was not read. */
public final class TextTooLongException extends ExplainedIOException {
  private static final long serialVersionUID = 1L;
  private static final int KIB = 1024;

  private final int mostBytes;

  public TextTooLongException(int mostBytes) {
    super(FileError.TOO_LONG.of(formatSize(mostBytes)));
    this.mostBytes = mostBytes;
  }

  /** The maximum length with its unit. */
  public Phrase limit() {
    return formatSize(mostBytes);
  }

  private static Phrase formatSize(int bytes) {
    if (bytes % KIB != 0) {
      return FileError.BYTES.of(bytes);
    }
    int kib = bytes / KIB;
    return Phrase.verbatim(kib % KIB == 0 ? kib / KIB + " MiB" : kib + " KiB");
  }
}
