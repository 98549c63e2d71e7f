package io.lifeboat.console.application.training.incident;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the section {@code incident} of a drill's file. */
public final class IncidentParser {
  private static final Logger log = LoggerFactory.getLogger(IncidentParser.class);

  static final String SECTION = "incident";
  private static final List<String> FIELDS =
      List.of(
          "system",
          "date",
          "source",
          "saw",
          "cause",
          "did",
          "differs",
          "times",
          "cure",
          "durationMs",
          "checks",
          "captions");
  private static final int MAX_CHARS = DrillParser.MAX_TEXT_CHARS;
  private static final int MAX_CAPTIONS = 20;
  private static final long MOST_SECONDS = Duration.ofDays(365).toSeconds();

  private IncidentParser() {}

  /** The incident of a drill that was played; empty if it has none that can be read. */
  public static Optional<Incident> of(Drill drill) {
    try {
      return parse(drill.id(), drill);
    } catch (BadScenarioException e) {
      log.warn("The drill's incident cannot be read: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Empty for an ordinary drill. */
  public static Optional<Incident> parse(String file, Drill drill) throws BadScenarioException {
    Fields document = Fields.open(file, Located.parse(file, drill.text()), FileError.A_DRILL.of());
    if (!document.has(SECTION)) {
      return Optional.empty();
    }
    Fields incident = document.object(SECTION, FileError.AN_INCIDENT.of(), FIELDS);
    Fields source = incident.object("source", FileError.A_SOURCE.of(), List.of("title", "url"));
    IncidentTimeline timeline = new IncidentTimeline(file, drill, document, incident);
    Scenario scenario = timeline.scenario();
    return Optional.of(
        new Incident(
            drill,
            scenario,
            IncidentDemo.of(drill, scenario, captions(file, incident, timeline.startMs())),
            BilingualText.read(file, incident, "system", MAX_CHARS),
            date(incident),
            new Incident.Source(
                source.text("title", FileError.A_NAME.of(), MAX_CHARS),
                source.text("url", FileError.A_SOURCE.of(), MAX_CHARS)),
            BilingualText.read(file, incident, "saw", MAX_CHARS),
            BilingualText.read(file, incident, "cause", MAX_CHARS),
            BilingualText.read(file, incident, "did", MAX_CHARS),
            BilingualText.read(file, incident, "differs", MAX_CHARS),
            time(incident, "diagnosedSeconds"),
            time(incident, "restoredSeconds")));
  }

  /** Reads a file that is either a scenario or an incident. */
  public static Scenario loadScenario(Path path) throws IOException, BadScenarioException {
    String file = path.toString();
    String text;
    try (InputStream in = Files.newInputStream(path)) {
      text = JsonText.read(file, in, ScenarioParser.MAX_KIB);
    }
    Located document = Located.parse(file, text);
    return document instanceof Located.Obj object && object.fields().containsKey(SECTION)
        ? parse(file, DrillParser.parse(file, text)).orElseThrow().scenario()
        : ScenarioParser.parse(file, document);
  }

  private static LocalDate date(Fields incident) throws BadScenarioException {
    try {
      return LocalDate.parse(incident.text("date", FileError.A_DATE.of(), MAX_CHARS).strip());
    } catch (DateTimeParseException e) {
      BadScenarioException bad =
          incident.problem(
              incident.place("date"), FileError.FIELD_IS.of("date", FileError.A_DATE.of()));
      bad.initCause(e);
      throw bad;
    }
  }

  private static @Nullable Duration time(Fields incident, String name) throws BadScenarioException {
    if (!incident.has("times")) {
      return null;
    }
    Fields times =
        incident.object(
            "times", FileError.ORIGINAL_TIMES.of(), List.of("diagnosedSeconds", "restoredSeconds"));
    return times.has(name) ? Duration.ofSeconds(times.wholeNumber(name, 1, MOST_SECONDS)) : null;
  }

  /** The first caption also covers the preparation. */
  private static List<IncidentDemo.Caption> captions(String file, Fields incident, long startMs)
      throws BadScenarioException {
    List<IncidentDemo.Caption> captions = new ArrayList<>();
    Phrase expected = FileError.LIST_FROM_TO.of(1, MAX_CAPTIONS, FileError.PARTS.of());
    long earliest = 0;
    for (Located each : incident.list("captions", expected, 1, MAX_CAPTIONS)) {
      Fields caption =
          new Fields(
              file,
              each,
              FileError.A_PART.of(),
              BilingualText.fields("atMs", "show", "inRealTime"));
      long atMs = caption.wholeNumber("atMs", earliest, DrillParser.MAX_TIME_MS);
      earliest = atMs + 1;
      captions.add(
          new IncidentDemo.Caption(
              captions.isEmpty() ? 0 : startMs + atMs,
              BilingualText.read(caption, MAX_CHARS),
              StagePicture.read(caption),
              caption.yesOrNo("inRealTime", false)));
    }
    return captions;
  }
}
