package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.console.application.state.DegradationState.HealthSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows what the text would decide, compared with another policy: in a sample, in the current
 * measurement, or in earlier ones. For the window's thread only.
 */
public final class DryRunController {
  private final PolicyEditor editor;
  private final Measurements measurements;
  private final Supplier<Optional<Draft>> active;
  private final LatestOnlyExecutor<PolicyEvaluator.EvaluationRequest, PolicyComparison> single;
  private final LatestOnlyExecutor<PolicyEvaluator.BatchRequest, List<RecordedTick>> many;
  private Choice choice = Choice.SAMPLE;
  private HealthSample sample = HealthSample.WITHOUT_QUORUM;
  private @Nullable String yardstick;
  private @Nullable PolicyComparison comparison;
  private PolicyEvaluator.@Nullable EvaluationRequest asked;
  private PolicyEvaluator.@Nullable BatchRequest askedMany;
  private List<RecordedTick> ticks = List.of();
  private int tick;
  private Runnable onChange = () -> {};

  /** The kinds of measurements. */
  public enum Choice {
    SAMPLE,
    NOW,
    RECORDED
  }

  DryRunController(
      PolicyEditor editor,
      PolicyEvaluator evaluator,
      PolicyThreads threads,
      Measurements measurements,
      Supplier<Optional<Draft>> active) {
    this.editor = editor;
    this.measurements = measurements;
    this.active = active;
    this.single =
        new LatestOnlyExecutor<>(
            evaluator::compare, threads.background(), threads.uiThread(), this::onCompared);
    this.many =
        new LatestOnlyExecutor<>(
            evaluator::compare, threads.background(), threads.uiThread(), this::onRecordedCompared);
  }

  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  // The selection

  public Choice choice() {
    return choice;
  }

  public HealthSample sample() {
    return sample;
  }

  public void choose(HealthSample next) {
    sample = next;
    choose(Choice.SAMPLE);
  }

  public void choose(Choice next) {
    choice = next;
    askedMany = null;
    refresh();
  }

  /** Whether there are measurements of this kind. */
  public boolean isPossible(Choice which) {
    return switch (which) {
      case SAMPLE -> true;
      case NOW -> measurements.current().isPresent();
      case RECORDED -> !measurements.recorded().isEmpty();
    };
  }

  /** The name of the built-in policy to compare with; null for the active one. */
  public @Nullable String baselineName() {
    return yardstick;
  }

  public void compareWith(@Nullable String shipped) {
    yardstick = shipped;
    askedMany = null;
    refresh();
  }

  /** The policy to compare with; empty while none is active. */
  public Optional<Draft> baseline() {
    return yardstick == null
        ? active.get()
        : Optional.of(Draft.builtIn(yardstick, PolicyLanguage.LUA));
  }

  // The results

  /** The result for the selected measurement; null while it is not known. */
  public @Nullable PolicyComparison comparison() {
    return comparison;
  }

  public List<RecordedTick> ticks() {
    return ticks;
  }

  /** How many recorded measurements are being evaluated; 0 when all are done. */
  public int pendingCount() {
    return askedMany != null && ticks.isEmpty() ? askedMany.healths().size() : 0;
  }

  /** The selected recorded measurement. */
  public int selectedTick() {
    return tick;
  }

  /** How many recorded measurements were left out to save time. */
  public int skippedCount() {
    return askedMany == null || ticks.isEmpty() ? 0 : askedMany.healths().size() - ticks.size();
  }

  public long differenceCount() {
    return ticks.stream().filter(each -> each.comparison().hasDifferences()).count();
  }

  /**
   * The next recorded measurement in which the policies differ; -1 when there is none in this
   * direction.
   */
  public int nextDifference(int step) {
    for (int i = tick + step; i >= 0 && i < ticks.size(); i += step) {
      if (ticks.get(i).comparison().hasDifferences()) {
        return i;
      }
    }
    return -1;
  }

  public void showTick(int index) {
    if (index >= 0 && index < ticks.size()) {
      tick = index;
      comparison = ticks.get(index).comparison();
      onChange.run();
    }
  }

  /** Evaluates again if anything has changed. Call it whenever something may have changed. */
  public void refresh() {
    if (editor.state() != PolicyEditor.CheckState.VALID) {
      clear();
      return;
    }
    Draft mine = editor.draft();
    Draft other = baseline().orElse(null);
    if (choice == Choice.RECORDED) {
      evaluateRecorded(mine, other);
      return;
    }
    Optional<Health> health =
        choice == Choice.NOW ? measurements.current() : Optional.of(sample.health());
    if (health.isEmpty()) {
      clear();
      return;
    }
    PolicyEvaluator.EvaluationRequest question =
        new PolicyEvaluator.EvaluationRequest(mine, other, health.get());
    if (!question.equals(asked)) {
      asked = question;
      askedMany = null;
      ticks = List.of();
      single.submit(question);
    }
  }

  private void evaluateRecorded(Draft mine, @Nullable Draft other) {
    List<HealthSnapshot> recorded = measurements.recorded();
    if (recorded.isEmpty() || other == null) {
      clear();
      return;
    }
    boolean stands =
        askedMany != null && askedMany.mine().equals(mine) && askedMany.other().equals(other);
    if (!stands) {
      int from = Math.max(0, recorded.size() - Measurements.MOST_RECORDED);
      askedMany =
          new PolicyEvaluator.BatchRequest(mine, other, recorded.subList(from, recorded.size()));
      asked = null;
      comparison = null;
      ticks = List.of();
      many.submit(askedMany);
      onChange.run();
    }
  }

  private void clear() {
    boolean was = comparison != null || !ticks.isEmpty();
    asked = null;
    askedMany = null;
    single.cancelPending();
    many.cancelPending();
    comparison = null;
    ticks = List.of();
    if (was) {
      onChange.run();
    }
  }

  private void onCompared(PolicyEvaluator.EvaluationRequest question, PolicyComparison found) {
    if (question.equals(asked)) {
      comparison = found;
      onChange.run();
    }
  }

  private void onRecordedCompared(PolicyEvaluator.BatchRequest question, List<RecordedTick> found) {
    if (question.equals(askedMany)) {
      ticks = found;
      tick = 0;
      int first = found.getFirst().comparison().hasDifferences() ? 0 : nextDifference(1);
      showTick(Math.max(0, first));
    }
  }
}
