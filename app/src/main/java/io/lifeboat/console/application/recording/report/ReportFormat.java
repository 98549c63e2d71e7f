package io.lifeboat.console.application.recording.report;

import io.lifeboat.console.application.files.OutputFormat;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.CsvWriter;
import io.lifeboat.console.application.text.Messages;

/** The formats of a report. */
public enum ReportFormat implements OutputFormat {
  HTML(OutputKind.HTML_REPORT),
  JSON(OutputKind.JSON_REPORT),
  CSV(OutputKind.CSV_REPORT);

  private final OutputKind kind;

  ReportFormat(OutputKind kind) {
    this.kind = kind;
  }

  /** What a file starts with, but standard output does not. */
  public String filePrefix() {
    return this == CSV ? CsvWriter.BYTE_ORDER_MARK : "";
  }

  @Override
  public OutputKind kind() {
    return kind;
  }

  /** Creates the report in this format and the language of these messages. */
  public String write(RunReport report, Messages language) {
    return write(report, language, CsvSeparator.COMMA);
  }

  /** Creates the report, with this separator if it is CSV. */
  public String write(RunReport report, Messages language, CsvSeparator separator) {
    Messages messages =
        language.forEngine(report.last().run().engine()).forSystem(report.last().system());
    return switch (this) {
      case HTML -> HtmlReport.of(report, messages);
      case JSON -> JsonReport.of(report, messages);
      case CSV -> CsvReport.of(report, messages, separator);
    };
  }
}
