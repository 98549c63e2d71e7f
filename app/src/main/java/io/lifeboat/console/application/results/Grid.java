package io.lifeboat.console.application.results;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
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

  /** The best scores, if they say more than the attempts do, first attempts, and all attempts. */
  static List<Grid> of(List<Attempt> attempts, Messages messages) {
    if (attempts.isEmpty()) {
      return List.of();
    }
    Readiness readiness = new Readiness(attempts);
    List<Grid> grids = new ArrayList<>();
    if (readiness.people().stream().anyMatch(own -> own.size() > 1)) {
      grids.add(bestScores(readiness.people(), messages));
    }
    if (!readiness.people().isEmpty()) {
      grids.add(firstAttempts(readiness, messages));
    }
    grids.add(allAttempts(attempts, messages));
    return List.copyOf(grids);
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
    boolean hasPartial = attempts.stream().anyMatch(each -> !countsInFull(each));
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
        .forEach(
            each -> drills.putIfAbsent(each.column(each.score().drill()), each.heading(messages)));
    List<String> header = new ArrayList<>(List.of(messages.get(ResultMsg.COLUMN_NAME)));
    List<String> legend = new ArrayList<>();
    addHeadings(drills, header, legend);
    List<List<String>> rows = new ArrayList<>(List.of(header));
    for (List<Attempt> own : people) {
      List<String> row = new ArrayList<>(List.of(own.getFirst().who(messages)));
      drills.keySet().forEach(drill -> row.add(best(own, drill, messages)));
      rows.add(row);
    }
    return new Grid(ResultMsg.BEST, rows, column -> column > 0, legend);
  }

  private static Grid firstAttempts(Readiness readiness, Messages messages) {
    Map<String, String> titles = new LinkedHashMap<>();
    List<Attempt> byDate =
        readiness.people().stream()
            .flatMap(List::stream)
            .sorted(Comparator.comparing(each -> each.result().date()))
            .toList();
    for (Attempt each : byDate) {
      // The drill's own title is preferred to the one that it has on call.
      String column = each.column(each.caseId());
      if (each.caseId().equals(each.score().drill()) || !titles.containsKey(column)) {
        titles.put(column, each.heading(messages));
      }
    }
    List<String> header =
        new ArrayList<>(
            List.of(messages.get(ResultMsg.COLUMN_NAME), messages.get(ResultMsg.COLUMN_CASES)));
    List<String> legend = new ArrayList<>();
    addHeadings(titles, header, legend);
    legend.add(messages.get(ResultMsg.FIRST_MEANS));
    List<List<String>> rows = new ArrayList<>(List.of(header));
    for (List<Attempt> own : readiness.people()) {
      Cases cases = readiness.casesOf(own.getFirst()).orElseThrow();
      List<String> row = new ArrayList<>(List.of(own.getFirst().who(messages)));
      row.add(messages.get(ResultMsg.FIRST_COUNT, cases.passed(), cases.tried()));
      titles.keySet().forEach(column -> row.add(firstAttempt(own, column, cases, messages)));
      rows.add(row);
    }
    return new Grid(ResultMsg.FIRST, rows, column -> column == 1, legend);
  }

  /** Adds a heading for each drill: its title, or a number that the legend explains. */
  private static void addHeadings(
      Map<String, String> titles, List<String> header, List<String> legend) {
    if (titles.size() > MAX_TITLED_COLUMNS) {
      Map<String, String> headings = CourseNumbers.headings(titles.keySet());
      header.addAll(headings.values());
      headings.forEach((drill, heading) -> legend.add(heading + ". " + titles.get(drill)));
    } else {
      header.addAll(titles.values());
    }
  }

  private static String best(List<Attempt> own, String drill, Messages messages) {
    return own.stream()
        .filter(each -> each.column(each.score().drill()).equals(drill))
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

  /** A column of mixed cases may hold several, and then counts them. */
  private static String firstAttempt(
      List<Attempt> own, String column, Cases cases, Messages messages) {
    List<FirstAttempt> verdicts =
        own.stream()
            .filter(each -> each.column(each.caseId()).equals(column))
            .map(Attempt::caseId)
            .distinct()
            .map(id -> Objects.requireNonNull(cases.verdicts().get(id)))
            .toList();
    return switch (verdicts.size()) {
      case 0 -> NONE;
      case 1 -> messages.get(verdicts.getFirst().label());
      default ->
          messages.get(
              ResultMsg.FIRST_COUNT,
              Collections.frequency(verdicts, FirstAttempt.PASSED),
              verdicts.size());
    };
  }
}
