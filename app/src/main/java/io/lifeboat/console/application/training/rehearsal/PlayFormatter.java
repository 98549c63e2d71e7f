package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Describes a play for the drill's author. */
public final class PlayFormatter {
  private PlayFormatter() {}

  /** Indented lines for a terminal. */
  public static List<String> lines(Play play, Messages messages) {
    List<String> lines = new ArrayList<>();
    List<Text> result =
        switch (play) {
          case Play.Unscored unscored -> unscored.reasons();
          case Play.Scored scored -> {
            for (Section section : sections(scored)) {
              if (!section.lines.isEmpty()) {
                lines.add("  " + messages.get(section.heading));
                section.lines.forEach(line -> lines.add("    " + messages.format(line)));
              }
            }
            if (scored.wasDelayed()) {
              lines.add("  " + messages.get(RehearsalMsg.DELAYED, scored.lagMs() / 1_000));
            }
            yield result(scored);
          }
        };
    result.forEach(line -> lines.add("  " + messages.format(line)));
    return lines;
  }

  private record Section(RehearsalMsg heading, List<Text> lines) {}

  private static List<Section> sections(Play.Scored play) {
    DrillProgress progress = play.progress();
    return List.of(
        new Section(
            RehearsalMsg.MALFUNCTIONS,
            progress.malfunctions().stream()
                .map(each ->
                    at(
                        progress,
                        each.atMicros(),
                        MalfunctionKind.describe(each.kind().word(), each.nodes())))
                .toList()),
        new Section(RehearsalMsg.ALARMS, alarms(play.reducer(), progress)),
        new Section(RehearsalMsg.STEPS, play.steps().stream().map(StepResult::describe).toList()),
        new Section(RehearsalMsg.CLIENTS, clients(Debrief.of(play.reducer(), progress))),
        new Section(
            RehearsalMsg.CHECKLIST,
            play.score().checklist().items().stream().map(Checklist.Item::describe).toList()),
        new Section(RehearsalMsg.POINTS_LOST, pointsLost(play)));
  }

  private static List<Text> clients(Debrief debrief) {
    return Stream.concat(debrief.figures().values().stream(), debrief.account().stream()).toList();
  }

  /** Each alarm when it first came, and the tasks whose alarm never did. */
  static List<Text> alarms(DrillReducer reducer, DrillProgress progress) {
    Set<AlarmKey> seen = new HashSet<>();
    List<Text> lines = new ArrayList<>();
    for (AlarmTransition each : reducer.traineeState().alarms().history()) {
      if (each.reason() == AlarmTransition.Reason.RAISED
          && each.atMicros() >= progress.time().begunMicros()
          && seen.add(each.alarm())) {
        lines.add(
            at(
                progress,
                each.atMicros(),
                Text.of(RehearsalMsg.ALARM, each.title(), each.alarm().kind().id())));
      }
    }
    if (lines.isEmpty()) {
      lines.add(Text.of(RehearsalMsg.NO_ALARM));
    }
    progress.tasks().stream()
        .filter(task ->
            task.stage() == TaskState.Stage.WAITING
                && task.task().cue().when() instanceof Cue.Raised)
        .forEach(task -> lines.add(Text.of(RehearsalMsg.NOT_CUED, task.task().id())));
    return lines;
  }

  private static List<Text> pointsLost(Play.Scored play) {
    List<String> undecided =
        play.progress().tasks().stream()
            .filter(task -> play.progress().end() == null && !task.stage().isOver())
            .map(task -> task.task().id())
            .toList();
    return play.score().lines().stream()
        .filter(line -> line.points() < line.of() && !undecided.contains(line.subject()))
        .map(line ->
            Text.of(
                RehearsalMsg.LOST,
                DrillFormatter.lineTitle(line),
                line.of() - line.points(),
                line.why()))
        .toList();
  }

  private static List<Text> result(Play.Scored play) {
    DrillScore score = play.score();
    long seconds = PlayTime.nowMs(play.progress()) / 1_000;
    Text reason = play.cutShort();
    if (score.missing() > 0) {
      return List.of(Text.of(RehearsalMsg.EVENTS_MISSING));
    }
    return List.of(
        score.end() == null
            ? Text.of(
                RehearsalMsg.CUT_SHORT, seconds, play.progress().drill().limits().timeMs() / 1_000)
            : Text.of(
                RehearsalMsg.ENDED,
                DrillFormatter.endReason(score.end()),
                seconds,
                score.points(),
                score.of()),
        reason == null ? DrillFormatter.verdict(score) : Text.of(DrillMsg.FAILED, reason));
  }

  private static Text at(DrillProgress progress, long micros, Text what) {
    return Text.of(RehearsalMsg.AT, (micros - progress.time().begunMicros()) / 1e6, what);
  }
}
