package io.lifeboat.console.application.recording.report;

import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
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
    List<Bar> bars,
    List<Mark> marks,
    List<Tick> ticks,
    List<Sample> legend,
    List<Text> notes) {
  private static final double LEFT = 20;
  private static final double WIDTH = 960;
  private static final double HEIGHT = 60;
  private static final double NUMBER_WIDTH = 18;
  private static final int MAX_TICKS = 8;
  private static final long TICK_MICROS = 5_000_000;
  private static final int MAX_MARKS = 16;

  record Bar(String style, double x, double width, double height) {}

  record Mark(int number, double x, double numberX, Text text) {}

  record Tick(double x, String text) {}

  record Sample(String style, MessageKey name) {}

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
        bars(debrief),
        marks(debrief),
        ticks(debrief),
        legend(debrief),
        notes);
  }

  private static List<Sample> legend(Debrief debrief) {
    List<Sample> legend =
        new ArrayList<>(
            List.of(
                new Sample("served", DrillMsg.LEGEND_ANSWERED),
                new Sample("unserved", DrillMsg.LEGEND_UNANSWERED)));
    if (!debrief.clients().stalls().isEmpty()) {
      legend.add(new Sample("stall", ClientsMsg.STALL));
    }
    return legend;
  }

  private static List<Bar> bars(Debrief debrief) {
    List<Bar> bars = new ArrayList<>();
    for (ServiceHistory.Bar bar : debrief.clients().bars()) {
      double x = x(debrief.elapsedMicros(bar.fromMicros()), debrief);
      double width = x(debrief.elapsedMicros(bar.toMicros()), debrief) - x;
      long missed = bar.requests() - bar.counts().answered();
      bars.add(new Bar("served", x, width, HEIGHT));
      if (missed > 0) {
        bars.add(new Bar("unserved", x, width, Math.ceil(HEIGHT * missed / bar.requests())));
      }
    }
    for (ServiceHistory.Stall stall : debrief.clients().stalls()) {
      double x = x(debrief.elapsedMicros(stall.fromMicros()), debrief);
      bars.add(
          new Bar(
              "stall",
              x,
              Math.max(1, x(debrief.elapsedMicros(stall.toMicros()), debrief) - x),
              HEIGHT));
    }
    return bars;
  }

  /** Numbers that would overlap move aside. */
  private static List<Mark> marks(Debrief debrief) {
    List<ServiceMark> shown =
        debrief.chartMarks().stream()
            .sorted(Comparator.comparing(mark -> mark.kind() == ServiceMark.Kind.LOOK))
            .limit(MAX_MARKS)
            .sorted(Comparator.comparingLong(ServiceMark::atMicros))
            .toList();
    List<Mark> marks = new ArrayList<>();
    double free = LEFT;
    for (ServiceMark mark : shown) {
      int number = marks.size() + 1;
      double x = x(debrief.elapsedMicros(mark.atMicros()), debrief);
      double numberX = Math.clamp(x, free, LEFT + WIDTH - (shown.size() - number) * NUMBER_WIDTH);
      marks.add(new Mark(number, x, numberX, mark.label()));
      free = numberX + NUMBER_WIDTH;
    }
    return marks;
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
