package io.lifeboat.console.application.scenario;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the alarms of a run with the reducer that the window uses. */
public final class ConsoleAlarmWatch implements AlarmWatch {
  private final Map<AlarmKind, Long> lastRaised = new EnumMap<>(AlarmKind.class);
  private ConsoleReducer reducer = ConsoleReducer.initial();

  @Override
  public synchronized void onFact(FactRecord record) {
    reducer = reducer.until(record.atMicros() - 1).next(record);
    for (AlarmLine line : reducer.state().alarms().active()) {
      lastRaised.merge(line.key().kind(), line.raisedMicros(), Math::max);
    }
  }

  @Override
  public synchronized AlarmWatch.Seen since(long atMicros) {
    return new AlarmWatch.Seen(
        lastRaised.entrySet().stream()
            .filter(each -> each.getValue() >= atMicros)
            .map(each -> each.getKey().id())
            .collect(Collectors.toSet()),
        reducer.state().alarms().active().stream()
            .filter(line -> line.clearedMicros() == null)
            .map(line -> line.key().kind().id())
            .collect(Collectors.toSet()));
  }
}
