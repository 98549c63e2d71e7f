package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.ProgressLine;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Scans the files of nodes and reports any damage. Changes nothing. */
@Command(
    description = "${cli.scrub-about}",
    exitCodeList = {"0:${cli.exit-sound}", "1:${cli.exit-not-sound}"},
    footer = "${cli.scrub-footer}")
public final class ScrubCommand extends BaseCommand {
  @Parameters(paramLabel = "DIR", description = "${cli.parameter-scrub}")
  private String directoryArgument = "";

  @Option(names = "--json", arity = "0", description = "${cli.option-json}")
  private boolean json;

  public ScrubCommand(CommandContext context) {
    super(context);
  }

  /** The JSON report. */
  record Report(String directory, boolean inUse, boolean sound, List<Node> nodes) {
    Report {
      nodes = List.copyOf(nodes);
    }
  }

  record Node(String node, ScanResult result) {}

  @Override
  protected int run() throws UserErrorException {
    Path directory = PathArgument.of(directoryArgument);
    if (!Files.isDirectory(directory)) {
      throw new UserErrorException(CliMsg.MISTAKE_DATA_NOT_A_DIRECTORY, directoryArgument);
    }
    try {
      Report report = scan(directory.toRealPath());
      if (json) {
        terminal.out().println(JsonMappers.INDENTED.writeValueAsString(report));
      }
      return report.sound() ? ExitCode.HOLDS : ExitCode.BROKEN;
    } catch (IOException e) {
      throw UserErrorException.cannotRead(directoryArgument, e);
    }
  }

  private Report scan(Path directory) throws IOException, UserErrorException {
    List<Path> folders = folders(directory);
    boolean isNode = folders.equals(List.of(directory));
    Path parent = directory.getParent();
    boolean inUse =
        DataDirectory.isInUse(directory)
            || (isNode && parent != null && DataDirectory.isInUse(parent));
    PrintWriter writer = json ? terminal.err() : terminal.out();
    if (inUse) {
      writer.println(messages.get(CliMsg.SCRUB_IN_USE, directoryArgument));
    }
    List<Node> nodes = new ArrayList<>();
    ScanOptions options =
        inUse ? ScanOptions.running(Long.MAX_VALUE) : ScanOptions.forStoppedNode();
    EngineKind engine = engineOf(folders);
    EngineFiles files = Engine.of(engine).files();
    for (Path folder : folders) {
      String name = String.valueOf(folder.getFileName());
      ScanOptions watched = options.withProgress(progress(name));
      nodes.add(new Node(name, files.scanFolder(folder, watched, inUse)));
    }
    if (nodes.stream().allMatch(node -> node.result().verdict() == ScanVerdict.NO_JOURNAL)) {
      throw new UserErrorException(CliMsg.MISTAKE_NO_JOURNAL, directoryArgument);
    }
    if (!json) {
      ScrubTable table = new ScrubTable(writer, messages.forEngine(engine));
      nodes.forEach(node -> table.print(node.node(), node.result()));
    }
    long intact =
        nodes.stream().filter(node -> node.result().verdict() == ScanVerdict.SOUND).count();
    if (nodes.size() > 1) {
      writer.println(messages.get(CliMsg.SCRUB_TOTAL, intact, nodes.size()));
    }
    return new Report(directoryArgument, inUse, intact == nodes.size(), nodes);
  }

  /** The folder itself if it belongs to a node, otherwise the node folders in it. */
  private static List<Path> folders(Path directory) throws IOException {
    List<Path> nodes;
    try (Stream<Path> found = Files.list(directory)) {
      nodes =
          found
              .filter(Files::isDirectory)
              .filter(path -> String.valueOf(path.getFileName()).matches("n[1-9]"))
              .sorted()
              .toList();
    }
    return nodes.isEmpty() ? List.of(directory) : nodes;
  }

  private static EngineKind engineOf(List<Path> folders) throws IOException {
    List<String> names = new ArrayList<>();
    for (Path folder : folders) {
      try (Stream<Path> files = Files.list(folder)) {
        files.forEach(file -> names.add(file.toString()));
      }
    }
    return Engine.thatWrote(names).kind();
  }

  private ScanProgressListener progress(String node) {
    ProgressLine line = new ProgressLine(terminal.err());
    return (bytes, ofBytes, records) ->
        line.update(
            messages.get(
                CliMsg.SCRUB_PROGRESS, node, ofBytes == 0 ? 100 : 100 * bytes / ofBytes, records),
            bytes >= ofBytes);
  }
}
