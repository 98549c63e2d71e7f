package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Cost;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.Lesson;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.Harm;
import io.lifeboat.console.application.training.drill.trainee.TraineeNames;
import io.lifeboat.console.application.training.incident.OriginalTimes;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Prints the debrief of a drill. */
record DebriefPrinter(PrintWriter console, Messages messages) {
  /** For the trainee: the verdict, the score with its reasons, and what to learn from it. */
  void printAll(Debrief debrief) {
    console.println(messages.format(DrillFormatter.outcome(debrief.score())));
    console.println();
    printScore(debrief);
    if (debrief.score().missing() > 0) {
      console.println(messages.get(DrillMsg.DEBRIEF_MISSING, debrief.score().missing()));
    }
    console.println();
    for (Lesson lesson : Lesson.of(debrief)) {
      console.println(messages.format(lesson.heading()));
      printIndented(messages.format(lesson.words().apply(messages.language())));
    }
    if (!debrief.solution().isEmpty()) {
      console.println();
      console.println(messages.get(DrillMsg.COMMANDS_ABOUT));
      debrief.solution().forEach(this::printIndented);
    }
  }

  void printScore(Debrief debrief) {
    Drill drill = debrief.drill();
    DrillScore score = debrief.score();
    console.println(
        messages.get(
            ResultMsg.SCORE_HEAD,
            PlainLine.of(drill.title().in(messages.language())),
            score.drill(),
            String.valueOf(score.seed())));
    TraineeNames.caption(score.attendance()).map(messages::format).ifPresent(console::println);
    console.println(messages.format(DrillFormatter.endReason(score.end())));
    console.println();
    printCost(debrief.cost());
    printChecklist(score.checklist());
    printClients(debrief);
    List<List<String>> rows = new ArrayList<>();
    for (DrillScore.Line line : score.lines()) {
      String of = line.of() == 0 ? "" : messages.get(CliMsg.SCORE_OF, line.of());
      rows.add(List.of(messages.format(DrillFormatter.lineTitle(line)), points(line), of));
    }
    rows.add(
        List.of(
            messages.get(CliMsg.SCORE_TOTAL),
            String.valueOf(score.points()),
            messages.get(CliMsg.SCORE_OF, score.of())));
    List<String> table = Columns.formatTable(rows);
    for (int i = 0; i < score.lines().size(); i++) {
      console.println(table.get(i) + "   " + messages.format(score.lines().get(i).why()));
    }
    console.println(table.getLast() + "   " + messages.format(DrillFormatter.percent(score)));
    console.println(messages.format(DrillFormatter.verdict(score)));
    Optional.ofNullable(debrief.reasons().decision())
        .map(messages::format)
        .ifPresent(console::println);
    console.println();
    if (!debrief.reasons().evidence().isEmpty()) {
      console.println(messages.get(EvidenceMsg.HEADING));
      debrief.reasons().evidence().forEach(line -> printIndented(messages.format(line)));
      debrief.reasons().transcript().forEach(line -> console.println("    " + PlainLine.of(line)));
      console.println();
    }
    OriginalTimes.withComparison(drill, score.times())
        .forEach(line -> console.println("  " + messages.format(line)));
  }

  private void printCost(Cost cost) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(Text.of(HarmMsg.HEADING), cost.harms().getFirst(), Harm.Amount::play));
    cost.harms().forEach(harm -> rows.add(row(harm.title(), harm, Harm.Amount::text)));
    List<String> table = Columns.formatTable(rows, column -> column > 0);
    console.println(table.getFirst());
    for (int i = 0; i < cost.harms().size(); i++) {
      String mark = cost.harms().get(i).isOwn() ? "   " + messages.get(HarmMsg.OWN_MARK) : "";
      console.println(table.get(i + 1) + mark);
    }
    Optional.ofNullable(cost.note()).map(messages::format).ifPresent(console::println);
    console.println();
  }

  private List<String> row(Text name, Harm harm, Function<Harm.Amount, Text> cell) {
    return Stream.concat(Stream.of(name), harm.amounts().stream().map(cell))
        .map(messages::format)
        .toList();
  }

  private void printChecklist(Checklist checklist) {
    console.println(messages.get(ChecklistMsg.HEADING));
    checklist.items().forEach(item -> printIndented(messages.format(item.describe())));
    console.println();
  }

  private void printClients(Debrief debrief) {
    if (debrief.account().isEmpty()) {
      return;
    }
    console.println(messages.get(DrillMsg.BAND_CLIENTS));
    debrief.account().forEach(line -> printIndented(messages.format(line)));
    for (ServiceMark mark : debrief.chartMarks()) {
      String time = ElapsedTimeFormatter.minutes(debrief.elapsedMicros(mark.atMicros()));
      printIndented(time + "  " + messages.format(mark.label()));
    }
    console.println();
    if (!debrief.cost().goodSteps().isEmpty()) {
      console.println(messages.format(debrief.cost().goodTitle()));
      debrief.cost().goodSteps().forEach(step -> printIndented(messages.format(step)));
      console.println();
    }
  }

  private void printIndented(String line) {
    console.println("  " + PlainLine.of(line));
  }

  private static String points(DrillScore.Line line) {
    return line.points() > 0 ? "+" + line.points() : String.valueOf(line.points());
  }
}
