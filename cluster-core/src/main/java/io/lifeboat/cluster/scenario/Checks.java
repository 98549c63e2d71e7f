package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The checks that a scenario file can use. A new check needs a line here and a record that
 * implements {@link Check}.
 */
final class Checks {
  private static final String PERCENT = "atLeastPercent";
  private static final int MAX_CHANGES = 100_000;
  private static final int MAX_ALARMS = 10;
  private static final String EXPECT = "expect";
  private static final String BROKEN = "broken";
  private static final List<String> EXPECTED = List.of("holds", BROKEN);

  private static final Map<String, Kind> KINDS = kinds();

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
            List.of("ms"),
            fields ->
                new Check.UnavailableAtMost(
                    fields.wholeNumber("ms", 0, ScenarioParser.MAX_DURATION_MS))));
    kinds.put(
        Check.LeaderlessReads.NAME,
        new Kind(
            List.of(PERCENT),
            fields -> new Check.LeaderlessReads((int) fields.wholeNumber(PERCENT, 0, 100))));
    kinds.put(
        Check.LeaderlessWrites.NAME,
        new Kind(
            List.of(PERCENT),
            fields -> new Check.LeaderlessWrites((int) fields.wholeNumber(PERCENT, 0, 100))));
    kinds.put(
        Check.Recovers.NAME,
        new Kind(List.of("ms"), fields -> new Check.Recovers(recoveryLimit(fields))));
    kinds.put(Check.Repaired.NAME, new Kind(List.of(), fields -> new Check.Repaired()));
    kinds.put(
        Check.LeaderChanges.NAME,
        new Kind(List.of("atLeast", "atMost", "quietLastMs"), Checks::readLeaderChanges));
    kinds.put(
        Check.AlarmRaised.NAME,
        new Kind(
            List.of("alarms", "cleared"),
            fields -> new Check.AlarmRaised(readAlarms(fields), fields.yesOrNo("cleared", false))));
    kinds.put(
        AlarmNotRaised.NAME,
        new Kind(List.of("alarms"), fields -> new AlarmNotRaised(readAlarms(fields))));
    kinds.put(
        ServedAtLeast.NAME,
        new Kind(
            List.of("percent", "priority", "fromMs", "toMs"),
            fields ->
                new ServedAtLeast(
                    fields.number("percent", 0, 100), RequestSelection.read(fields))));
    kinds.put(
        LatencyAtMost.NAME,
        new Kind(List.of("ms", "percentile", "priority", "fromMs", "toMs"), Checks::readLatency));
    return kinds;
  }

  private static Check readLatency(Fields fields) throws BadScenarioException {
    return new LatencyAtMost(
        fields.wholeNumber("ms", 1, ScenarioParser.MAX_DURATION_MS),
        fields.has("percentile") ? fields.number("percentile", 1, 100) : 99,
        RequestSelection.read(fields));
  }

  private static Check readLeaderChanges(Fields fields) throws BadScenarioException {
    long least = fields.wholeNumber("atLeast", 0, MAX_CHANGES, 0);
    return new Check.LeaderChanges(
        least,
        fields.wholeNumber("atMost", least, MAX_CHANGES, Long.MAX_VALUE),
        fields.wholeNumber("quietLastMs", 0, ScenarioParser.MAX_DURATION_MS, 0));
  }

  /** The console knows the names, and checks them before a run. */
  private static List<String> readAlarms(Fields fields) throws BadScenarioException {
    Phrase expected = FileError.LIST_FROM_TO.of(1, MAX_ALARMS, FileError.ALARM_NAMES.of());
    List<String> names = new ArrayList<>();
    for (Located each : fields.list("alarms", expected, 1, MAX_ALARMS)) {
      if (!(each instanceof Located.Text name)) {
        throw fields.problem(each.place(), FileError.FIELD_IS.of("alarms", expected));
      }
      names.add(name.text().strip().toLowerCase(Locale.ROOT).replaceAll("[ _]", "-"));
    }
    return names;
  }

  static long recoveryLimit(Fields fields) throws BadScenarioException {
    return fields.wholeNumber("ms", 1, ScenarioParser.MAX_DURATION_MS, Check.Recovers.DEFAULT_MS);
  }

  /** The names of all checks, in the order of suggestions. */
  static List<String> names() {
    return List.copyOf(KINDS.keySet());
  }

  static Check read(String file, Located value) throws BadScenarioException {
    Fields open = Fields.open(file, value, FileError.A_CHECK.of());
    String name = open.word("name", KINDS.keySet());
    Kind kind = ScenarioParser.lookUp(KINDS, name);
    List<String> allowed = new ArrayList<>(List.of("name"));
    allowed.addAll(kind.fields);
    allowed.add(EXPECT);
    Fields fields = new Fields(file, value, FileError.THE_CHECK.of(name), allowed);
    Check check = kind.reader.read(fields);
    boolean shallBreak = fields.has(EXPECT) && fields.word(EXPECT, EXPECTED).equals(BROKEN);
    return shallBreak ? new Check.ExpectedBroken(check) : check;
  }

  private record Kind(List<String> fields, CheckReader reader) {}

  private interface CheckReader {
    Check read(Fields fields) throws BadScenarioException;
  }
}
