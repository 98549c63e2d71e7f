package io.lifeboat.console.application.recording.report;

import io.lifeboat.console.application.state.clients.NumberedMark;
import io.lifeboat.console.application.state.clients.ServiceBar;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceLayer;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The clients' chart of a debrief. Its marks are numbered, and listed below it. */
record ClientsSvg(
    MessageKey heading,
    Text scale,
    List<Bar> bars,
    List<Mark> marks,
    List<Tick> ticks,
    List<Sample> legend,
    List<Text> notes) {
  private static final double LEFT = 70;
  private static final double WIDTH = 910;
  private static final int HEIGHT = 80;
  private static final double STALL_HEIGHT = 4;
  private static final double NUMBER_WIDTH = 18;
  private static final int MAX_TICKS = 8;
  private static final long TICK_MICROS = 5_000_000;
  private static final int MAX_MARKS = 16;

  record Bar(String style, double x, double y, double width, double height) {}

  record Mark(int number, double x, double numberX, Text text) {}

  record Tick(double x, String text) {}

  record Sample(String style, Text name) {}

  /** Null without requests. */
  static @Nullable ClientsSvg of(Debrief debrief) {
    if (debrief.clients().bars().isEmpty()) {
      return null;
    }
    List<Text> notes = new ArrayList<>(debrief.account());
    int leftOut = debrief.chartMarks().size() - MAX_MARKS;
    if (leftOut > 0) {
      notes.add(Text.of(ReportMsg.DEBRIEF_LEFT_OUT, leftOut));
    }
    return new ClientsSvg(
        DrillMsg.BAND_CLIENTS,
        Text.of(ClientsMsg.SCALE, debrief.clients().scale()),
        bars(debrief),
        marks(debrief),
        ticks(debrief),
        legend(debrief),
        notes);
  }

  private static List<Sample> legend(Debrief debrief) {
    ServiceHistory history = debrief.clients();
    List<Sample> legend = new ArrayList<>();
    for (ServiceLayer layer : history.total().layers()) {
      legend.add(new Sample(style(layer), layer.label(history.hasLatencies())));
    }
    if (!history.stalls().isEmpty()) {
      legend.add(new Sample("stall", Text.of(ClientsMsg.STALL)));
    }
    return legend;
  }

  private static String style(ServiceLayer layer) {
    return "layer-" + EnumNames.kebabCase(layer);
  }

  private static List<Bar> bars(Debrief debrief) {
    List<Bar> bars = new ArrayList<>();
    double scale = debrief.clients().scale();
    for (ServiceBar bar : debrief.clients().bars()) {
      double x = x(debrief.elapsedMicros(bar.fromMicros()), debrief);
      double width = x(debrief.elapsedMicros(bar.toMicros()), debrief) - x;
      for (ServiceBar.Part part : bar.stack(scale, HEIGHT)) {
        bars.add(new Bar(style(part.layer()), x, HEIGHT - part.top(), width, part.height()));
      }
    }
    for (ServiceHistory.Stall stall : debrief.clients().stalls()) {
      double x = x(debrief.elapsedMicros(stall.fromMicros()), debrief);
      double width = Math.max(2, x(debrief.elapsedMicros(stall.toMicros()), debrief) - x);
      bars.add(new Bar("stall", x, HEIGHT + 2, width, STALL_HEIGHT));
    }
    return bars;
  }

  private static List<Mark> marks(Debrief debrief) {
    List<ServiceMark> shown =
        debrief.chartMarks().stream()
            .sorted(Comparator.comparing(mark -> mark.kind() == ServiceMark.Kind.LOOK))
            .limit(MAX_MARKS)
            .toList();
    return NumberedMark.of(
            shown, at -> x(debrief.elapsedMicros(at), debrief), LEFT + WIDTH, NUMBER_WIDTH)
        .stream()
        .map(each -> new Mark(each.number(), each.x(), each.numberX(), each.mark().label()))
        .toList();
  }

  private static List<Tick> ticks(Debrief debrief) {
    long step = Math.ceilDiv(length(debrief), MAX_TICKS * TICK_MICROS) * TICK_MICROS;
    return LongStream.iterate(0, at -> at <= length(debrief), at -> at + step)
        .mapToObj(at -> new Tick(x(at, debrief), ElapsedTimeFormatter.minutes(at)))
        .toList();
  }

  private static long length(Debrief debrief) {
    return Math.max(1, debrief.elapsedMicros(debrief.toMicros()));
  }

  private static double x(long elapsedMicros, Debrief debrief) {
    return Math.rint(LEFT + WIDTH * elapsedMicros / length(debrief));
  }
}
