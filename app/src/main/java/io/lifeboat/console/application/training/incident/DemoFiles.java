package io.lifeboat.console.application.training.incident;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads a speaker's own files. */
public final class DemoFiles {
  private DemoFiles() {}

  /** Reads a file that is either a demonstration or an incident. */
  public static Demo parse(String file, String text) throws BadScenarioException {
    return Located.parse(file, text) instanceof Located.Obj object
            && object.fields().containsKey(IncidentParser.SECTION)
        ? IncidentParser.parse(file, DrillParser.parse(file, text)).orElseThrow().demo()
        : DemoParser.parse(file, text);
  }

  private static Demo load(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      return parse(
          path.toString(),
          SystemFiles.inline(path, JsonText.read(path.toString(), in, DemoParser.MAX_KIB)));
    }
  }

  /** Passes on the demonstration, or the reason why the file is none. */
  public static void open(Path file, Consumer<Demo> onLoaded, Consumer<Text> onProblem) {
    String name = String.valueOf(file.getFileName());
    try {
      onLoaded.accept(load(file));
    } catch (BadScenarioException e) {
      onProblem.accept(
          Text.of(IncidentMsg.FILE_MISTAKE, name, e.line(), Phrases.toText(e.phrase())));
    } catch (IOException e) {
      onProblem.accept(Text.of(IncidentMsg.FILE_UNREADABLE, name, FileErrorText.of(e)));
    }
  }
}
