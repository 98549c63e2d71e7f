package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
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
import java.util.Optional;

/** Reads and writes versions as JSON. A text that does not match its hash is refused. */
final class PolicyHistoryJson {
  private static final Property<Shape.AnyText> NAME = Property.anyText("name");
  private static final Property<Shape.Words<PolicyLanguage>> LANGUAGE =
      Property.constant("language", PolicyLanguage.class);
  private static final Property<Shape.AnyText> AT = Property.anyText("at");
  private static final Property<Shape.AnyText> BY = Property.anyText("by");
  private static final Property<Shape.AnyText> SHA256 = Property.anyText("sha256");
  private static final Property<Shape.AnyText> TEXT = Property.anyText("text");
  private static final Shape.Obj VERSION =
      Shape.Obj.of(FileError.A_VERSION.of(), NAME, LANGUAGE, AT, BY, SHA256, TEXT);
  private static final Property<Shape.ListOf> VERSIONS =
      Property.list(
          "versions", VERSION, 0, Integer.MAX_VALUE, FileError.LIST_OF.of(FileError.VERSIONS.of()));
  private static final Shape.Obj DOCUMENT = Shape.Obj.of(FileError.AN_OBJECT.of(), VERSIONS);

  private PolicyHistoryJson() {}

  static String write(PolicyHistory history) {
    List<Map<String, String>> versions = new ArrayList<>();
    for (PolicyVersion version : history.versions()) {
      Map<String, String> json = new LinkedHashMap<>();
      json.put(NAME.name(), version.draft().name());
      json.put(LANGUAGE.name(), EnumNames.kebabCase(version.draft().language()));
      json.put(AT.name(), version.at().toString());
      json.put(BY.name(), version.by());
      json.put(SHA256.name(), version.draft().source().sha256());
      json.put(TEXT.name(), version.draft().text());
      versions.add(json);
    }
    return JsonMappers.INDENTED.writeValueAsString(Map.of(VERSIONS.name(), versions)) + "\n";
  }

  static PolicyHistory read(String file, String json) throws BadScenarioException {
    Located document = Located.parse(file, json);
    return new PolicyHistory(
        ObjectReader.strictly(
            file,
            mistakes ->
                ObjectReader.of(document, DOCUMENT, mistakes).list(VERSIONS).stream()
                    .flatMap(each -> readVersion(ObjectReader.of(each, VERSION, mistakes)).stream())
                    .toList()));
  }

  private static Optional<PolicyVersion> readVersion(ObjectReader version) {
    try {
      PolicySource source =
          new PolicySource(
              version.anyText(NAME),
              version.word(LANGUAGE),
              version.anyText(TEXT),
              version.anyText(SHA256));
      return Optional.of(
          new PolicyVersion(
              Draft.of(source), Instant.parse(version.anyText(AT)), version.anyText(BY)));
    } catch (IllegalArgumentException | DateTimeException e) {
      version.report(version.place(), FileError.BAD_VERSION.of(Phrase.of(e)));
      return Optional.empty();
    }
  }
}
