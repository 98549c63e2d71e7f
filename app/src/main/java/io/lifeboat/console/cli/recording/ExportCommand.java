package io.lifeboat.console.cli.recording;

import io.lifeboat.console.application.recording.RecordingExport;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves a copy of a recording with its notes. */
@Command(
    name = "export",
    description = "${recordings.export-about}",
    footer = "${recordings.export-footer}")
final class ExportCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", description = "${recordings.parameter-open}")
  private String fileArgument = "";

  @Option(names = "--out", paramLabel = "FILE", description = "${recordings.option-export-out}")
  private @Nullable String out;

  ExportCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    Path file = RecordingFile.require(fileArgument);
    Path place = out == null ? Path.of("") : PathArgument.of(out);
    Path to = Files.isDirectory(place) ? place.resolve(RecordingExport.suggestName(file)) : place;
    try {
      terminal.out().println(messages.format(RecordingExport.write(file, to)));
      return ExitCode.HOLDS;
    } catch (FileAlreadyExistsException e) {
      throw new UserErrorException(RecordingMsg.IS_THERE, String.valueOf(e.getFile())).causedBy(e);
    } catch (IOException e) {
      throw UserErrorException.ofFile(RecordingMsg.MISTAKE_NOT_EXPORTED, to, e);
    }
  }
}
