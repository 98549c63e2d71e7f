package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DegradationState.Flip;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.RetryRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.clients.RequestOutcome;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The content of the picture of the traffic.
 *
 * @param traffic null while the gateway reports nothing
 * @param lastFlip the operator's last flip, or null if something else has changed since
 * @param note what the gateway is doing, in one line
 * @param outcomes those that get a place in the picture
 */
record TrafficModel(
    @Nullable TrafficSummary traffic,
    @Nullable Flip lastFlip,
    List<Chip> chips,
    Text note,
    List<RequestOutcome> outcomes,
    boolean isShop) {
  /** Figures are compared only while the offered load differs by less than this. */
  private static final double SAME_LOAD = 0.25;

  private static final long UNSENT_MICROS = 60_000_000;

  /** The requests of one priority that ended in one way. */
  record Stream(RequestPriority priority, RequestOutcome outcome) {}

  /**
   * A switch that is on, or another reason why a stream is diverted.
   *
   * @param stream null for a switch that diverts nothing at the moment
   * @param style "by-hand", "automatic" or "reason"
   */
  record Chip(String id, Text label, @Nullable Stream stream, String style) {}

  static TrafficModel of(ConsoleState state) {
    TrafficSummary traffic = TrafficSummary.of(state).orElse(null);
    return new TrafficModel(
        traffic,
        traffic == null ? null : findComparableFlip(state, traffic.total().offered()),
        traffic == null ? List.of() : findChips(state, traffic),
        describeGateway(state, traffic),
        findOutcomes(state, traffic),
        CustomerExperience.isShop(state));
  }

  /**
   * Unsent requests are rare. They keep their place for a while, so that the others do not jump.
   * Retries need the place of stale answers while there are none.
   */
  private static List<RequestOutcome> findOutcomes(
      ConsoleState state, @Nullable TrafficSummary traffic) {
    boolean showsStale =
        traffic == null || traffic.impatient() == null || traffic.total().stale() > 0;
    boolean hasUnsent = state.client().hasUnsentSince(state.nowMicros() - UNSENT_MICROS);
    return Arrays.stream(RequestOutcome.values())
        .filter(each -> showsStale || each != RequestOutcome.STALE)
        .filter(each -> hasUnsent || each != RequestOutcome.NOT_SENT)
        .toList();
  }

  TrafficModel withoutComparison() {
    return new TrafficModel(traffic, null, chips, note, outcomes, isShop);
  }

  RequestRates total() {
    return traffic == null ? RequestRates.NONE : traffic.total();
  }

  RequestRates of(RequestPriority priority) {
    return traffic == null ? RequestRates.NONE : traffic.of(priority);
  }

  @Nullable TrafficSummary before() {
    return lastFlip == null ? null : lastFlip.before();
  }

  /** The sum of the rounded figures of the priorities. */
  long offered() {
    return Arrays.stream(RequestPriority.values())
        .mapToLong(each -> Math.round(of(each).offered()))
        .sum();
  }

  @Nullable RetryRates impatient() {
    return traffic == null ? null : traffic.impatient();
  }

  /** The heading of the left side, which includes the clients' retries. */
  Text describeOffered() {
    RetryRates impatient = impatient();
    long all = offered() + (impatient == null ? 0 : Math.round(impatient.retries()));
    return traffic != null && traffic.hasRetries()
        ? Text.of(DegradationPanelMsg.FLOW_OFFERED_RETRIES, all)
        : Text.of(DegradationPanelMsg.FLOW_OFFERED, all);
  }

  /** The offered requests that have not ended, so that the figures on the screen add up. */
  long queueGrowth() {
    if (impatient() != null) {
      return 0; // the queue then holds attempts, which the requests do not add up to
    }
    RequestRates total = total();
    return offered()
        - Arrays.stream(RequestOutcome.values())
            .mapToLong(each -> Math.round(each.of(total)))
            .sum();
  }

  private static @Nullable Flip findComparableFlip(ConsoleState state, double offered) {
    Flip flip = state.degradation().gateway().lastOperatorFlip().orElse(null);
    TrafficSummary before = flip == null ? null : flip.before();
    if (flip == null || before == null) {
      return null;
    }
    boolean haveFaultsChanged =
        state.timeline().faultsWithin(flip.atMicros(), Long.MAX_VALUE).stream()
            .anyMatch(fault -> fault.fromMicros() > flip.atMicros() || fault.toMicros() != null);
    return haveFaultsChanged || Math.abs(before.total().offered() - offered) > SAME_LOAD * offered
        ? null
        : flip;
  }

  private static List<Chip> findChips(ConsoleState state, TrafficSummary traffic) {
    DegradationState degradation = state.degradation();
    // "Read-only" would promise reads.
    boolean refusesAll =
        state.service().marginKnown()
            && state.service().margin() < 0
            && traffic.total().refused() > 0
            && traffic.total().served() + traffic.total().stale() == 0;
    List<Chip> chips = new ArrayList<>();
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      degradation
          .switchOf(degradeSwitch)
          .filter(
              turned -> SwitchFlip.isOn(degradeSwitch, state) && (turned.isForced() || !refusesAll))
          .ifPresent(turned ->
              chips.add(
                  new Chip(
                      "chip-" + DegradationFormatter.of(degradeSwitch).key().key(),
                      DegradationFormatter.of(degradeSwitch).capitalised(),
                      findDivertedStream(degradeSwitch, degradation, traffic),
                      turned.isForced() ? "by-hand" : "automatic")));
    }
    for (RequestPriority priority : RequestPriority.values()) {
      Stream refused = new Stream(priority, RequestOutcome.REFUSED);
      findMainReason(priority, degradation, traffic)
          .map(reason ->
              refusesAll ? DegradationFormatter.of(TreatmentCause.NO_QUORUM).capitalised() : reason)
          .filter(reason ->
              chips.stream()
                  .noneMatch(chip -> refused.equals(chip.stream) && chip.label.equals(reason)))
          .ifPresent(reason ->
              chips.add(new Chip("chip-reason-" + priority.ordinal(), reason, refused, "reason")));
    }
    return chips;
  }

  /** Why most of a priority's refused requests were refused, unless there are hardly any. */
  private static Optional<Text> findMainReason(
      RequestPriority priority, DegradationState degradation, TrafficSummary traffic) {
    Map<Text, Double> refused = new LinkedHashMap<>();
    for (RequestKind kind : RequestKind.values()) {
      RequestClass request = new RequestClass(kind, priority);
      findReason(request, degradation, traffic)
          .ifPresent(
              reason -> refused.merge(reason, traffic.sum(request::equals).refused(), Double::sum));
    }
    return refused.entrySet().stream()
        .filter(each -> each.getValue() > 0.05 * traffic.of(priority).ended())
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  private static Optional<Text> findReason(
      RequestClass request, DegradationState degradation, TrafficSummary traffic) {
    Treatment treatment = degradation.treatmentOf(request);
    if (treatment == Treatment.SHED || treatment == Treatment.READ_ONLY) {
      return Arrays.stream(DegradeSwitch.values())
          .filter(degradeSwitch ->
              degradation.isOn(degradeSwitch)
                  && SwitchForecast.explains(degradeSwitch, request, treatment))
          .map(DegradationFormatter::of)
          .findFirst()
          .or(() ->
              degradation
                  .treatment(request.kind(), request.priority())
                  .map(cell -> DegradationFormatter.of(cell.cause())))
          .map(Text::capitalised);
    }
    if (degradation.gateway().isBreakerOpen()) {
      return Optional.of(Text.of(DegradationPanelMsg.CHIP_BREAKER));
    }
    if (traffic.isCongested()) {
      return Optional.of(Text.of(DegradationPanelMsg.CHIP_QUEUE_FULL));
    }
    return treatment == Treatment.QUEUED
        ? Optional.of(Text.of(DegradationPanelMsg.CHIP_WAITED))
        : Optional.empty();
  }

  /** The stream with most of the requests that this switch has diverted. */
  private static @Nullable Stream findDivertedStream(
      DegradeSwitch degradeSwitch, DegradationState degradation, TrafficSummary traffic) {
    RequestOutcome outcome =
        switch (degradeSwitch) {
          case STALE_READS -> RequestOutcome.STALE;
          case QUEUE_WRITES ->
              degradation.isOn(DegradeSwitch.READ_ONLY)
                  ? RequestOutcome.REFUSED
                  : RequestOutcome.SERVED;
          case SHED_BATCH, SHED_NORMAL, READ_ONLY, PAUSE_SCANS -> RequestOutcome.REFUSED;
        };
    ToDoubleFunction<Stream> diverted =
        stream ->
            stream.outcome.of(
                traffic.sum(each ->
                    each.priority() == stream.priority
                        && SwitchForecast.explains(
                            degradeSwitch, each, degradation.treatmentOf(each))));
    return Arrays.stream(RequestPriority.values())
        .map(priority -> new Stream(priority, outcome))
        .filter(stream -> diverted.applyAsDouble(stream) > 0)
        .max(Comparator.comparingDouble(diverted))
        .orElse(null);
  }

  private static Text describeGateway(ConsoleState state, @Nullable TrafficSummary traffic) {
    if (traffic == null) {
      boolean hasRequests =
          state.client().acknowledgedPerSecond() > 0 || state.client().inFlight() > 0;
      return Text.of(
          hasRequests ? DegradationPanelMsg.NOTE_NO_FIGURES : DegradationPanelMsg.NOTE_IDLE);
    }
    BreakerView breaker = state.degradation().gateway().breaker();
    Text means =
        traffic.hasLimits()
            ? DegradationFormatter.withOpenBreaker(
                breaker, Text.of(DegradationPanelMsg.NOTE_LIMITS, traffic.retriesPerSecond()))
            : Text.of(DegradationPanelMsg.NOTE_NO_LIMITS);
    if (state.service().marginKnown() && state.service().margin() < 0) {
      return Wording.joinSentences(Text.of(DegradationPanelMsg.NOTE_NO_QUORUM), means);
    }
    if (!state.service().leaderReady()) {
      return Wording.joinSentences(Text.of(DegradationPanelMsg.NOTE_NO_LEADER), means);
    }
    return traffic.hasRetries() ? Text.of(DegradationPanelMsg.NOTE_RETRIES) : means;
  }
}
