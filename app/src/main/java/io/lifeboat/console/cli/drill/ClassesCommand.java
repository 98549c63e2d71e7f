package io.lifeboat.console.cli.drill;

import io.lifeboat.console.application.classroom.ClassFolder;
import io.lifeboat.console.application.classroom.ClassFormatter;
import io.lifeboat.console.application.classroom.ClassResults;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CsvOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import io.lifeboat.console.cli.common.WriteProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists past classes, saves the results of one, or ends one that was interrupted. */
@Command(
    description = "${classroom.classes-about}",
    exitCodeList = {"0:${classroom.exit-done}", "3:${classroom.exit-not-done}"})
public final class ClassesCommand extends BaseCommand {
  @Parameters(paramLabel = "CLASS", arity = "0..1", description = "${classroom.parameter-class}")
  private @Nullable String classArgument;

  @Option(names = "--save", paramLabel = "DIR", description = "${classroom.option-save}")
  private @Nullable String save;

  @Option(names = "--end", description = "${classroom.option-end}")
  private boolean end;

  @Option(names = "--folder", paramLabel = "DIR", description = "${classroom.option-folder}")
  private @Nullable String folder;

  @Mixin private final CsvOptions csv = new CsvOptions();

  public ClassesCommand(CommandContext context) {
    super(context);
  }

  /** The folder of all classes, given the value of {@code --folder}. */
  static Path parent(@Nullable String folder) throws UserErrorException {
    return folder == null
        ? ClassFolder.parentIn(UserDirectories.ofCurrentUser().data())
        : PathArgument.of(folder);
  }

  @Override
  protected int run() throws UserErrorException {
    CsvSeparator separator = csv.separator(save != null);
    Path parent = parent(folder);
    List<ClassFolder> classes =
        ClassFolder.listIn(parent).stream()
            .filter(each -> classArgument == null || name(each).equals(classArgument))
            .toList();
    if (classes.isEmpty() && (classArgument != null || end || save != null)) {
      throw new UserErrorException(ClassMsg.NO_SUCH_CLASS, parent);
    }
    if (save != null) {
      WriteProbe.requireFolder(save);
    }
    if (end || save != null) {
      return change(classes.getFirst(), separator);
    }
    print(classes.isEmpty() ? ClassMsg.CLASSES_NONE : ClassMsg.CLASSES_IN, parent);
    for (ClassFolder each : classes) {
      terminal
          .out()
          .println(
              "  " + name(each) + "  " + messages.format(ClassFormatter.summary(each.summary())));
    }
    return ExitCode.HOLDS;
  }

  private int change(ClassFolder chosen, CsvSeparator separator) throws UserErrorException {
    ClassMsg failure = ClassMsg.NOT_ENDED;
    try {
      if (end) {
        chosen.end();
        print(ClassMsg.ENDED, chosen.path());
      }
      failure = ClassMsg.NOT_SAVED;
      if (save != null) {
        print(
            ClassMsg.SAVED, ClassResults.save(chosen, PathArgument.of(save), messages, separator));
      }
      return ExitCode.HOLDS;
    } catch (IOException e) {
      UserErrorPrinter.print(terminal, messages.get(failure, ClassFormatter.reason(e)));
      return ExitCode.NOT_KNOWN;
    }
  }

  private static String name(ClassFolder folder) {
    return String.valueOf(folder.path().getFileName());
  }

  private void print(ClassMsg message, Path path) {
    terminal.out().println(messages.get(message, path));
  }
}
