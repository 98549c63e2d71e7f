package io.lifeboat.cluster.scenario;

import java.util.List;

/**
 * The report of a run, and what a program needs beyond it to judge the run.
 *
 * @param recoveries those that count for {@link Check.Recovers}, in the order of their time
 * @param unanswered the steps with a command that had no outcome when the run ended
 * @param threadsLateMs the total delay of threads on this machine while the steps ran
 */
public record RunResult(
    ScenarioReport report,
    List<RecoveryResult> recoveries,
    List<StepReport> unanswered,
    long threadsLateMs) {
  public RunResult {
    recoveries = List.copyOf(recoveries);
    unanswered = List.copyOf(unanswered);
  }
}
