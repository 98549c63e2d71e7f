package io.lifeboat.cluster.text;

import java.util.List;

/** The code of a message. Its texts are in a bundle, under its name in kebab case. */
public interface Template {
  /** What an argument becomes in a phrase. */
  enum Argument {
    /** A string or another phrase. A number is shown as it was written. */
    TEXT,
    /** A key or a value of the user's, which is never taken for the id of a node. */
    TYPED,
    NUMBER,
    /** A number of milliseconds. */
    MILLIS,
    LIST
  }

  /** The code, such as {@code NOT_RUNNING}. */
  String name();

  String bundle();

  List<Argument> arguments();

  /** This message with these arguments. */
  default Phrase of(Object... arguments) {
    return Phrase.of(this, arguments);
  }
}
