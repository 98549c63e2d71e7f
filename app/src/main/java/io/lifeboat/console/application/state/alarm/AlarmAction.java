package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.ActOnAlarm;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;

/**
 * An operator's response to alarms. The cluster knows nothing of alarms; only the logbook records
 * the response.
 */
public sealed interface AlarmAction {

  /** The response as an entry of the logbook, so that a recording contains it. */
  default LogbookCommand.ActOnAlarm toLogbookCommand() {
    return switch (this) {
      case Acknowledge(var alarm) -> new ActOnAlarm(alarm.id(), AlarmAct.ACKNOWLEDGE, 0);
      case Dismiss(var alarm) -> new ActOnAlarm(alarm.id(), AlarmAct.DISMISS, 0);
      case AcknowledgeAll() -> new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0);
      case Shelve(var alarm, var period) ->
          new ActOnAlarm(alarm.id(), AlarmAct.SHELVE, period.minutes());
      case Unshelve(var alarm) -> new ActOnAlarm(alarm.id(), AlarmAct.UNSHELVE, 0);
    };
  }

  /** Acknowledges an alarm. Has no effect on an alarm that needs no acknowledgement. */
  record Acknowledge(AlarmKey alarm) implements AlarmAction {}

  /** Acknowledges a cleared alarm on behalf of <em>Heal all</em>. */
  record Dismiss(AlarmKey alarm) implements AlarmAction {}

  /** Acknowledges all alarms that need it, except shelved ones. */
  record AcknowledgeAll() implements AlarmAction {}

  /** Shelves an alarm for a time, even if it is normal now. Repeating this restarts the time. */
  record Shelve(AlarmKey alarm, ShelvingPeriod time) implements AlarmAction {}

  /** Unshelves an alarm early. */
  record Unshelve(AlarmKey alarm) implements AlarmAction {}
}
