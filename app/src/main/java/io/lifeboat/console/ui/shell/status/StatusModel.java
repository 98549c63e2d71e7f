package io.lifeboat.console.ui.shell.status;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.Reserve;
import io.lifeboat.console.application.state.RunInfo;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.SiteFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.reducer.ServiceJudge;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The state and the quiet line of the status bar.
 *
 * @param level the service level with its age and cause, while it is reduced; otherwise null
 * @param writeTime what the distance between sites costs; null without sites
 * @param tolerance the tolerance level while it is below Medium; otherwise null
 */
record StatusModel(
    Text state,
    Tone tone,
    @Nullable Text level,
    Text leader,
    Text quorum,
    @Nullable Text writeTime,
    @Nullable Text tolerance,
    Text writes,
    Tone writesTone) {

  private static final long MICROS_PER_MS = 1_000;
  private static final long MICROS_PER_SECOND = 1_000_000;

  /** For this long after a machine pause, missing answers are attributed to the pause. */
  private static final long PAUSE_SHOWN_MICROS = 2_000_000;

  /** The highlight of a value. Its words say the same. */
  enum Tone {
    NORMAL,
    RISK,
    DOWN,
    UNKNOWN;

    String styleClass() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private record StateLabel(Text text, Tone tone) {
    StateLabel(Tone tone, FrameMsg key, Object... arguments) {
      this(Text.of(key, arguments), tone);
    }
  }

  static StatusModel of(ConsoleState state) {
    ServiceState service = state.service();
    boolean known =
        service.voters() > 0 && service.status() != ServiceStatus.UNKNOWN && service.marginKnown();
    StateLabel word = stateLabel(state);
    StateLabel writes =
        WriteCount.of(state)
            .map(StatusModel::writes)
            .orElseGet(() -> new StateLabel(Tone.UNKNOWN, FrameMsg.WRITES_NONE));
    return new StatusModel(
        word.text,
        word.tone,
        level(state),
        leader(service),
        known ? quorum(state) : Text.of(FrameMsg.QUORUM_NOT_KNOWN),
        SiteFormatter.writeTime(state).orElse(null),
        state
            .degradation()
            .lowTolerance()
            .map(low -> Text.of(HeadlineMsg.LOW_TOLERANCE, DegradationFormatter.of(low)))
            .orElse(null),
        writes.text,
        writes.tone);
  }

  private static StateLabel stateLabel(ConsoleState state) {
    return switch (state.service().status()) {
      case UNKNOWN ->
          state.run().isStarting()
              ? new StateLabel(
                  Tone.UNKNOWN,
                  FrameMsg.STATE_STARTING,
                  state.nodes().stream().filter(ObservedNode::canParticipate).count(),
                  state.nodes().size())
              : new StateLabel(Tone.UNKNOWN, FrameMsg.STATE_NOT_KNOWN);
      case DOWN -> unavailableLabel(state);
      case UP, DEGRADED -> servingLabel(state);
    };
  }

  private static StateLabel unavailableLabel(ConsoleState state) {
    RunInfo.Pause pause = state.run().pause();
    if (pause != null && state.nowMicros() - pause.untilMicros() < PAUSE_SHOWN_MICROS) {
      return new StateLabel(Tone.UNKNOWN, FrameMsg.STATE_PAUSED);
    }
    long seconds = state.timeline().outageMicrosAt(state.nowMicros()) / MICROS_PER_SECOND;
    return seconds == 0
        ? new StateLabel(Tone.DOWN, FrameMsg.STATE_DOWN)
        : new StateLabel(Tone.DOWN, FrameMsg.STATE_DOWN_FOR, seconds);
  }

  private static StateLabel servingLabel(ConsoleState state) {
    WriteRefusal refusal = WriteRefusal.of(state).orElse(null);
    if (refusal != null) {
      return new StateLabel(refusal.label(), Tone.DOWN);
    }
    RecentService recent = RecentService.of(state);
    if (state.isDegraded() && recent.counts().refused() > 0 && recent.servedPercent() == 0) {
      return new StateLabel(Tone.DOWN, FrameMsg.STATE_DEGRADED);
    }
    // Damage comes first, because a policy may degrade the service in response to it.
    if (state.members().all().stream().anyMatch(state.detection()::isDamaged)
        || state.detection().isUndecided()) {
      return new StateLabel(Tone.RISK, FrameMsg.STATE_AT_RISK);
    }
    ServiceState service = state.service();
    if (service.status() == ServiceStatus.DEGRADED
        && (!service.hasBareQuorum() || ServiceJudge.isImpaired(state))) {
      return new StateLabel(Tone.RISK, FrameMsg.STATE_DEGRADED);
    }
    boolean lacksNodes =
        service.available() < service.voters() || !Reserve.of(state).slowNodes().isEmpty();
    return (lacksNodes && Reserve.marginOf(state) == 0)
            || !state.fullDisks().isEmpty()
            || state.safety().hasViolation()
            || state.alarms().standing().anyMatch(line -> line.key().kind().isAboutWorkers())
        ? new StateLabel(Tone.RISK, FrameMsg.STATE_AT_RISK)
        : new StateLabel(Tone.NORMAL, FrameMsg.STATE_UP);
  }

  private static Text leader(ServiceState service) {
    NodeId leader = service.leader();
    if (leader == null) {
      return service.term() == 0
          ? Text.of(FrameMsg.LEADER_NOT_KNOWN)
          : Text.of(FrameMsg.NO_LEADER, service.term());
    }
    return Text.of(
        service.leaderReady() ? FrameMsg.LEADS : FrameMsg.LEADS_NOT_READY, leader, service.term());
  }

  private static Text quorum(ConsoleState state) {
    int margin = state.service().margin();
    if (margin < 0) {
      return Text.of(UiMsg.QUORUM_LOST, -margin);
    }
    // A damaged node may still vote, but it is no reserve.
    List<NodeId> damaged =
        state.nodes().stream()
            .filter(node -> node.canParticipate() && state.isDamaged(node))
            .map(ObservedNode::node)
            .toList();
    if (margin > 0 && !damaged.isEmpty()) {
      return Text.of(UiMsg.QUORUM_DAMAGED, Wording.of(damaged), damaged.size());
    }
    int reserve = Reserve.marginOf(state);
    if (reserve == 0) {
      return Text.of(UiMsg.QUORUM_NO_MARGIN);
    }
    // A trainee sees whom the leader hears, but not whether the followers reach each other.
    if (state.ledger().hidden()) {
      return Text.of(UiMsg.QUORUM_MARGIN_AT_MOST, reserve);
    }
    boolean isWhole = reserve == state.service().voters() - state.service().quorum();
    return Text.of(isWhole ? UiMsg.QUORUM_MARGIN : UiMsg.QUORUM_MARGIN_LEFT, reserve);
  }

  private static StateLabel writes(WriteCount count) {
    if (count.isRolledBack()) {
      return new StateLabel(Tone.NORMAL, FrameMsg.WRITES_ROLLED_BACK, count.written());
    }
    Long lost = count.lost();
    return lost == null
        ? new StateLabel(Tone.UNKNOWN, FrameMsg.WRITES_LOSS_NOT_KNOWN, count.written())
        : new StateLabel(
            lost > 0 ? Tone.DOWN : Tone.NORMAL, FrameMsg.WRITES, count.written(), lost);
  }

  private static @Nullable Text level(ConsoleState state) {
    LevelState level = state.degradation().level();
    if (level == null || level.level() == ServiceLevel.NORMAL) {
      return null;
    }
    Text name = DegradationFormatter.of(level.level());
    Text age =
        DegradationFormatter.formatDuration(
            (state.nowMicros() - level.sinceMicros()) / MICROS_PER_MS);
    return level.cause() == null
        ? Text.of(UiMsg.LEVEL_SINCE, name, age)
        : Text.of(UiMsg.LEVEL_SINCE_BECAUSE, name, age, DegradationFormatter.of(level.cause()));
  }
}
