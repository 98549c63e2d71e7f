package io.lifeboat.console.ui.pages.recordings;

import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.Consumer;
import javafx.scene.control.MenuButton;

/** The menu of report formats. */
public final class ReportMenu extends MenuButton {

  public ReportMenu(I18n i18n, Consumer<ReportFormat> wanted) {
    setId("report");
    textProperty().bind(i18n.bind(RecordingMsg.REPORT));
    for (ReportFormat format : ReportFormat.values()) {
      Runnable choose = () -> wanted.accept(format);
      getItems().add(Buttons.menuItem("report-" + format, i18n.bind(name(format)), choose));
    }
  }

  private static RecordingMsg name(ReportFormat format) {
    return switch (format) {
      case HTML -> RecordingMsg.REPORT_PAGE;
      case JSON -> RecordingMsg.REPORT_JSON;
      case CSV -> RecordingMsg.REPORT_CSV;
    };
  }
}
