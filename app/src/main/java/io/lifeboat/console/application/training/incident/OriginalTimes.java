package io.lifeboat.console.application.training.incident;

import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares a trainee's times with those of the original incident. */
public final class OriginalTimes {

  private OriginalTimes() {}

  /** The times of a score, followed by a line for each time that an incident's source gives. */
  public static List<Text> withComparison(Drill drill, DrillScore.Times times) {
    List<Text> lines = new ArrayList<>(DrillFormatter.times(drill, times));
    IncidentParser.of(drill)
        .ifPresent(incident -> {
          add(lines, IncidentMsg.ORIGINAL_DIAGNOSED, incident.diagnosed(), times.diagnoseMicros());
          add(lines, IncidentMsg.ORIGINAL_RESTORED, incident.restored(), times.restoreMicros());
        });
    return lines;
  }

  private static void add(
      List<Text> lines, IncidentMsg line, @Nullable Duration original, @Nullable Long ownMicros) {
    if (original != null) {
      Object own =
          ownMicros == null ? IncidentMsg.NOT_REACHED : Duration.ofMillis(ownMicros / 1_000);
      lines.add(Text.of(line, describe(original), own));
    }
  }

  private static Object describe(Duration time) {
    if (time.toDays() > 1) {
      return Text.of(IncidentMsg.DAYS, time.toDays(), time.toHoursPart());
    }
    if (time.toHours() > 0) {
      return Text.of(IncidentMsg.HOURS, time.toHours(), time.toMinutesPart());
    }
    return time.toMinutes() > 1 ? Text.of(IncidentMsg.MINUTES, time.toMinutes()) : time;
  }
}
