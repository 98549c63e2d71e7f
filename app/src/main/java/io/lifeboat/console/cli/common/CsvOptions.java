package io.lifeboat.console.cli.common;

import io.lifeboat.console.application.text.CsvSeparator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of every command that writes CSV. */
public final class CsvOptions {
  @Option(names = "--separator", paramLabel = "NAME", description = "${cli.option-separator}")
  private @Nullable CsvSeparator separator;

  /**
   * The chosen separator. The default ignores the region, so scripts get the same file everywhere.
   *
   * @throws UserErrorException if the option was given although no CSV is written
   */
  public CsvSeparator separator(boolean writesCsv) throws UserErrorException {
    if (separator != null && !writesCsv) {
      throw new UserErrorException(CliMsg.MISTAKE_SEPARATOR);
    }
    return separator == null ? CsvSeparator.COMMA : separator;
  }
}
