package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.headline.WriteCount;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** What the large figure of a part measures. */
public enum Measure {
  /** How long it took to find the last wrong value, in microseconds. */
  FOUND,
  /** The latest time without service, in microseconds. */
  UNSERVED,
  /** The share of recent critical requests that was served in full, in percent. */
  CRITICAL,
  /** The share of recent requests that was answered, in percent. */
  SERVED,
  /** How many requests were not served since the part started. */
  FAILED,
  /** How many voters can work together. */
  NODES,
  TERM,
  /** What the distances between sites let a write take, in microseconds. */
  WRITE,
  /** How many acknowledged writes are lost. */
  LOST;

  /** Empty while there is nothing to measure, or the value is not known. */
  OptionalDouble read(ConsoleState state, long partStartMicros) {
    Number value =
        switch (this) {
          case FOUND -> foundAfterMicros(state.detection().replicas().damage());
          case UNSERVED -> DemoMetrics.of(state).unservedMicros();
          case CRITICAL ->
              TrafficSummary.of(state)
                  .map(traffic -> traffic.of(RequestPriority.CRITICAL))
                  .map(critical -> 100 * (critical.served() / critical.ended()))
                  .orElse(null);
          case SERVED -> Double.valueOf(RecentService.of(state).servedPercent());
          case FAILED ->
              Long.valueOf(
                  state
                      .client()
                      .account()
                      .between(partStartMicros, state.nowMicros())
                      .counts()
                      .notServed());
          case NODES -> Integer.valueOf(state.service().available());
          case WRITE ->
              Optional.ofNullable(state.service().leader())
                  .flatMap(state.cluster().sites()::writeTime)
                  .map(time -> 1_000L * time.ms(state.run().engine(), state.workload()))
                  .orElse(null);
          case TERM -> Long.valueOf(state.service().term());
          case LOST -> WriteCount.of(state).map(WriteCount::lost).orElse(null);
        };
    return value == null || Double.isNaN(value.doubleValue())
        ? OptionalDouble.empty()
        : OptionalDouble.of(value.doubleValue());
  }

  private static @Nullable Long foundAfterMicros(@Nullable DamageProgress progress) {
    return progress == null || progress.foundMicros() == null
        ? null
        : Long.valueOf(progress.foundMicros() - progress.damage().atMicros());
  }
}
