package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CsvWriterTest {
  @Test
  void quotesTextAndFollowsRegionalNumbers() {
    CsvWriter csv = new CsvWriter(CsvSeparator.SEMICOLON);

    csv.addRow("=1+1", "a\";b", 1.5, -2, null, true, new CsvWriter.Unquoted("done"));

    assertThat(csv).hasToString("\"'=1+1\";\"a\"\";b\";1,500;-2;;true;done\r\n");
  }
}
