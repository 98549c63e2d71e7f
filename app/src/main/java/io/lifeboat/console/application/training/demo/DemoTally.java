package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.FaultView;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a demonstration has measured of the service and of each mechanism, for its closing card. */
public final class DemoTally {
  private static final Set<FailoverCause> HANDOVERS =
      Set.of(FailoverCause.TRANSFER, FailoverCause.STOP, FailoverCause.RESTART);

  /** The faults that limit the capacity without exceeding it. */
  private final Set<String> lightLoads = new HashSet<>();

  private @Nullable Long foundAfterMicros;
  private @Nullable Long electedAfterMicros;
  private long noQuorumMicros;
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
      state.ledger().overload().map(FaultView::id).ifPresent(lightLoads::add);
    }
    latest = state;
  }

  /** The sum of all times without service. */
  public long unservedMicros() {
    return TimeWithoutService.of(latest).totalMicros();
  }

  /** NaN without requests. */
  public double servedPercent() {
    return latest.client().account().total().counts().answeredPercent();
  }

  /** How long the cluster took to find the last wrong value; null if it found none. */
  public @Nullable Long foundAfterMicros() {
    return foundAfterMicros;
  }

  /** The length of the first failover with a quorum. Without one, it lasts as long as the talk. */
  public @Nullable Long electedAfterMicros() {
    return electedAfterMicros;
  }

  /** The share of critical requests that were served in full during overloads; null without any. */
  public @Nullable Double criticalShare() {
    RequestCounts critical = RequestCounts.NONE;
    for (FaultSpan fault : latest.timeline().faultsWithin(0, Long.MAX_VALUE)) {
      if (fault.kind() == FaultKind.OVERLOAD && !lightLoads.contains(fault.id())) {
        long to = Objects.requireNonNullElse(fault.toMicros(), latest.nowMicros());
        Requests due = latest.client().account().between(fault.fromMicros(), to);
        critical = critical.plus(due.only(RequestPriority.CRITICAL).counts());
      }
    }
    return critical.ended() == 0 ? null : (double) critical.served() / critical.ended();
  }
}
