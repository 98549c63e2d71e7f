package io.lifeboat.console.cli.recording;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.recording.RecordingSummary;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands for recordings. */
@Command(description = "${recordings.recordings-about}", footer = "${recordings.recordings-footer}")
public final class RecordingCommands extends BaseCommand {
  private static final DateTimeFormatter STARTED =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

  @Option(names = "--folder", paramLabel = "DIR", description = "${recordings.option-folder}")
  private @Nullable String pathArgument;

  public RecordingCommands(CommandContext context) {
    super(context);
  }

  @Override
  protected List<BaseCommand> subcommands() {
    return List.of(new ExportCommand(context));
  }

  @Override
  protected int run() throws UserErrorException {
    Path folder =
        pathArgument == null
            ? UserDirectories.ofCurrentUser().recordings()
            : PathArgument.of(pathArgument);
    try {
      if (pathArgument == null) {
        print(new Recordings(folder));
      } else {
        printOtherFolder(folder);
      }
      return ExitCode.HOLDS;
    } catch (IOException e) {
      throw UserErrorException.ofFile(RecordingMsg.MISTAKE_UNREADABLE, folder, e);
    }
  }

  private void print(Recordings recordings) throws IOException {
    PrintWriter out = terminal.out();
    List<RecordingSummary> all = recordings.list();
    if (all.isEmpty()) {
      out.println(messages.get(RecordingMsg.NONE, recordings.folder().toString()));
    } else {
      printTable(all);
      long bytes = all.stream().mapToLong(RecordingSummary::bytes).sum();
      out.println(
          messages.get(
              RecordingMsg.ROOM,
              recordings.folder().toString(),
              RecordingSummary.formatSize(bytes),
              RecordingSummary.formatSize(Recordings.MAX_BYTES)));
    }
    List<String> deleted = recordings.deleted();
    if (!deleted.isEmpty()) {
      out.println(messages.get(RecordingMsg.DELETED, deleted.size(), deleted.getLast()));
    }
    recordings.limitWarning().map(messages::format).ifPresent(out::println);
    out.flush();
  }

  /** The console neither records nor deletes there. */
  private void printOtherFolder(Path folder) throws IOException {
    List<Path> files = RecordingFile.allIn(folder);
    if (files.isEmpty()) {
      terminal.out().println(messages.get(RecordingMsg.NONE_IN_FOLDER, folder.toString()));
    } else {
      printTable(new Recordings(folder).summaries(files));
      terminal
          .out()
          .println(
              messages.get(
                  RecordingMsg.IN_FOLDER,
                  String.valueOf(files.getFirst().toAbsolutePath().getParent())));
    }
  }

  private void printTable(List<RecordingSummary> all) {
    PrintWriter out = terminal.out();
    List<List<String>> rows = new ArrayList<>();
    boolean hasDrills = all.stream().anyMatch(summary -> summary.drill() != null);
    rows.add(heading(hasDrills));
    all.forEach(summary -> rows.add(row(summary, hasDrills)));
    int firstFigure = hasDrills ? 3 : 1;
    Columns.formatTable(rows, column -> column >= firstFigure).forEach(out::println);
    out.println();
  }

  private List<String> heading(boolean hasDrills) {
    List<String> cells =
        new ArrayList<>(
            List.of(
                messages.get(RecordingMsg.COLUMN_NAME),
                messages.get(RecordingMsg.COLUMN_STARTED),
                messages.get(RecordingMsg.COLUMN_LENGTH),
                messages.get(RecordingMsg.COLUMN_NODES),
                messages.get(RecordingMsg.COLUMN_LEADER_CHANGES),
                messages.get(RecordingMsg.COLUMN_FAULTS),
                messages.get(RecordingMsg.COLUMN_BOOKMARKS),
                messages.get(RecordingMsg.COLUMN_SIZE),
                messages.get(RecordingMsg.COLUMN_STATE)));
    if (hasDrills) {
      cells.add(1, messages.get(RecordingMsg.COLUMN_DRILL));
      cells.add(2, messages.get(RecordingMsg.COLUMN_TRAINEE));
    }
    return cells;
  }

  private List<String> row(RecordingSummary summary, boolean hasDrills) {
    List<String> cells =
        new ArrayList<>(
            List.of(
                PlainLine.of(summary.name()),
                formatStartTime(summary.startedAt()),
                ElapsedTimeFormatter.hours(summary.lengthMicros()),
                String.valueOf(summary.nodes()),
                String.valueOf(summary.leaderChanges()),
                String.valueOf(summary.faults()),
                String.valueOf(summary.bookmarks()),
                messages.format(RecordingSummary.formatSize(summary.bytes())),
                messages.format(summary.state())
                    + (summary.title().isEmpty() ? "" : "  " + PlainLine.of(summary.title()))));
    if (hasDrills) {
      BilingualText drill = summary.drill();
      cells.add(1, drill == null ? "–" : PlainLine.abbreviate(drill.in(messages.language())));
      cells.add(2, summary.trainees().isEmpty() ? "–" : summary.trainees());
    }
    return cells;
  }

  private static String formatStartTime(@Nullable Instant at) {
    return at == null ? "–" : STARTED.format(at);
  }
}
