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
import io.lifeboat.console.application.training.demo.SlidePictures;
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

  /** Reads the text of a file, which has the files of its system and its pictures next to it. */
  public static Demo parse(Path file, String text) throws BadScenarioException {
    return parse(file.toString(), SystemFiles.inline(file, text)).withFile(file);
  }

  public static String readText(Path file) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(file)) {
      return JsonText.read(file.toString(), in, DemoParser.MAX_KIB);
    }
  }

  public static Text describe(Path file, BadScenarioException e) {
    return Text.of(
        IncidentMsg.FILE_MISTAKE,
        String.valueOf(file.getFileName()),
        e.line(),
        Phrases.toText(e.phrase()));
  }

  public static Text describe(Path file, IOException e) {
    return Text.of(
        IncidentMsg.FILE_UNREADABLE, String.valueOf(file.getFileName()), FileErrorText.of(e));
  }

  /** Passes on the demonstration, or the reason why the file is none. */
  public static void open(Path file, Consumer<Demo> onLoaded, Consumer<Text> onProblem) {
    try {
      Demo demo = parse(file, readText(file));
      SlidePictures.findProblem(demo).ifPresentOrElse(onProblem, () -> onLoaded.accept(demo));
    } catch (BadScenarioException e) {
      onProblem.accept(describe(file, e));
    } catch (IOException e) {
      onProblem.accept(describe(file, e));
    }
  }
}
