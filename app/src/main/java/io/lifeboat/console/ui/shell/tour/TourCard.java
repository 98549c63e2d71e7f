package io.lifeboat.console.ui.shell.tour;

import io.lifeboat.cluster.command.NemesisCommand.ChangeState;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.tour.Tour;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.i18n.TourMsg;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the tour's card says at one moment, and about what.
 *
 * @param target the id of the node to frame, or null
 * @param subjects the ids of the nodes that the card must leave free, besides its target
 */
record TourCard(Text text, @Nullable String target, List<String> subjects) {
  private static final String SHED_BATCH = "degrade-shed-batch";
  private static final List<String> RING =
      List.of("status-band", "overview", "below-picture", "clients");
  private static final List<String> TRAFFIC =
      List.of(
          "status-band",
          "flow",
          "customer-cards",
          "last-minute",
          "tolerance-title",
          "tolerance-choice");

  static TourCard of(Tour current, ConsoleState state) {
    Optional<DamageProgress> damage = current.damage(state);
    Object damaged = damage.<Object>map(each -> each.damage().node()).orElse("?");
    Optional<Failover> failover = current.failover(state);
    Object killed = failover.<Object>map(Failover::lost).orElse("?");
    // At least 1, because no nodes are known before the first fact.
    int members = Math.max(1, state.nodes().size());
    int quorum = Quorum.of(members);
    return switch (current.step()) {
      case WELCOME -> new TourCard(Text.of(TourMsg.WELCOME, members), "status-band", RING);
      case DAMAGE ->
          canBeDamaged(state)
              ? new TourCard(Text.of(TourMsg.DAMAGE), "quick-damage-data", RING)
              : new TourCard(Text.of(TourMsg.DAMAGE_NOT_OFFERED), null, RING);
      case REPAIR -> {
        boolean isFound = damage.map(DamageProgress::foundMicros).isPresent();
        yield new TourCard(
            Text.of(isFound ? TourMsg.REPAIR : TourMsg.SEARCHING, damaged),
            "ring-repair-" + damaged,
            RING);
      }
      case REPAIRED -> new TourCard(Text.of(TourMsg.REPAIRED, damaged), null, RING);
      case PAUSE -> new TourCard(Text.of(TourMsg.PAUSE), "clock-pause", RING);
      case KILL ->
          new TourCard(
              Text.of(ClockState.isControllable(state) ? TourMsg.KILL_PAUSED : TourMsg.KILL),
              "quick-kill-leader",
              RING);
      case STEP -> new TourCard(Text.of(TourMsg.STEP, killed, quorum, members), "clock-step", RING);
      case RESUME -> new TourCard(Text.of(TourMsg.RESUME), "clock-pause", RING);
      case ELECTED ->
          new TourCard(
              failover
                  .flatMap(each -> explanation(each, members))
                  .orElseGet(() -> Text.of(TourMsg.WATCH, killed, quorum, members)),
              "status-sentence",
              RING);
      case REPLAY -> new TourCard(Text.of(TourMsg.REPLAY), "replay-slowly", RING);
      case VOTES -> new TourCard(Text.of(TourMsg.VOTES, killed, quorum, members), null, RING);
      case RESTART -> new TourCard(Text.of(TourMsg.RESTORE, killed), "heal-all", RING);
      case POLICY_OFF -> new TourCard(Text.of(TourMsg.POLICY_OFF), "tolerance-low", TRAFFIC);
      case OVERLOAD -> new TourCard(Text.of(TourMsg.OVERLOAD), "quick-overload", RING);
      case QUEUED -> withoutSwitch(state);
      case SWITCHED -> withSwitch(current, state);
      case SHED -> withPolicy(state);
      case DONE -> new TourCard(Text.of(TourMsg.DONE), null, List.of("status-band", "flow"));
    };
  }

  private static boolean canBeDamaged(ConsoleState state) {
    return NotOffered.by(state.run().engine(), ChangeState.ofPrice(NodeId.of(1), false)).isEmpty();
  }

  private static Optional<Text> explanation(Failover failover, int members) {
    return Optional.ofNullable(failover.firstClientSuccessMs())
        .map(ms ->
            Text.of(
                TourMsg.WHY,
                failover.leader() == null ? "?" : failover.leader(),
                DurationFormatter.ofMillis(Math.round(ms)),
                Quorum.of(members),
                members));
  }

  /** Asks for the switch only when the user has seen why it is needed. */
  private static TourCard withoutSwitch(ConsoleState state) {
    boolean suffers =
        TrafficSummary.of(state).filter(TrafficSummary::starvesCriticalRequests).isPresent();
    return suffers
        ? new TourCard(Text.of(TourMsg.TIMED_OUT), SHED_BATCH, TRAFFIC)
        : new TourCard(Text.of(TourMsg.QUEUED), null, TRAFFIC);
  }

  /** The policy takes over before the switch is released, so that the queue does not return. */
  private static TourCard withSwitch(Tour current, ConsoleState state) {
    if (state.degradation().lowTolerance().isEmpty()) {
      return new TourCard(Text.of(TourMsg.RELEASE), SHED_BATCH, TRAFFIC);
    }
    ToleranceLevel level = current.levelWithPolicy();
    return copes(state)
        ? new TourCard(
            Text.of(TourMsg.SWITCHED, DegradationFormatter.of(level)),
            "tolerance-" + level.name().toLowerCase(Locale.ROOT),
            TRAFFIC)
        : new TourCard(Text.of(TourMsg.SWITCH_ON), null, TRAFFIC);
  }

  private static TourCard withPolicy(ConsoleState state) {
    return copes(state)
        ? new TourCard(Text.of(TourMsg.SHED), "heal-all", TRAFFIC)
        : new TourCard(Text.of(TourMsg.POLICY_ON), null, TRAFFIC);
  }

  /** A card says that critical requests are served only when the page says so too. */
  private static boolean copes(ConsoleState state) {
    return TrafficSummary.of(state).filter(each -> each.total().refused() > 0).isPresent()
        && CustomerExperience.byPriority(state).getFirst().standing().isServed();
  }
}
