package io.lifeboat.console.application.results;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import io.lifeboat.console.application.training.drill.trainee.TraineeNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One run of a drill: a row of the table.
 *
 * @param file the path of its recording, relative to the folder that contains all inputs
 * @param causes the kinds of faults in a mixed case; empty for other drills
 * @param wasPaused whether the trainee stopped the clock
 * @param isDamaged whether the recording is damaged before the end of the drill
 */
public record Attempt(
    String file,
    DrillResult result,
    boolean wasPaused,
    boolean isDamaged,
    List<MalfunctionKind> causes) {
  DrillScore score() {
    return result.score();
  }

  String caseId() {
    return Cases.idOf(score().drill());
  }

  /** Equal for the same people, however they typed their names or joined their team. */
  Set<String> people() {
    return score().attendance().trainees().stream()
        .map(TraineeName::key)
        .filter(key -> !key.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The verdict if this is the first attempt. A gap may hide a hint, or the cure. */
  FirstAttempt asFirst() {
    boolean isCertain = !result.hasGaps() && !isDamaged;
    if (score().end() == DrillEnd.GIVEN_UP || (isCertain && !score().passed())) {
      return FirstAttempt.NOT_PASSED;
    }
    if (result.hints() > 0) {
      return FirstAttempt.HINT;
    }
    if (wasPaused) {
      return FirstAttempt.PAUSE;
    }
    return isCertain ? FirstAttempt.PASSED : FirstAttempt.NOT_KNOWN;
  }

  /** The names on one line; empty when none was given. */
  String names() {
    return TraineeNames.of(score().attendance());
  }

  /** The names for readers, with a mark for a team. */
  String who(Messages messages) {
    if (score().attendance().isTeam()) {
      return messages.get(ResultMsg.TEAM, names());
    }
    return names().isEmpty() ? messages.get(ResultMsg.NO_NAME) : names();
  }

  /**
   * Its column in a table. Every seed is another mixed case, so those share one by their causes.
   */
  String column(String id) {
    return causes.isEmpty() ? id : causes.toString();
  }

  String heading(Messages messages) {
    return causes.isEmpty()
        ? title(messages)
        : messages.get(
            ResultMsg.MIXED_CAUSES, causes.stream().map(kind -> Text.of(kind.label())).toList());
  }

  String title(Messages messages) {
    return PlainLine.abbreviate(result.title().in(messages.language()));
  }

  /** How it ended, in a word or two. */
  Text ending() {
    Text end =
        Text.of(
            switch (score().end()) {
              case null -> ResultMsg.END_UNFINISHED;
              case DONE, FINISHED -> ResultMsg.END_DONE;
              case POSTPONED -> ResultMsg.END_POSTPONED;
              case TIME_OVER -> ResultMsg.END_TIME_OVER;
              case DATA_AT_RISK -> ResultMsg.END_DATA_AT_RISK;
              case GIVEN_UP, NO_FAULT -> ResultMsg.END_GIVEN_UP;
            });
    if (score().end() != null) {
      end = Text.of(score().passed() ? ResultMsg.END_PASSED : ResultMsg.END_NOT_PASSED, end);
    }
    return result.hasGaps() ? Text.of(ResultMsg.END_GAPS, end) : end;
  }
}
