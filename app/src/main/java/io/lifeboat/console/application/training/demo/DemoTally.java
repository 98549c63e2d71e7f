package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.DegradationView.GatewaySample;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import org.jspecify.annotations.Nullable;

/** What a demonstration has measured of each mechanism, for its closing card. */
public final class DemoTally {
  private @Nullable Long foundAfterMicros;
  private @Nullable Long electedAfterMicros;
  private long noQuorumMicros;
  private RequestRates critical = RequestRates.NONE;
  private long countedMicros;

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
              each ->
                  each.startedAtMicros() > noQuorumMicros && each.cause() != FailoverCause.TRANSFER)
          .ifPresent(each -> electedAfterMicros = RecentFacts.durationMicros(each));
    }
    for (GatewaySample sample : state.degradation().gateway().since(countedMicros)) {
      countedMicros = sample.atMicros();
      if (state
          .ledger()
          .overload()
          .filter(fault -> fault.sinceMicros() <= sample.fromMicros())
          .isPresent()) {
        sample.figures().classes().stream()
            .filter(
                each ->
                    each.priority() == RequestPriority.CRITICAL && each.kind() != RequestKind.ADMIN)
            .forEach(each -> critical = critical.plus(RequestRates.of(each, 1)));
      }
    }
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
    return critical.ended() == 0 ? null : critical.served() / critical.ended();
  }
}
