package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassResultsTest {
  @Test
  void includesCompressedRecordings(@TempDir Path classes, @TempDir Path saved) throws IOException {
    ClassFolder folder = ClassFolder.create(classes);
    DrillRecordings.write(
        folder.path().resolve("01-Ann_1_drill.lifeboat.gz"), DrillRecordings.perfect("Ann"));

    Path copy =
        ClassResults.save(folder, saved, Messages.strict(Language.ENGLISH), CsvSeparator.COMMA);

    assertThat(folder.summary().recordings()).isEqualTo(1);
    assertThat(copy.resolve("scores.csv")).content().contains("Ann");
    assertThat(copy.resolve("debriefs").resolve("01-Ann_1_drill.html")).exists();
  }
}
