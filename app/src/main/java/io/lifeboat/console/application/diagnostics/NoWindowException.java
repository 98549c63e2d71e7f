package io.lifeboat.console.application.diagnostics;

/** The first window could not be opened. */
public final class NoWindowException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NoWindowException(Throwable cause) {
    super(cause);
  }
}
