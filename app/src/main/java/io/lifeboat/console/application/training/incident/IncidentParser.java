package io.lifeboat.console.application.training.incident;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioFormat;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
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

  static final String SECTION = DrillParser.INCIDENT.name();
  private static final int MAX_CHARS = DrillParser.MAX_TEXT_CHARS;
  private static final int MAX_CAPTIONS = 20;
  private static final long MOST_SECONDS = Duration.ofDays(365).toSeconds();

  private static final Property<Shape.Obj> SYSTEM = BilingualText.property("system", MAX_CHARS);
  private static final Property<Shape.Text> DATE =
      Property.text("date", FileError.A_DATE.of(), MAX_CHARS);
  private static final Property<Shape.Text> TITLE =
      Property.text("title", FileError.A_NAME.of(), MAX_CHARS);
  private static final Property<Shape.Text> URL =
      Property.text("url", FileError.A_SOURCE.of(), MAX_CHARS);
  private static final Property<Shape.Obj> SOURCE =
      Property.of("source", Shape.Obj.of(FileError.A_SOURCE.of(), TITLE, URL));
  private static final Property<Shape.Obj> SAW = BilingualText.property("saw", MAX_CHARS);
  private static final Property<Shape.Obj> CAUSE = BilingualText.property("cause", MAX_CHARS);
  private static final Property<Shape.Obj> DID = BilingualText.property("did", MAX_CHARS);
  private static final Property<Shape.Obj> DIFFERS = BilingualText.property("differs", MAX_CHARS);
  private static final Property<Shape.Whole> DIAGNOSED =
      Property.whole("diagnosedSeconds", 1, MOST_SECONDS).optional();
  private static final Property<Shape.Whole> RESTORED =
      Property.whole("restoredSeconds", 1, MOST_SECONDS).optional();
  private static final Property<Shape.Obj> TIMES =
      Property.of("times", Shape.Obj.of(FileError.ORIGINAL_TIMES.of(), DIAGNOSED, RESTORED))
          .optional();
  private static final Property<Shape.Whole> AT =
      Property.whole("atMs", 0, DrillParser.MAX_TIME_MS);
  private static final Property<Shape.Flag> REAL_TIME = Property.flag("inRealTime", false);
  private static final Shape.Obj CAPTION =
      BilingualText.shape(FileError.A_PART.of(), MAX_CHARS, AT, StagePicture.FIELD, REAL_TIME);
  private static final Property<Shape.ListOf> CAPTIONS =
      Property.list("captions", CAPTION, 1, MAX_CAPTIONS, FileError.PARTS);

  public static final Property<Shape.Obj> INCIDENT =
      Property.of(
              SECTION,
              Shape.Obj.of(
                  FileError.AN_INCIDENT.of(),
                  SYSTEM,
                  DATE,
                  SOURCE,
                  SAW,
                  CAUSE,
                  DID,
                  DIFFERS,
                  TIMES,
                  IncidentTimeline.CURE,
                  IncidentTimeline.DURATION,
                  ScenarioFormat.CHECKS,
                  CAPTIONS))
          .optional();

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
    if (!drill.isIncident()) {
      return Optional.empty();
    }
    Located document = Located.parse(file, drill.text());
    return Optional.of(
        ObjectReader.strictly(
            file, mistakes -> read(drill, ObjectReader.of(document, DrillParser.SHAPE, mistakes))));
  }

  /** Reads as much as possible. After a mistake, the result must not be used. */
  public static Incident read(Drill drill, ObjectReader file) {
    ObjectReader incident = file.object(INCIDENT);
    ObjectReader source = incident.object(SOURCE);
    IncidentTimeline timeline = new IncidentTimeline(drill, file, incident);
    Scenario scenario = timeline.scenario();
    ObjectReader times = incident.object(TIMES);
    return new Incident(
        drill,
        scenario,
        IncidentDemo.of(drill, scenario, captions(incident, timeline.startMs())),
        BilingualText.read(incident, SYSTEM),
        date(incident),
        new Incident.Source(source.text(TITLE), source.text(URL)),
        BilingualText.read(incident, SAW),
        BilingualText.read(incident, CAUSE),
        BilingualText.read(incident, DID),
        BilingualText.read(incident, DIFFERS),
        time(times, DIAGNOSED),
        time(times, RESTORED));
  }

  /** Reads a file that is either a scenario or an incident. */
  public static Scenario parseScenario(String file, String text) throws BadScenarioException {
    Located document = Located.parse(file, text);
    return document instanceof Located.Obj object && object.fields().containsKey(SECTION)
        ? parse(file, DrillParser.parse(file, text)).orElseThrow().scenario()
        : ScenarioParser.parse(file, document);
  }

  private static LocalDate date(ObjectReader incident) {
    try {
      return LocalDate.parse(incident.text(DATE).strip());
    } catch (DateTimeParseException e) {
      if (incident.has(DATE)) {
        incident.report(
            incident.place(DATE), FileError.FIELD_IS.of(DATE.name(), DATE.shape().expected()));
      }
      return LocalDate.EPOCH;
    }
  }

  private static @Nullable Duration time(ObjectReader times, Property<Shape.Whole> seconds) {
    return times.has(seconds) ? Duration.ofSeconds(times.wholeNumber(seconds)) : null;
  }

  /** The first caption also covers the preparation. */
  private static List<IncidentDemo.Caption> captions(ObjectReader incident, long startMs) {
    List<IncidentDemo.Caption> captions = new ArrayList<>();
    long earliest = 0;
    for (Located each : incident.list(CAPTIONS)) {
      ObjectReader caption = ObjectReader.of(each, CAPTION, incident.mistakes());
      long atMs = caption.wholeNumber(AT, earliest, DrillParser.MAX_TIME_MS);
      earliest = caption.isValid() ? atMs + 1 : earliest;
      captions.add(
          new IncidentDemo.Caption(
              captions.isEmpty() ? 0 : startMs + atMs,
              BilingualText.read(caption),
              StagePicture.read(caption),
              caption.yesOrNo(REAL_TIME)));
    }
    return captions;
  }
}
