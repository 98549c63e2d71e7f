package io.lifeboat.console.cli.check;

import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --out}, because Windows PowerShell 5.1 garbles redirected UTF-8. */
final class OutOption {
  @Option(names = "--out", paramLabel = "FILE", description = "${check.option-out}")
  private @Nullable String file;

  /** Prints the text, or saves it. It replaces no file, which might hold the user's work. */
  void write(String text, Terminal terminal, Messages messages) throws UserErrorException {
    String name = file;
    if (name == null || name.equals("-")) {
      text.lines().forEach(terminal.out()::println);
      return;
    }
    if (name.endsWith("/") || name.endsWith(File.separator)) {
      throw new UserErrorException(CliMsg.MISTAKE_IS_DIRECTORY, name);
    }
    try {
      Files.write(PathArgument.of(name), text.lines().toList(), StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new UserErrorException(RecordingMsg.IS_THERE, name).causedBy(e);
    } catch (IOException e) {
      throw ReportFile.writeError(name, e);
    }
    terminal.out().println(messages.get(CheckMsg.WRITTEN, name));
  }
}
