package io.lifeboat.console.application.check;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.files.BuiltInFile;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The texts of the files that come with Lifeboat, to be checked or copied. */
public final class Examples {
  private static final String JSON = ".json";

  private Examples() {}

  /** A short, commented file that works. */
  public static String template(FileKind kind, Language language) {
    return template(EnumNames.kebabCase(kind), JSON, language);
  }

  public static String systemTemplate(Language language) {
    return template("system", JSON, language);
  }

  public static String policyTemplate(Language language) {
    return template("policy", PolicyLanguage.LUA.suffix(), language);
  }

  private static String template(String name, String suffix, Language language) {
    return read("templates", name + (language == Language.CHINESE ? ".zh" : "") + suffix);
  }

  /** The shipped files that can serve as this kind, including the incidents. */
  public static List<String> names(FileKind kind) {
    List<String> own =
        switch (kind) {
          case SCENARIO -> BuiltInScenarios.NAMES;
          case DRILL -> BuiltInDrills.ALL;
          case DEMONSTRATION -> BuiltInDemos.NAMES;
        };
    return Stream.concat(own.stream(), BuiltInIncidents.NAMES.stream()).toList();
  }

  /** The text of the one with this name, which may have the extension. */
  public static Optional<String> find(FileKind kind, String typed) {
    String folder =
        switch (kind) {
          case SCENARIO -> "scenarios";
          case DRILL -> "drills";
          case DEMONSTRATION -> "demos";
        };
    return KeywordMatcher.find(typed.strip().replaceFirst("(?i)\\.json$", ""), names(kind))
        .map(name -> name + JSON)
        .map(file -> read(BuiltInFile.exists(folder, file) ? folder : "incidents", file));
  }

  private static String read(String folder, String file) {
    return BuiltInFile.read(
        folder, file, (name, in) -> JsonText.read(name, in, ScenarioParser.MAX_KIB));
  }
}
