package io.lifeboat.console.cli;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.text.ExportMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.export.Slide;
import io.lifeboat.console.application.training.export.TalkPage;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import io.lifeboat.console.cli.common.WriteProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Plays a talk without a window, reports its progress, and writes it to one HTML file. */
final class TalkExport {
  private static final double BYTES_PER_MB = 1e6;

  private final CommandContext context;
  private final Terminal terminal;
  private final Messages messages;
  private final Demo demo;
  private final List<Slide> slides = new CopyOnWriteArrayList<>();

  TalkExport(CommandContext context, Demo demo) {
    this.context = context;
    this.terminal = context.terminal();
    this.messages = context.messages();
    this.demo = demo;
  }

  /** Returns the exit code. The file is written only after the talk has reached its end. */
  int writeTo(String name, long seed, ThemeChoice theme) throws UserErrorException {
    ReportFile file = requireTarget(name);
    print(Text.of(ExportMsg.PLAYING, PlainLine.of(demo.title().in(messages.language()))));
    var start = new ConsoleOptions.Export(demo, seed, this::add, this::printProblem);
    int code =
        context
            .opener()
            .applyAsInt(
                new ConsoleOptions(start, demo.cluster().apply(seed), messages.language(), theme));
    if (code != ExitCode.HOLDS) {
      return code;
    }
    LocalDate today = LocalDate.now(ZoneId.systemDefault());
    TalkPage page =
        new TalkPage(demo, Versions.lifeboat(), seed, today, theme == ThemeChoice.DARK, slides);
    String html = page.render(messages);
    file.writePartial(html);
    print(Text.of(ExportMsg.WRITTEN, name, html.length() / BYTES_PER_MB));
    page.problems().forEach(this::printProblem);
    return page.problems().isEmpty() ? ExitCode.HOLDS : ExitCode.BROKEN;
  }

  private ReportFile requireTarget(String name) throws UserErrorException {
    if (!name.matches("(?is).*\\.html?")) {
      throw new UserErrorException(ExportMsg.NOT_HTML, name);
    }
    ReportFile file = ReportFile.of(name, OutputKind.HTML_TALK, List.of(), terminal);
    Path path = PathArgument.of(name);
    try {
      // Without a new file next to it, an existing one could not be replaced in one step.
      if (Files.exists(path)) {
        WriteProbe.requireFolder(String.valueOf(path.toRealPath().getParent()));
      }
    } catch (IOException e) {
      throw ReportFile.writeError(name, e);
    }
    return file;
  }

  private void add(Slide slide) {
    slides.add(slide);
    if (slide instanceof Slide.Part part) {
      print(Text.of(ExportMsg.PROGRESS, part.number(), demo.parts().size()));
    }
  }

  private void print(Text text) {
    terminal.out().println(messages.format(text));
    terminal.out().flush();
  }

  private void printProblem(Text problem) {
    UserErrorPrinter.print(terminal, messages.format(problem));
  }
}
