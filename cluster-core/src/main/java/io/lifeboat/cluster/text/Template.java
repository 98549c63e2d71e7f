package io.lifeboat.cluster.text;

/**
 * The code of a message, with its English text. The console translates the code; the English text
 * is for logs and for files that are read without the console.
 */
public interface Template {
  /** The code, such as {@code NOT_RUNNING}. */
  String name();

  /**
   * The English text. Its placeholders: <code>{0}</code> is text, <code>{0#}</code> a number,
   * <code>{0*}</code> a list, <code>{0?}</code> another phrase or text.
   */
  String english();

  /** This message with these arguments. */
  default Phrase of(Object... arguments) {
    return Phrase.of(this, arguments);
  }
}
