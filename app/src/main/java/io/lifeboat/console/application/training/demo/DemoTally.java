package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a demonstration has measured on one cluster, for its closing card. */
final class DemoTally {
  private static final Set<FailoverCause> HANDOVERS =
      Set.of(FailoverCause.TRANSFER, FailoverCause.STOP, FailoverCause.RESTART);

  /** The faults that limit the capacity without exceeding it. */
  private final Set<String> lightLoads = new HashSet<>();

  private @Nullable Long foundAfterMicros;
  private @Nullable Long electedAfterMicros;
  private long noQuorumMicros;
  private long noPolicyMicros;
  private ConsoleState latest = ConsoleState.BLANK;

  void observe(ConsoleState state) {
    DamageProgress progress = state.detection().replicas().damage();
    // A wiped disk is found only when the speaker has its node started.
    if (progress != null && progress.damage().isInMemory() && progress.foundMicros() != null) {
      foundAfterMicros = progress.foundMicros() - progress.damage().atMicros();
    }
    if (state.service().marginKnown() && state.service().margin() < 0) {
      noQuorumMicros = state.nowMicros();
    }
    if (electedAfterMicros == null) {
      RecentFacts.lastElection(state)
          .filter(
              each -> each.startedAtMicros() > noQuorumMicros && !HANDOVERS.contains(each.cause()))
          .ifPresent(each -> electedAfterMicros = RecentFacts.durationMicros(each));
    }
    if (state.overload().filter(load -> load.factor() <= 1).isPresent()) {
      state.ledger().overload().map(InjectedFault::id).ifPresent(lightLoads::add);
    }
    ToleranceLevel level = state.degradation().tolerance();
    if (level != null && !level.degrades()) {
      noPolicyMicros = state.nowMicros();
    }
    latest = state;
  }

  TalkFigures figures() {
    WriteCount writes = WriteCount.of(latest).orElse(new WriteCount(0, 0L, false));
    return new TalkFigures(
        1,
        TimeWithoutService.of(latest).totalMicros(),
        latest.client().account().total().counts(),
        criticalRequests(),
        foundAfterMicros,
        electedAfterMicros,
        writes.written(),
        writes.lost());
  }

  private RequestCounts criticalRequests() {
    RequestCounts critical = RequestCounts.NONE;
    for (FaultSpan fault : latest.timeline().faultsWithin(0, Long.MAX_VALUE)) {
      long from = Math.max(fault.fromMicros(), noPolicyMicros);
      long to = Objects.requireNonNullElse(fault.toMicros(), latest.nowMicros());
      if (fault.kind() == FaultKind.OVERLOAD && !lightLoads.contains(fault.id()) && from < to) {
        Requests due = latest.client().account().between(from, to);
        critical = critical.plus(due.only(RequestPriority.CRITICAL).counts());
      }
    }
    return critical;
  }
}
