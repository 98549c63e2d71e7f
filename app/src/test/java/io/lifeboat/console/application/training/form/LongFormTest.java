package io.lifeboat.console.application.training.form;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.check.Examples;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import org.junit.jupiter.api.Test;

class LongFormTest {
  private final String text =
      Examples.template(FileKind.DRILL, Language.ENGLISH)
          .replace("\"atMs\": 5000, ", "")
          .replace("So far,", "See http://wiki/*/x. So far,")
          .replaceFirst("\\{\"brokenMs\": 3000, \"text\": (.*)},", "$1,");

  @Test
  void formKeepsShortFormsAndComments() throws BadScenarioException {
    DrillDraft draft = new DrillDraft(text);

    assertThat(draft.refusalReason()).isNull();
    Drill before = DrillParser.parse("d", text);
    Drill after = DrillParser.parse("d", draft.text());
    assertThat(after.tasks()).isEqualTo(before.tasks());
    assertThat(after.rule()).isEqualTo(before.rule());
    assertThat(after.story()).isEqualTo(before.story());
    assertThat(draft.text())
        .contains("// basic, intermediate or advanced\n")
        .containsOnlyOnce("//wiki");
  }

  @Test
  void malfunctionWithoutATimeCanBeMoved() throws BadScenarioException {
    DrillDraft draft = new DrillDraft(text);

    draft.malfunctions().getFirst().start().enter("7", Language.ENGLISH);

    assertThat(DrillParser.parse("d", draft.text()).selectMalfunctions(1).getFirst().atMs())
        .isEqualTo(7_000);
  }
}
