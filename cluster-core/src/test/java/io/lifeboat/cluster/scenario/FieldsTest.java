package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Released programs may still read their files with it. */
@SuppressWarnings("deprecation")
class FieldsTest {
  private static final String JSON =
      "{`nodes`: 3, `share`: 0.5, `on`: true, `role`: `Leader`, `name`: `My Run`, `tags`: [`a`]}";

  private static Fields fields() throws BadScenarioException {
    return Fields.open("f.json", Located.parse("f.json", JSON.replace('`', '"')), Phrase.EMPTY);
  }

  @Test
  void readsEachKindOfValue() throws Exception {
    Fields fields = fields();

    assertThat(ScenarioParser.nodes(fields)).isEqualTo(3);
    assertThat(fields.wholeNumber("other", 1, 9, 7)).isEqualTo(7);
    assertThat(fields.number("share", 0, 1)).isEqualTo(0.5);
    assertThat(fields.yesOrNo("on")).isTrue();
    assertThat(fields.constant("role", Role.class)).isEqualTo(Role.LEADER);
    assertThat(fields.text("name")).isEqualTo("My Run");
    assertThat(fields.words("tags", List.of("a", "b"), Phrase::verbatim)).containsExactly("a");
  }

  @Test
  void throwsMistakeWithItsPlace() {
    assertThatThrownBy(() -> fields().wholeNumber("nodes", 4, 9))
        .isInstanceOf(BadScenarioException.class)
        .hasMessageStartingWith("f.json:1:11");
    assertThatThrownBy(() -> fields().name("name")).hasMessageContaining("my-run");
    assertThatThrownBy(() -> fields().policy("policy")).hasMessageContaining("\"policy\"");
    assertThatThrownBy(() ->
            new Fields(
                "f.json", Located.parse("f.json", "{\"node\": 1}"), "a run", List.of("nodes")))
        .hasMessageContaining("\"nodes\"");
    assertThatThrownBy(() -> Fields.asObject("f.json", Located.parse("f.json", "[]"), "a run"))
        .isInstanceOf(BadScenarioException.class);
  }
}
