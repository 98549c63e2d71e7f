package io.lifeboat.cluster.history;

import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;

/** Thrown when a history cannot be read further, with the location and the reason. */
public final class HistoryDamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient Damage damage;

  HistoryDamagedException(String file, Damage damage) {
    super(file + ":" + damage.line() + ":" + damage.column() + ": " + damage.message());
    this.damage = damage;
  }

  public Damage damage() {
    return damage;
  }

  /**
   * Damage at a location in the file.
   *
   * @param line counted from 1
   * @param column counted from 1
   */
  public record Damage(long line, int column, Phrase phrase) {
    /** The reason in English. */
    public String message() {
      return phrase.toString();
    }
  }
}
