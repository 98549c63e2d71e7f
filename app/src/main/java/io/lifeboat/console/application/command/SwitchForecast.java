package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.degradation.DegradeSwitches;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the degrade switches take from the present load, or would take if they were turned on. */
public final class SwitchForecast {
  /** Requests that are under way at the end of a short period look like this many a second. */
  private static final double UNDER_WAY = 8;

  private final ConsoleState state;
  private final TrafficSummary traffic;
  private final boolean isShop;

  /**
   * The requests that a switch refuses or sends to the replicas.
   *
   * @param loadShare their share of the offered work, from 0 to 1
   * @param answeredPerSecond as many of them as the replicas can answer
   */
  public record Effect(double perSecond, double loadShare, double answeredPerSecond) {
    /** Whether so many of them stay unanswered that the switch moves the overload. */
    public boolean fallsShort() {
      return answeredPerSecond < 0.95 * perSecond;
    }
  }

  private SwitchForecast(ConsoleState state, TrafficSummary traffic) {
    this.state = state;
    this.traffic = traffic;
    this.isShop = CustomerExperience.isShop(state);
  }

  /** Empty while the gateway reports nothing. */
  public static Optional<SwitchForecast> of(ConsoleState state) {
    // The moment since a flip may be too short to contain a rare request.
    return TrafficSummary.acrossFlips(state).map(traffic -> new SwitchForecast(state, traffic));
  }

  /** Whether this switch, when it is on, is a reason to handle this class in this way. */
  public static boolean explains(
      DegradeSwitch degradeSwitch, RequestClass request, Treatment treatment) {
    return DegradeSwitches.causes(degradeSwitch, request, treatment);
  }

  private boolean affects(DegradeSwitch name, RequestClass request) {
    Treatment now = state.degradation().treatmentOf(request);
    if (SwitchFlip.positionOf(name, state) == SwitchPosition.FORCED_ON
        && explains(name, request, now)) {
      return true;
    }
    boolean isAdmitted =
        now != Treatment.READ_ONLY && (now != Treatment.SHED || isShedForLoad(request));
    return switch (name) {
      case STALE_READS ->
          explains(name, request, Treatment.STALE_READ)
              && (isAdmitted
                  || (request.priority() == RequestPriority.NORMAL
                      && SwitchFlip.takesAlong(name, state)
                      && !isForcedShed(request)));
      case SHED_NORMAL ->
          request.priority() == RequestPriority.BATCH
              ? (isAdmitted && SwitchFlip.positionOf(name, state) != SwitchPosition.FORCED_ON)
                  || state
                      .degradation()
                      .switchOf(DegradeSwitch.SHED_BATCH)
                      .flatMap(SwitchFlip::takenAlongBy)
                      .isPresent()
              : isAdmitted && explains(name, request, Treatment.SHED);
      case SHED_BATCH, PAUSE_SCANS -> isAdmitted && explains(name, request, Treatment.SHED);
      case READ_ONLY -> isAdmitted && request.kind().isWrite();
      case QUEUE_WRITES -> now == Treatment.READ_ONLY;
    };
  }

  /** Such requests still get spare capacity, and so they return when a switch makes room. */
  private boolean isShedForLoad(RequestClass request) {
    return traffic.isCapacityLimited()
        && !SwitchFlip.lacksQuorum(state)
        && !isForcedShed(request)
        && state
            .degradation()
            .treatment(request.kind(), request.priority())
            .filter(cell -> cell.cause() == TreatmentCause.POLICY)
            .isPresent();
  }

  /** A refusal keeps the policy as its cause when an operator forces it too. */
  private boolean isForcedShed(RequestClass request) {
    return SwitchFlip.BY_HARM.stream()
        .anyMatch(each ->
            SwitchFlip.positionOf(each, state) == SwitchPosition.FORCED_ON
                && explains(each, request, Treatment.SHED));
  }

  /** The effect of a switch, with the one that it takes along. A flip does not change it. */
  public Effect effectOf(DegradeSwitch name) {
    List<RequestClass> all =
        traffic.classes().keySet().stream().filter(each -> affects(name, each)).toList();
    double perSecond = traffic.sum(all::contains).offered();
    double share = perSecond == 0 ? 0 : work(all::contains) / work(_ -> true);
    if (!isShop || !traffic.isCapacityLimited()) {
      return new Effect(perSecond, share, perSecond);
    }
    // With priorities, batch requests get only what the others leave of the replicas' capacity.
    double left = Overload.CAPACITY;
    double answered = 0;
    for (boolean isLast : List.of(false, true)) {
      Predicate<RequestClass> turn =
          each ->
              all.contains(each)
                  && isLast == (traffic.hasLimits() && each.priority() == RequestPriority.BATCH);
      double work = work(turn);
      answered += traffic.sum(turn).offered() * (work <= left ? 1 : left / work);
      left = Math.max(0, left - work);
    }
    return new Effect(perSecond, share, answered);
  }

  /** What the replicas have made of the reads that the switch has sent to them since its flip. */
  public Effect measureStaleReads() {
    RequestRates reads =
        TrafficSummary.of(state)
            .orElse(traffic)
            .sum(each -> affects(DegradeSwitch.STALE_READS, each));
    // Behind a growing queue, reads fail only some seconds later.
    double asked = Math.max(reads.ended(), reads.offered());
    return new Effect(
        asked - reads.ended() > UNDER_WAY ? asked : reads.ended(),
        effectOf(DegradeSwitch.STALE_READS).loadShare(),
        reads.served() + reads.stale());
  }

  private double work(Predicate<RequestClass> which) {
    double scans = traffic.sum(which.and(each -> each.kind() == RequestKind.SCAN)).offered();
    return traffic.sum(which).offered() + (isShop ? scans * (ShopRequest.SEARCH.cost() - 1) : 0);
  }
}
