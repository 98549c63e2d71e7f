package io.lifeboat.cluster.text;

import org.jspecify.annotations.Nullable;

/** An unchecked exception whose message the console can translate. */
public class ExplainedException extends RuntimeException implements Phrase.Source {
  private static final long serialVersionUID = 1;

  private final transient Phrase phrase;

  public ExplainedException(Phrase phrase) {
    this(phrase, null);
  }

  public ExplainedException(Phrase phrase, @Nullable Throwable cause) {
    super(phrase.toString(), cause);
    this.phrase = phrase;
  }

  @Override
  public Phrase phrase() {
    return phrase;
  }
}
