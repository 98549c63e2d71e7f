package io.lifeboat.console.application.files;

import java.io.IOException;

/** Thrown by the receiver of a recording's lines when it does not need the rest. */
public final class ReadingStopped extends IOException {
  private static final long serialVersionUID = 1L;
}
