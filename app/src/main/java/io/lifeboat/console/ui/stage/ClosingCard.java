package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.TalkFigures;
import io.lifeboat.console.ui.dock.clients.ServiceFormatter;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The figures of a demonstration that has run to its end. It stays until the speaker leaves. */
final class ClosingCard extends VBox {
  private final I18n i18n;

  ClosingCard(I18n i18n) {
    this.i18n = i18n;
    setId("closing-card");
    setVisible(false);
  }

  /** Shows what clients got, and one figure for each mechanism that the demonstration has used. */
  void show(Demo demo, TalkFigures figures) {
    Label title = Labels.of(demo.title().in(i18n.language()));
    title.setId("closing-title");
    HBox mechanisms = Boxes.row("closing-figures");
    mechanisms.setId("closing-mechanisms");
    Long found = figures.foundAfterMicros();
    if (found != null) {
      add(mechanisms, "closing-found", PresentMsg.SELF_DETECTION)
          .showTime(found, PresentMsg.FIGURE_FOUND);
    }
    if (figures.electedAfterMicros() != null) {
      add(mechanisms, "closing-elected", PresentMsg.FAILOVER)
          .showTime(figures.electedAfterMicros(), PresentMsg.FIGURE_ELECTED);
    }
    Double share = figures.criticalShare();
    if (share != null) {
      add(mechanisms, "closing-critical", PresentMsg.DEGRADATION)
          .show(ServiceFormatter.percent(100 * share, i18n), i18n.text(PresentMsg.FIGURE_CRITICAL));
    }
    Label writes = Labels.of(describe(figures));
    writes.setId("closing-writes");
    String measured =
        figures.clusters() > 1
            ? i18n.text(PresentMsg.CLOSING_CLUSTERS, figures.clusters())
            : i18n.text(PresentMsg.CLOSING_RUN);
    Label line =
        Labels.of(
            i18n.text(demo.isAuto() ? PresentMsg.CLOSING_AUTO : PresentMsg.CLOSING_LINE, measured),
            "muted");
    line.setId("closing-line");
    getChildren().setAll(title, createServiceRow(figures), mechanisms, writes, line);
    setVisible(true);
  }

  private HBox createServiceRow(TalkFigures figures) {
    StageFigure time = new StageFigure("closing-unserved", i18n);
    long micros = figures.unservedMicros();
    time.show(
        micros == 0 ? i18n.text(TimelineMsg.SECONDS, 0) : DurationFormatter.of(micros, i18n),
        i18n.text(PresentMsg.FIGURE_UNSERVED));
    StageFigure share = new StageFigure("closing-served", i18n);
    share.show(
        ServiceFormatter.percent(figures.requests().answeredPercent(), i18n),
        i18n.text(PresentMsg.FIGURE_SERVED));
    return Boxes.row("closing-figures", time, share);
  }

  private StageFigure add(HBox row, String id, PresentMsg mechanism) {
    StageFigure figure = new StageFigure(id, i18n);
    row.getChildren().add(new VBox(Labels.of(i18n.text(mechanism), "closing-mechanism"), figure));
    return figure;
  }

  private String describe(TalkFigures writes) {
    if (writes.written() == 0) {
      return "";
    }
    return writes.lost() == null
        ? i18n.text(PresentMsg.CLOSING_WRITES_UNKNOWN, writes.written())
        : i18n.text(PresentMsg.CLOSING_WRITES, writes.written(), writes.lost());
  }
}
