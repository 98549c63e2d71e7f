package io.lifeboat.console.cli.common;

import picocli.CommandLine.Option;

/** Reads {@code --flush-on-commit} and {@code --no-flush}. */
public final class FlushOptions {
  @Option(names = "--flush-on-commit", arity = "0", description = "${cli.option-flush-on-commit}")
  private boolean on;

  @Option(names = "--no-flush", arity = "0", description = "${cli.option-no-flush}")
  private boolean off;

  /**
   * Whether a write is on disk before it is acknowledged.
   *
   * @param isKept whether the nodes' files outlast the run
   * @param byDefault the setting for temporary files
   */
  public boolean flushes(boolean isKept, boolean byDefault) throws UserErrorException {
    if (on && off) {
      throw new UserErrorException(CliMsg.MISTAKE_ONE_INPUT, "--flush-on-commit, --no-flush");
    }
    return !off && (on || isKept || byDefault);
  }
}
