package io.lifeboat.cluster.scenario;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.lifeboat.cluster.checker.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of a scenario with several clusters.
 *
 * @param policy the degradation policy, where degradation was enabled; null for the built-in one
 */
public record ComparisonReport(
    String scenario, long seed, @Nullable String policy, List<ComparedRun> runs) {
  public ComparisonReport {
    runs = List.copyOf(runs);
  }

  /**
   * Holds if every run took place. The verdicts of the individual runs are informational, because
   * low tolerance levels are expected to fail.
   */
  public Verdict tookPlace() {
    return runs.stream().allMatch(run -> run.report().obstacle() == null)
        ? Verdict.HOLDS
        : Verdict.NOT_KNOWN;
  }

  @JsonIgnore
  public boolean isSimulated() {
    return runs.stream().anyMatch(run -> run.report().isSimulated());
  }

  /** The report as JSON, indented, with a trailing line break. */
  public String toJson() {
    return ScenarioReport.formatJson(this);
  }
}
