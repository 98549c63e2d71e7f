package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.ActOnAlarm;
import io.lifeboat.cluster.command.LogbookCommand.BeginDrill;
import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.LogbookCommand.Diagnose;
import io.lifeboat.cluster.command.LogbookCommand.EndDrill;
import io.lifeboat.cluster.command.LogbookCommand.GiveCue;
import io.lifeboat.cluster.command.LogbookCommand.Housekeeping;
import io.lifeboat.cluster.command.LogbookCommand.TakeHint;
import io.lifeboat.cluster.command.LogbookCommand.WriteNote;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmNames;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.LogbookMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes notes and the events of drills. */
public final class LogbookEvents {
  private static final KeysByName<LogbookCommand.DrillEnd> DRILL_ENDS =
      KeysByName.of(LogbookCommand.DrillEnd.class, LogbookMsg.class, "drill-*");

  private LogbookEvents() {}

  /** One sentence; null for entries that are reported elsewhere, such as responses to alarms. */
  static @Nullable EventText describe(LogbookCommand entry, @Nullable String name) {
    Text title =
        name != null && entry instanceof LogbookCommand.Attend c
            ? Text.of(LogbookMsg.ATTEND_RENAMED, name, c.name())
            : withName(name, summarize(entry));
    return switch (entry) {
      case ActOnAlarm _ ->
          name == null ? null : event(Severity.NORMAL, title, LogbookMsg.ALARM_WHY);
      case WriteNote c ->
          event(
              Severity.NOTICE, title, c.bookmark() ? LogbookMsg.BOOKMARK_WHY : LogbookMsg.NOTE_WHY);
      case BeginDrill _ -> event(Severity.NOTICE, title, LogbookMsg.DRILL_BEGUN_WHY);
      case BeginMalfunction _ -> event(Severity.NOTICE, title, LogbookMsg.MALFUNCTION_WHY);
      case GiveCue _ -> event(Severity.NOTICE, title, LogbookMsg.CUE_WHY);
      case TakeHint _ -> event(Severity.NORMAL, title, LogbookMsg.HINT_WHY);
      case Diagnose _ -> event(Severity.NORMAL, title, LogbookMsg.DIAGNOSIS_WHY);
      case EndDrill _ -> event(Severity.NOTICE, title, LogbookMsg.DRILL_ENDED_WHY);
      case LogbookCommand.FinalScore _, LogbookCommand.ReferencePlays _ -> null;
      case LogbookCommand.Hold _ -> event(Severity.NOTICE, title, LogbookMsg.HOLD_WHY);
      case LogbookCommand.Attend _ -> event(Severity.NORMAL, title, LogbookMsg.ATTEND_WHY);
      case Housekeeping _ -> event(Severity.NORMAL, title, LogbookMsg.CHECKPOINT_WHY);
    };
  }

  /** Puts the person's name, if there is one, before the description of what they did. */
  public static Text withName(@Nullable String name, Text action) {
    return name == null ? action : Text.of(LogbookMsg.BY_PERSON, name, action);
  }

  /** The entry in a few words. */
  public static Text summarize(LogbookCommand entry) {
    return switch (entry) {
      case WriteNote c -> Text.of(c.bookmark() ? LogbookMsg.BOOKMARK : LogbookMsg.NOTE, c.text());
      case ActOnAlarm c -> {
        String id = c.alarm();
        Object alarm =
            id == null
                ? Text.of(LogbookMsg.ALARMS_ALL)
                : AlarmNames.title(id).map(Object.class::cast).orElse(id);
        yield switch (c.act()) {
          case ACKNOWLEDGE -> Text.of(LogbookMsg.ALARM_ACKNOWLEDGED, alarm);
          case DISMISS -> Text.of(LogbookMsg.ALARM_DISMISSED, alarm);
          case SHELVE -> Text.of(LogbookMsg.ALARM_SHELVED, alarm, c.shelveMinutes());
          case UNSHELVE -> Text.of(LogbookMsg.ALARM_UNSHELVED, alarm);
        };
      }
      case BeginDrill c -> Text.of(LogbookMsg.DRILL_BEGUN, titleOf(c), String.valueOf(c.seed()));
      case BeginMalfunction c ->
          Text.of(LogbookMsg.MALFUNCTION, MalfunctionKind.describe(c.malfunction(), c.nodes()));
      // The id of a task, such as "diagnose-bug", can give its answer away.
      case GiveCue _ -> Text.of(LogbookMsg.CUE);
      case TakeHint c -> Text.of(LogbookMsg.HINT, c.hint());
      case Diagnose c ->
          Text.of(LogbookMsg.DIAGNOSIS, MalfunctionKind.describe(c.malfunction(), c.nodes()));
      case Housekeeping c ->
          Text.of(c.begins() ? LogbookMsg.CHECKPOINT_BEGINS : LogbookMsg.CHECKPOINT_ENDS);
      case LogbookCommand.Hold c ->
          Text.of(c.begins() ? LogbookMsg.HOLD_BEGINS : LogbookMsg.HOLD_ENDS);
      case LogbookCommand.Attend c ->
          Text.of(c.present() ? LogbookMsg.ATTEND_BEGINS : LogbookMsg.ATTEND_ENDS, c.name());
      case EndDrill c -> DRILL_ENDS.text(c.reason());
      case LogbookCommand.ReferencePlays _ -> Text.of(LogbookMsg.REFERENCE_PLAYS);
      case LogbookCommand.FinalScore c -> Text.of(LogbookMsg.FINAL_SCORE, c.points(), c.of());
    };
  }

  private static EventText event(Severity severity, Text title, LogbookMsg why) {
    return EventText.of(Category.NOTE, severity, title, Text.of(why), Set.of());
  }

  /** The title of a recorded drill, or its id if the definition cannot be read. */
  public static BilingualText titleOf(BeginDrill start) {
    String id = start.drill();
    try {
      Located drill = Located.parse(id, start.definition());
      Property<Shape.Obj> title = BilingualText.property("title", BilingualText.MAX_CHARS);
      return ObjectReader.strictly(
          id,
          mistakes ->
              BilingualText.read(
                  ObjectReader.open(drill, FileError.A_DRILL.of(), mistakes), title));
    } catch (BadScenarioException e) {
      // The definition may be withheld from a trainee, or come from another version.
      return new BilingualText(id, id);
    }
  }
}
