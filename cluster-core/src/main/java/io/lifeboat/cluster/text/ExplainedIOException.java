package io.lifeboat.cluster.text;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An I/O error whose message the console can translate. */
public class ExplainedIOException extends IOException implements Phrase.Source {
  private static final long serialVersionUID = 1;

  private final transient Phrase phrase;

  public ExplainedIOException(Phrase phrase) {
    this(phrase, null);
  }

  public ExplainedIOException(Phrase phrase, @Nullable Throwable cause) {
    super(phrase.toString(), cause);
    this.phrase = phrase;
  }

  @Override
  public Phrase phrase() {
    return phrase;
  }
}
