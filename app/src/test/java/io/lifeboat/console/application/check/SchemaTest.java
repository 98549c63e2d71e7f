package io.lifeboat.console.application.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The schemas, judged by a validator that is not ours. */
class SchemaTest {
  private static Schema schema(FileKind kind) {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
        .getSchema(JsonMappers.tree(kind.schema()));
  }

  @ParameterizedTest
  @EnumSource
  void acceptsEveryShippedFileAndTemplate(FileKind kind) {
    Schema schema = schema(kind);
    for (String name : Examples.names(kind)) {
      if (kind == FileKind.DRILL || !BuiltInIncidents.NAMES.contains(name)) {
        JsonNode file = JsonMappers.tree(Examples.find(kind, name).orElseThrow());
        assertThat(schema.validate(file)).as(name).isEmpty();
      }
    }
    ObjectNode template = JsonMappers.tree(Examples.template(kind, Language.ENGLISH)).asObject();
    assertThat(schema.validate(template.put("$schema", "./schema.json"))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void acceptsEveryKindOfStep(FileKind kind) {
    Schema schema = schema(kind);
    for (String word : SampleSteps.words()) {
      assertThat(schema.validate(file(kind, SampleSteps.step(word)))).as(word).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'do': 'kil', 'target': 'leader'}",
        "{'do': 'kill', 'target': 'leeder'}",
        "{'do': 'kill', 'target': 'killed'}",
        "{'do': 'kill', 'tagret': 'leader'}",
        "{'do': 'kill'}",
        "{'do': 'slow-disk', 'target': 'n1', 'delayMs': 0}",
        "{'do': 'overload', 'factor': 'high'}",
        "{'target': 'leader'}"
      })
  void rejectsWhatTheParserRejects(String written) throws BadScenarioException {
    for (FileKind kind : FileKind.values()) {
      JsonNode file = file(kind, written.replace('\'', '"'));

      assertThat(schema(kind).validate(file)).as("%s", kind).isNotEmpty();
      assertThat(FileCheck.of(kind, "f", file.toString()).diagnostics())
          .anyMatch(Diagnostic::isError);
    }
  }

  private static JsonNode file(FileKind kind, String step) {
    return JsonMappers.tree(SampleSteps.file(kind, EngineKind.ATOMIX, step));
  }
}
