package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmDisplay;
import io.lifeboat.console.application.state.alarm.AlarmKey;

/** The actions available to alarm views. None of them blocks. */
public interface AlarmOperator {
  /** Submits an alarm action. A later state shows the result. */
  void submit(AlarmAction action);

  /** Opens the relevant panel and selects the alarm's nodes. */
  void open(AlarmDisplay display, AlarmKey alarm);
}
