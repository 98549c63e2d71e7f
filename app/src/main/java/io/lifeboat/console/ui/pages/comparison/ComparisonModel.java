package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparedCluster;
import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.scenario.comparison.ComparisonController.Progress;
import io.lifeboat.console.application.scenario.comparison.ComparisonRequest;
import io.lifeboat.console.application.scenario.comparison.Note;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The form's selection and the status of the comparison. */
final class ComparisonModel {
  private static final Pattern SEED = Pattern.compile("-?\\d{1,18}");

  private final ComparisonController comparisons;
  private final Set<ComparedCluster> chosen =
      EnumSet.range(ComparedCluster.NONE, ComparedCluster.HIGH);
  private String scenario;
  private String seed = String.valueOf(ComparisonRequest.randomSeed());

  ComparisonModel(ComparisonController comparisons, String scenario) {
    this.comparisons = comparisons;
    this.scenario = scenario;
  }

  void choose(String name) {
    scenario = name;
  }

  void choose(ComparedCluster cluster, boolean wanted) {
    if (wanted) {
      chosen.add(cluster);
    } else {
      chosen.remove(cluster);
    }
  }

  boolean isChosen(ComparedCluster cluster) {
    return chosen.contains(cluster);
  }

  void setSeedText(String typed) {
    seed = typed.strip();
  }

  String seed() {
    return seed;
  }

  /** The comparison to run; empty while the form is incomplete. */
  Optional<ComparisonRequest> order() {
    return chosen.isEmpty() || !SEED.matcher(seed).matches()
        ? Optional.empty()
        : Optional.of(new ComparisonRequest(scenario, List.copyOf(chosen), Long.parseLong(seed)));
  }

  /** Why it cannot be run now; null when it can. */
  @Nullable Text refusalReason() {
    if (comparisons.isBusy()) {
      return Text.of(ComparisonMsg.CANNOT_BUSY);
    }
    if (chosen.isEmpty()) {
      return Text.of(ComparisonMsg.CANNOT_NO_CLUSTER);
    }
    return SEED.matcher(seed).matches() ? null : Text.of(ComparisonMsg.CANNOT_SEED);
  }

  /** A preview of the run. */
  Text preview() {
    return Text.of(ComparisonMsg.RUN_MEANS, scenario, chosen.size());
  }

  /** The scenario's description, once loaded. */
  Optional<Text> scenarioDescription(String language) {
    return comparisons
        .summaries()
        .find(scenario)
        .map(it ->
            Text.of(ComparisonMsg.OFFER, it.description(language), it.durationMs() / 1_000.0));
  }

  boolean canCancel() {
    Progress now = comparisons.progress();
    return now != null && !now.ending();
  }

  boolean canSave() {
    return comparisons.view() != null && !comparisons.isBusy();
  }

  /** The progress or result of the last request; null before the first. */
  @Nullable Text status() {
    Progress now = comparisons.progress();
    if (now != null) {
      String cluster = now.cluster().id();
      return now.ending()
          ? Text.of(ComparisonMsg.ENDING, cluster)
          : Text.of(ComparisonMsg.PROGRESS, now.number(), now.order().clusters().size(), cluster);
    }
    if (comparisons.isBusy()) {
      return Text.of(ComparisonMsg.WORKING);
    }
    Note note = comparisons.note();
    return note == null ? null : note.words();
  }

  /** Whether the status is an error. */
  boolean isError() {
    Note note = comparisons.note();
    return !comparisons.isBusy() && note != null && note.error();
  }

  /**
   * The fraction of runs that have finished, from 0 to 1; negative while there is no comparison.
   */
  double progressFraction() {
    Progress now = comparisons.progress();
    return now == null ? -1 : (now.number() - 1.0) / now.order().clusters().size();
  }

  /** A descriptive file name. */
  String fileName() {
    var shown = comparisons.view();
    return shown == null
        ? "comparison.json"
        : "compare-" + shown.scenario() + "-" + shown.seed() + ".json";
  }
}
