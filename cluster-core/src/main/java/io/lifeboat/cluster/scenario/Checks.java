package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.text.FileError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The checks that a scenario file can use. A new check needs a line here and a record that
 * implements {@link Check}.
 */
final class Checks {
  private static final long MAX_MS = ScenarioParser.MAX_DURATION_MS;
  private static final int MAX_CHANGES = 100_000;
  private static final int MAX_ALARMS = 10;
  private static final int MAX_ALARM_CHARS = 100;
  private static final String NAME = "name";
  private static final String BROKEN = "broken";

  static final Property<Shape.Whole> RECOVERY_LIMIT =
      Property.whole("ms", 1, MAX_MS, Check.Recovers.DEFAULT_MS);
  private static final Property<Shape.Whole> UNAVAILABLE = Property.whole("ms", 0, MAX_MS);
  private static final Property<Shape.Whole> LATENCY = Property.whole("ms", 1, MAX_MS);
  private static final Property<Shape.Whole> SHARE = Property.whole("atLeastPercent", 0, 100);
  private static final Property<Shape.Decimal> PERCENT =
      Property.of("percent", new Shape.Decimal(0, 100, null));
  private static final Property<Shape.Decimal> PERCENTILE =
      Property.of("percentile", new Shape.Decimal(1, 100, 99.0)).optional();
  private static final Property<Shape.Whole> AT_LEAST =
      Property.whole("atLeast", 0, MAX_CHANGES, 0);
  private static final Property<Shape.Whole> AT_MOST =
      Property.whole("atMost", 0, MAX_CHANGES).optional();
  private static final Property<Shape.Whole> STALE_WRITES =
      Property.whole("count", 0, MAX_CHANGES, 0);
  private static final Property<Shape.Whole> QUIET = Property.whole("quietLastMs", 0, MAX_MS, 0);
  private static final Property<Shape.ListOf> ALARMS =
      Property.list(
          "alarms",
          new Shape.Text(FileError.A_NAME.of(), MAX_ALARM_CHARS),
          1,
          MAX_ALARMS,
          FileError.ALARM_NAMES);
  private static final Property<Shape.Flag> CLEARED = Property.flag("cleared", false);
  private static final Property<Shape.Words<String>> EXPECT =
      Property.word("expect", List.of("holds", BROKEN)).optional();

  private static final Map<String, Kind> KINDS = kinds();
  static final Shape.Tagged SHAPE = shape();

  private Checks() {}

  private static Map<String, Kind> kinds() {
    Map<String, Kind> kinds = new LinkedHashMap<>();
    for (SafetyProperty property : SafetyProperty.values()) {
      kinds.put(property.checkName(), new Kind(List.of(), fields -> new Check.Safety(property)));
    }
    kinds.put(
        LinearizabilityResult.CHECK_NAME, new Kind(List.of(), fields -> new Check.Linearizable()));
    kinds.put(
        Check.AcknowledgedWritesReadable.NAME,
        new Kind(List.of(), fields -> new Check.AcknowledgedWritesReadable()));
    kinds.put(DigestAgreement.NAME, new Kind(List.of(), fields -> new Check.DigestsAgree()));
    kinds.put(
        Check.UnavailableAtMost.NAME,
        new Kind(
            List.of(UNAVAILABLE),
            fields -> new Check.UnavailableAtMost(fields.wholeNumber(UNAVAILABLE))));
    kinds.put(
        Check.LeaderlessReads.NAME,
        new Kind(
            List.of(SHARE), fields -> new Check.LeaderlessReads((int) fields.wholeNumber(SHARE))));
    kinds.put(
        Check.LeaderlessWrites.NAME,
        new Kind(
            List.of(SHARE), fields -> new Check.LeaderlessWrites((int) fields.wholeNumber(SHARE))));
    kinds.put(
        Check.Recovers.NAME,
        new Kind(
            List.of(RECOVERY_LIMIT),
            fields -> new Check.Recovers(fields.wholeNumber(RECOVERY_LIMIT))));
    kinds.put(Check.Repaired.NAME, new Kind(List.of(), fields -> new Check.Repaired()));
    kinds.put(
        Check.LeaderChanges.NAME,
        new Kind(List.of(AT_LEAST, AT_MOST, QUIET), Checks::readLeaderChanges));
    kinds.put(
        Check.AlarmRaised.NAME,
        new Kind(
            List.of(ALARMS, CLEARED),
            fields -> new Check.AlarmRaised(readAlarms(fields), fields.yesOrNo(CLEARED))));
    kinds.put(
        AlarmNotRaised.NAME,
        new Kind(List.of(ALARMS), fields -> new AlarmNotRaised(readAlarms(fields))));
    kinds.put(
        ServedAtLeast.NAME,
        new Kind(
            RequestSelection.fieldsAfter(PERCENT),
            fields -> new ServedAtLeast(fields.number(PERCENT), RequestSelection.read(fields))));
    kinds.put(
        LatencyAtMost.NAME,
        new Kind(RequestSelection.fieldsAfter(LATENCY, PERCENTILE), Checks::readLatency));
    for (WorkCheck.Figure figure : WorkCheck.Figure.values()) {
      Property<Shape.Whole> limit =
          figure == WorkCheck.Figure.STALE_WRITES ? STALE_WRITES : UNAVAILABLE;
      kinds.put(
          figure.checkName(),
          new Kind(List.of(limit), fields -> new WorkCheck(figure, fields.wholeNumber(limit))));
    }
    return kinds;
  }

  private static Shape.Tagged shape() {
    Map<String, Shape.Obj> shapes = new LinkedHashMap<>();
    KINDS.forEach((name, kind) ->
        shapes.put(
            name,
            Shape.Obj.of(FileError.THE_CHECK.of(name), Property.word(NAME, List.of(name)))
                .with(kind.fields)
                .with(List.of(EXPECT))));
    return new Shape.Tagged("check", FileError.A_CHECK.of(), NAME, shapes);
  }

  private static Check readLatency(ObjectReader fields) {
    return new LatencyAtMost(
        fields.wholeNumber(LATENCY), fields.number(PERCENTILE), RequestSelection.read(fields));
  }

  private static Check readLeaderChanges(ObjectReader fields) {
    long least = fields.wholeNumber(AT_LEAST);
    return new Check.LeaderChanges(
        least,
        fields.has(AT_MOST) ? fields.wholeNumber(AT_MOST, least, MAX_CHANGES) : Long.MAX_VALUE,
        fields.wholeNumber(QUIET));
  }

  /** The console knows the names, and checks them before a run. */
  private static List<String> readAlarms(ObjectReader fields) {
    List<String> names = new ArrayList<>();
    for (Located each : fields.list(ALARMS)) {
      if (each instanceof Located.Text name) {
        names.add(name.text().strip().toLowerCase(Locale.ROOT).replaceAll("[ _]", "-"));
      } else {
        fields.report(
            each.place(), FileError.FIELD_IS.of(ALARMS.name(), ALARMS.shape().expected()));
      }
    }
    return names;
  }

  /** The names of all checks, in the order of suggestions. */
  static List<String> names() {
    return List.copyOf(KINDS.keySet());
  }

  /** Empty if its name is not known. */
  static Optional<Check> read(Located value, Mistakes mistakes) {
    return ObjectReader.of(value, SHAPE, mistakes).map(Checks::read);
  }

  private static Check read(ObjectReader fields) {
    Check check = ScenarioParser.lookUp(KINDS, fields.tag()).reader.apply(fields);
    boolean shallBreak = fields.has(EXPECT) && fields.word(EXPECT).equals(BROKEN);
    return fields.locate(shallBreak ? new Check.ExpectedBroken(check) : check, fields.place());
  }

  private record Kind(List<Property<?>> fields, Function<ObjectReader, Check> reader) {}
}
