package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.RingMoment;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.console.application.state.failover.Milestone;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The figures of each run, in the order of the table. */
public enum ComparisonMetric {
  NODES,
  SERVED_PERCENT,
  DUE,
  ACKNOWLEDGED,
  STALE,
  REFUSED,
  FAILED,
  NOT_KNOWN,
  NOT_SENT,
  CRITICAL_NOT_SERVED,
  LOST,
  WRONG,
  UNAVAILABLE,
  P99,
  DETECTED,
  RECOVERED,
  STARTUP,
  CONNECTIONS_REFUSED,
  ELECTED,
  READY,
  FIRST_WRITE,
  BEHIND,
  UNANSWERED_APPLIED,
  UNANSWERED_NOT_APPLIED;

  private static final KeysByName<ComparisonMetric> MESSAGES =
      KeysByName.of(ComparisonMetric.class, ComparisonMsg.class, "figure-*");

  public MessageKey message() {
    return MESSAGES.key(this);
  }

  /** Whether it is shown only when algorithms are compared. */
  public boolean isAlgorithmSpecific() {
    return compareTo(ELECTED) >= 0;
  }

  /** Whether any value above zero is a violation. */
  public boolean isViolationCount() {
    return this == LOST || this == WRONG;
  }

  /** The value, or null when it was not measured or the event did not happen. */
  public @Nullable Number of(ComparedRun run) {
    ScenarioReport.UnansweredWrites unanswered = run.report().unansweredWrites();
    List<RingMoment> nodes = run.nodes();
    return switch (this) {
      case NODES -> run.report().nodes();
      // Tables show one decimal, and must not round up to 100.
      case SERVED_PERCENT ->
          counted(
              run, AccountSummary::all, counts -> Math.floor(counts.answeredPercent() * 10) / 10);
      case DUE -> counted(run, AccountSummary::all, RequestCounts::due);
      case NOT_SENT -> counted(run, AccountSummary::all, RequestCounts::notSent);
      case CRITICAL_NOT_SERVED -> counted(run, AccountSummary::critical, RequestCounts::notServed);
      case ACKNOWLEDGED -> run.report().operations().acknowledged();
      case STALE -> run.staleReads();
      case REFUSED -> run.report().operations().refused();
      case FAILED -> run.report().operations().failed();
      case NOT_KNOWN -> run.report().operations().notKnown();
      case LOST -> run.report().operations().lostAcknowledged();
      case WRONG -> run.wrongReads();
      case UNAVAILABLE -> run.report().unavailableMs();
      case P99 -> p99Ms(run);
      case DETECTED -> run.report().reaction().detectedMs();
      case RECOVERED -> run.report().reaction().recoveredMs();
      case STARTUP -> run.report().startupMs();
      case CONNECTIONS_REFUSED -> run.connectionsRefused();
      case ELECTED -> Milestone.ELECTED.longestMs(run.report().failovers());
      case READY -> Milestone.FIRST_COMMIT.longestMs(run.report().failovers());
      case FIRST_WRITE -> Milestone.FIRST_CLIENT.longestMs(run.report().failovers());
      case BEHIND ->
          nodes == null
              ? null
              : Long.valueOf(nodes.stream().mapToLong(RingMoment::behind).max().orElse(0));
      case UNANSWERED_APPLIED -> unanswered == null ? null : Long.valueOf(unanswered.applied());
      case UNANSWERED_NOT_APPLIED ->
          unanswered == null ? null : Long.valueOf(unanswered.notApplied());
    };
  }

  private static Optional<AccountSummary> account(ComparedRun run) {
    return Optional.ofNullable(run.report().clients()).map(ClientSummary::requests);
  }

  private static @Nullable Number counted(
      ComparedRun run,
      Function<AccountSummary, AccountSummary.Row> row,
      Function<RequestCounts, Number> figure) {
    return account(run)
        .map(row)
        .map(AccountSummary.Row::counts)
        .filter(counts -> counts.ended() > 0)
        .map(figure)
        .orElse(null);
  }

  /** Older reports count the latency from the time at which a request was sent. */
  private static @Nullable Number p99Ms(ComparedRun run) {
    AccountSummary account = account(run).orElse(null);
    if (account == null) {
      return run.p99Ms();
    }
    return (account.critical().counts().due() > 0 ? account.critical() : account.normal()).p99Ms();
  }
}
