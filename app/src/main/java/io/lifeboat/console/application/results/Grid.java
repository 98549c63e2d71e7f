package io.lifeboat.console.application.results;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table for readers, before it is laid out as text or HTML.
 *
 * @param rows the header comes first
 * @param hasFigures which columns are aligned right
 * @param legend the lines below the table
 */
record Grid(
    ResultMsg title, List<List<String>> rows, IntPredicate hasFigures, List<String> legend) {
  private static final String NONE = "–";

  /** With more drills, the columns are numbered so that the table fits a page. */
  private static final int MAX_TITLED_COLUMNS = 4;

  /** The best scores, if they say more than the attempts do, and all attempts. */
  static List<Grid> of(List<Attempt> attempts, Messages messages) {
    if (attempts.isEmpty()) {
      return List.of();
    }
    Map<String, List<Attempt>> people = new LinkedHashMap<>();
    for (Attempt attempt : attempts) {
      if (!attempt.names().isEmpty()) {
        people.computeIfAbsent(personKey(attempt), key -> new ArrayList<>()).add(attempt);
      }
    }
    Grid all = allAttempts(attempts, messages);
    return people.values().stream().anyMatch(own -> own.size() > 1)
        ? List.of(bestScores(people.values(), messages), all)
        : List.of(all);
  }

  /** The same people may type their names differently, or join a team in another order. */
  private static String personKey(Attempt attempt) {
    return attempt.score().attendance().trainees().stream()
        .map(name -> Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT))
        .map(name -> name.strip().replaceAll("\\s+", " "))
        .sorted()
        .collect(Collectors.joining("\n"));
  }

  private static Grid allAttempts(List<Attempt> attempts, Messages messages) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        Stream.of(
                ResultMsg.COLUMN_NAME,
                ResultMsg.COLUMN_DRILL,
                ResultMsg.COLUMN_DATE,
                ResultMsg.COLUMN_SEED,
                ResultMsg.COLUMN_POINTS,
                ResultMsg.COLUMN_PERCENT,
                ResultMsg.COLUMN_TIME,
                ResultMsg.COLUMN_HINTS,
                ResultMsg.COLUMN_END,
                ResultMsg.COLUMN_FILE)
            .map(messages::get)
            .toList());
    for (Attempt attempt : attempts) {
      DrillResult result = attempt.result();
      rows.add(
          List.of(
              attempt.who(messages),
              attempt.title(messages),
              result.date().isEmpty() ? NONE : result.date(),
              String.valueOf(attempt.score().seed()),
              attempt.score().points() + "/" + attempt.score().of(),
              percent(attempt).format(messages),
              ElapsedTimeFormatter.minutes(result.durationMicros()),
              String.valueOf(result.hints()),
              messages.format(attempt.ending()),
              attempt.file()));
    }
    boolean hasPartial = attempts.stream().anyMatch(each -> !percent(each).isCertainPass());
    return new Grid(
        ResultMsg.ATTEMPTS,
        rows,
        column -> column >= 3 && column <= 7,
        hasPartial ? List.of(messages.get(ResultMsg.PARTIAL)) : List.of());
  }

  private static Grid bestScores(Collection<List<Attempt>> people, Messages messages) {
    Map<String, String> drills = new LinkedHashMap<>();
    people.stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(each -> each.result().date()))
        .forEach(each -> drills.putIfAbsent(each.score().drill(), each.title(messages)));
    List<String> header = new ArrayList<>(List.of(messages.get(ResultMsg.COLUMN_NAME)));
    List<String> legend = new ArrayList<>();
    if (drills.size() > MAX_TITLED_COLUMNS) {
      Map<String, String> headings = CourseNumbers.headings(drills.keySet());
      header.addAll(headings.values());
      headings.forEach((drill, heading) -> legend.add(heading + ". " + drills.get(drill)));
    } else {
      header.addAll(drills.values());
    }
    List<List<String>> rows = new ArrayList<>(List.of(header));
    for (List<Attempt> own : people) {
      List<String> row = new ArrayList<>(List.of(own.getFirst().who(messages)));
      drills.keySet().forEach(drill -> row.add(best(own, drill, messages)));
      rows.add(row);
    }
    return new Grid(ResultMsg.BEST, rows, column -> column > 0, legend);
  }

  private static String best(List<Attempt> own, String drill, Messages messages) {
    return own.stream()
        .filter(each -> each.score().drill().equals(drill))
        .map(Grid::percent)
        .max(Percent.RANK)
        .map(best -> best.format(messages))
        .orElse(NONE);
  }

  /** As on the page Drills, a drill that was ended early is not a best score. */
  private static boolean countsInFull(Attempt attempt) {
    return attempt.result().isComplete()
        && attempt.score().end() != LogbookCommand.DrillEnd.GIVEN_UP;
  }

  private static Percent percent(Attempt attempt) {
    return new Percent(attempt.score().percent(), countsInFull(attempt), attempt.score().passed());
  }
}
