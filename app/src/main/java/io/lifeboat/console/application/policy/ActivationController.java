package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The confirmation before a policy is activated. It shows what would change in every sample and in
 * the current measurement. A policy with a fault cannot be activated. For the window's thread only.
 */
public final class ActivationController {
  private final @Nullable PolicyActivation target;
  private final Measurements measurements;
  private final Supplier<Optional<Draft>> active;
  private final LatestOnlyExecutor<PreviewRequest, Preview> previews;
  private @Nullable Draft wanted;
  private @Nullable Preview preview;
  private Runnable onChange = () -> {};

  /** The new policy next to the active one, or null. */
  record PreviewRequest(Draft wanted, @Nullable Draft active, @Nullable Health now) {}

  /**
   * A measurement with the results of both policies.
   *
   * @param sample null for the current measurement
   */
  public record Row(@Nullable HealthSample sample, PolicyComparison comparison) {}

  /**
   * The changes.
   *
   * @param faults why it cannot be activated; empty when it can
   */
  public record Preview(boolean isFirst, List<DraftFault> faults, List<Row> rows) {
    public Preview {
      faults = List.copyOf(faults);
      rows = List.copyOf(rows);
    }

    /** The number of measurements for which the policies differ. */
    public long differenceCount() {
      return rows.stream().filter(row -> row.comparison().hasDifferences()).count();
    }
  }

  ActivationController(
      PolicyEvaluator evaluator,
      PolicyThreads threads,
      Measurements measurements,
      Supplier<Optional<Draft>> active,
      @Nullable PolicyActivation target) {
    this.target = target;
    this.measurements = measurements;
    this.active = active;
    this.previews =
        new LatestOnlyExecutor<>(
            question -> preview(evaluator, question),
            threads.background(),
            threads.uiThread(),
            this::onPreviewReady);
  }

  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /** Whether policies can be activated in this window. */
  public boolean isPossible() {
    return target != null;
  }

  private static Preview preview(PolicyEvaluator evaluator, PreviewRequest question) {
    List<DraftFault> faults = evaluator.check(question.wanted());
    List<Row> rows = new ArrayList<>();
    if (faults.isEmpty()) {
      for (HealthSample sample : HealthSample.values()) {
        rows.add(new Row(sample, compare(evaluator, question, sample.health())));
      }
      if (question.now() != null) {
        rows.add(new Row(null, compare(evaluator, question, question.now())));
      }
    }
    return new Preview(question.active() == null, faults, rows);
  }

  private static PolicyComparison compare(
      PolicyEvaluator evaluator, PreviewRequest question, Health health) {
    return evaluator.compare(
        new PolicyEvaluator.EvaluationRequest(question.wanted(), question.active(), health));
  }

  /** Opens the confirmation for this text. */
  public void open(Draft draft) {
    if (target == null) {
      return;
    }
    wanted = draft;
    preview = null;
    previews.submit(
        new PreviewRequest(draft, active.get().orElse(null), measurements.current().orElse(null)));
    onChange.run();
  }

  private void onPreviewReady(PreviewRequest question, Preview found) {
    if (question.wanted().equals(wanted)) {
      preview = found;
      onChange.run();
    }
  }

  /** The text to be confirmed, or null. */
  public @Nullable Draft pendingDraft() {
    return wanted;
  }

  /** The changes; null while they are computed. */
  public @Nullable Preview preview() {
    return preview;
  }

  /** Whether it can be confirmed. */
  public boolean isReady() {
    return preview != null && preview.faults().isEmpty();
  }

  /** Activates the policy and closes the confirmation. */
  public void confirm() {
    Draft draft = wanted;
    if (target != null && draft != null && isReady()) {
      close();
      target.activate(draft.source());
    }
  }

  /** Closes the confirmation. */
  public void close() {
    wanted = null;
    preview = null;
    onChange.run();
  }
}
