package io.lifeboat.console.application.results;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.CaseResults;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one person's history says beyond the single drill.
 *
 * @param history oldest first
 * @param drills the drills and incidents that are known by now
 */
public record Achievements(List<DrillHistory.Attempt> history, List<Drill> drills) {
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.?!])\\s+|(?<=[。？！])");

  /** The rule of a passed drill, with the attempt that passed it last. */
  public record Learnt(Drill drill, DrillHistory.Attempt attempt) {
    /** The first sentence of the rule. */
    public String sentence(Language language) {
      return SENTENCE_END.split(drill.rule().words().in(language).strip(), 2)[0];
    }
  }

  public Achievements {
    history = List.copyOf(history);
    drills = List.copyOf(drills);
  }

  public static Achievements of(DrillController controller) {
    return new Achievements(
        controller.results().done(),
        Stream.concat(
                controller.entries().stream().map(DrillController.ListEntry::drill),
                BuiltInIncidents.all().stream().map(Incident::drill))
            .toList());
  }

  /** The latest first. A user's copy of a drill with the same id adds no second lesson. */
  public List<Learnt> learnt() {
    Set<String> seen = new HashSet<>();
    return drills.stream()
        .filter(drill -> seen.add(drill.id()))
        .flatMap(drill ->
            CaseResults.of(drill, history).lastPass().map(pass -> new Learnt(drill, pass)).stream())
        .sorted(Comparator.comparingInt(each -> -history.lastIndexOf(each.attempt())))
        .toList();
  }

  /** The attempts on call, oldest first. */
  public List<DrillHistory.Attempt> onCall() {
    return history.stream().filter(Achievements::wasOnCall).toList();
  }

  /** The results of each case that was drawn on call, including its attempts as a drill. */
  public List<CaseResults> casesOnCall() {
    return history.stream()
        .collect(Collectors.groupingBy(each -> Cases.idOf(each.drill())))
        .values()
        .stream()
        .filter(attempts -> attempts.stream().anyMatch(Achievements::wasOnCall))
        .map(CaseResults::new)
        .toList();
  }

  /** The title of the attempt's drill, or else its id. */
  public Text titleOf(DrillHistory.Attempt attempt) {
    Optional<BilingualText> title = drillOf(attempt).map(Drill::title);
    String id = Cases.idOf(attempt.drill());
    if (wasOnCall(attempt) && id.startsWith(Drill.MIXED)) {
      return Text.of(
          OnCallMsg.MIXED_ATTEMPT, PlainLine.abbreviate(id.substring(Drill.MIXED.length())));
    }
    if (wasOnCall(attempt)) {
      return title.map(it -> Text.of(OnCallMsg.REVEALED, it)).orElse(Text.of(OnCallMsg.TITLE));
    }
    return Text.of(
        DeploymentMsg.PLAIN,
        title.isPresent() ? title.get() : PlainLine.abbreviate(attempt.drill()));
  }

  /** The known drill that this recorded one is a version of, or else the recorded one. */
  public Drill presentVersionOf(Drill recorded) {
    // A user's copy may have the id of a built-in drill, so the same text counts first.
    List<Drill> versions =
        drills.stream().filter(drill -> drill.id().equals(recorded.id())).toList();
    return versions.isEmpty()
            || versions.stream().anyMatch(each -> each.text().equals(recorded.text()))
        ? recorded
        : versions.getFirst();
  }

  private Optional<Drill> drillOf(DrillHistory.Attempt attempt) {
    return drills.stream().filter(drill -> drill.wasPlayedAs(attempt.drill())).findFirst();
  }

  private static boolean wasOnCall(DrillHistory.Attempt attempt) {
    return !Cases.idOf(attempt.drill()).equals(attempt.drill());
  }
}
