package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.EnumNames;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes versions as JSON. A text that does not match its hash is refused. */
final class PolicyHistoryJson {
  private static final String VERSIONS = "versions";
  private static final List<String> FIELDS =
      List.of("name", "language", "at", "by", "sha256", "text");

  private PolicyHistoryJson() {}

  static String write(PolicyHistory history) {
    List<Map<String, String>> versions = new ArrayList<>();
    for (PolicyVersion version : history.versions()) {
      Map<String, String> json = new LinkedHashMap<>();
      json.put("name", version.draft().name());
      json.put("language", EnumNames.kebabCase(version.draft().language()));
      json.put("at", version.at().toString());
      json.put("by", version.by());
      json.put("sha256", version.draft().source().sha256());
      json.put("text", version.draft().text());
      versions.add(json);
    }
    return JsonMappers.INDENTED.writeValueAsString(Map.of(VERSIONS, versions)) + "\n";
  }

  static PolicyHistory read(String file, String json) throws BadScenarioException {
    Fields fields =
        new Fields(file, Located.parse(file, json), FileError.AN_OBJECT.of(), List.of(VERSIONS));
    List<PolicyVersion> versions = new ArrayList<>();
    if (fields.has(VERSIONS)) {
      for (Located each :
          fields.list(
              VERSIONS, FileError.LIST_OF.of(FileError.VERSIONS.of()), 0, Integer.MAX_VALUE)) {
        versions.add(readVersion(new Fields(file, each, FileError.A_VERSION.of(), FIELDS)));
      }
    }
    return new PolicyHistory(versions);
  }

  private static PolicyVersion readVersion(Fields fields) throws BadScenarioException {
    try {
      PolicySource source =
          new PolicySource(
              fields.text("name"),
              fields.constant("language", PolicyLanguage.class),
              fields.text("text"),
              fields.text("sha256"));
      return new PolicyVersion(
          Draft.of(source), Instant.parse(fields.text("at")), fields.text("by"));
    } catch (IllegalArgumentException | DateTimeException e) {
      BadScenarioException bad =
          fields.problem(fields.place(), FileError.BAD_VERSION.of(Phrase.of(e)));
      bad.initCause(e);
      throw bad;
    }
  }
}
