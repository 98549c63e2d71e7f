package io.lifeboat.console.ui.degradation;

import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationView;
import io.lifeboat.console.application.state.DegradationView.LevelView;
import io.lifeboat.console.application.state.DegradationView.PolicyFaultView;
import io.lifeboat.console.application.state.DegradationView.PolicyView;
import io.lifeboat.console.application.state.DegradationView.SwitchView;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of the header and the switchboard.
 *
 * @param level the level's name, or a note that it is unknown
 * @param levelAge the level's age and cause, or null
 * @param degraded whether the level is below normal
 * @param chosen the level an operator chose, or null
 * @param choice who chose it, why and until when; empty if no level was chosen
 * @param policy the active policy
 * @param fault the policy's error, or null
 * @param tolerance the tolerance level, or null while unknown
 * @param notes notes on the tolerance level
 * @param nothingDecides a note that degradation is disabled, or null
 */
record DegradationModel(
    Text level,
    @Nullable Text levelAge,
    boolean degraded,
    @Nullable ServiceLevel chosen,
    List<Text> choice,
    Text policy,
    @Nullable Text fault,
    @Nullable ToleranceLevel tolerance,
    List<Text> notes,
    @Nullable Text nothingDecides,
    List<Row> switches,
    List<ClassTreatment> treatments) {
  private static final long MICROS_PER_MS = 1_000;

  /**
   * One switch.
   *
   * @param told the reported state, or null before the first report
   * @param force who forced it, why and until when; empty in automatic mode
   */
  record Row(DegradeSwitch name, @Nullable SwitchView told, List<Text> force) {}

  static DegradationModel of(ConsoleState state) {
    DegradationView view = state.degradation();
    LevelView level = view.level();
    boolean degraded = level != null && level.level() != ServiceLevel.NORMAL;
    return new DegradationModel(
        level == null
            ? Text.of(DegradationPanelMsg.LEVEL_UNKNOWN)
            : DegradationFormatter.of(level.level()),
        level == null ? null : describeAge(level, state.nowMicros()),
        degraded,
        level == null ? null : level.chosen(),
        level == null ? List.of() : choice(level, state),
        policy(view.policy()),
        fault(view.policy().trouble(), state.nowMicros()),
        view.tolerance(),
        notes(view.tolerance(), state),
        nothingDecides(view),
        Arrays.stream(DegradeSwitch.values()).map(name -> row(name, state)).toList(),
        view.treatments());
  }

  private static Text describeAge(LevelView level, long now) {
    Text span = DegradationFormatter.formatDuration((now - level.sinceMicros()) / MICROS_PER_MS);
    return level.cause() == null
        ? Text.of(DegradationPanelMsg.LEVEL_HOLDS, span)
        : Text.of(
            DegradationPanelMsg.LEVEL_HOLDS_BECAUSE, span, DegradationFormatter.of(level.cause()));
  }

  private static List<Text> choice(LevelView level, ConsoleState state) {
    ServiceLevel chosen = level.chosen();
    if (chosen == null) {
      return List.of();
    }
    List<Text> said = new ArrayList<>();
    said.add(
        Text.of(
            DegradationPanelMsg.CHOSEN, DegradationFormatter.of(chosen), operatorName(level.by())));
    Expiry ends = new Expiry(level.untilMillis(), level.untilMicros());
    addOverrideDetails(said, level.reason(), ends, level.local(), state);
    return said;
  }

  private static Row row(DegradeSwitch name, ConsoleState state) {
    SwitchView told = state.degradation().switches().get(name);
    if (told == null || !told.isForced()) {
      return new Row(name, told, List.of());
    }
    List<Text> said = new ArrayList<>();
    said.add(Text.of(DegradationPanelMsg.FORCED_BY, operatorName(told.by())));
    Long since = told.sinceMillis();
    Long epoch = state.degradation().epochMicros();
    if (since != null && epoch != null) {
      long ago = (epoch + state.nowMicros()) / MICROS_PER_MS - since;
      said.add(Text.of(DegradationPanelMsg.SINCE, DegradationFormatter.formatDuration(ago)));
    }
    addOverrideDetails(
        said,
        told.reason(),
        new Expiry(told.untilMillis(), told.untilMicros()),
        told.local(),
        state);
    return new Row(name, told, said);
  }

  /** An expiry time, in epoch milliseconds and on the fact clock. */
  private record Expiry(@Nullable Long millis, @Nullable Long micros) {}

  private static void addOverrideDetails(
      List<Text> said, @Nullable String reason, Expiry ends, boolean local, ConsoleState state) {
    if (reason != null && !reason.isBlank()) {
      said.add(Text.of(DegradationPanelMsg.REASON_GIVEN, reason));
    }
    Long millis = ends.millis();
    Long micros = ends.micros();
    if (millis == null) {
      said.add(Text.of(DegradationPanelMsg.NO_END));
    } else if (micros == null) {
      said.add(Text.of(DegradationPanelMsg.UNTIL, TimeOfDay.of(millis)));
    } else {
      long left = Math.ceilDiv(micros - state.nowMicros(), MICROS_PER_MS);
      said.add(
          Text.of(
              DegradationPanelMsg.UNTIL_LEFT,
              TimeOfDay.of(millis),
              DegradationFormatter.formatDuration(left)));
    }
    if (local) {
      said.add(Text.of(DegradationPanelMsg.HERE_ONLY));
    }
  }

  private static Object operatorName(@Nullable String by) {
    return by == null || by.isBlank() ? Text.of(DegradationPanelMsg.SOMEBODY) : by;
  }

  private static Text policy(PolicyView policy) {
    PolicySource source = policy.source();
    if (source == null) {
      return Text.of(DegradationPanelMsg.POLICY_UNKNOWN);
    }
    Text name = DegradationFormatter.of(source);
    String hash = DegradationFormatter.shortHash(source);
    return policy.by() == null
        ? Text.of(DegradationPanelMsg.POLICY, name, hash)
        : Text.of(DegradationPanelMsg.POLICY_BY, name, hash, policy.by());
  }

  private static @Nullable Text fault(@Nullable PolicyFaultView trouble, long now) {
    if (trouble == null) {
      return null;
    }
    PolicyFault fault = trouble.fault();
    Text span = DegradationFormatter.formatDuration((now - trouble.atMicros()) / MICROS_PER_MS);
    return fault.line() > 0
        ? Text.of(DegradationPanelMsg.FAULT_AT, span, fault.message(), fault.place())
        : Text.of(DegradationPanelMsg.FAULT, span, fault.message());
  }

  private static List<Text> notes(@Nullable ToleranceLevel level, ConsoleState state) {
    if (level == null) {
      return List.of(Text.of(DegradationPanelMsg.TOLERANCE_UNKNOWN));
    }
    List<Text> notes = new ArrayList<>();

    int running = (int) state.nodes().stream().filter(NodeView::canParticipate).count();
    if (running < level.nodes()) {
      notes.add(
          Text.of(
              DegradationPanelMsg.NODES_DIFFER,
              running,
              DegradationFormatter.of(level),
              level.nodes()));
    }
    return notes;
  }

  private static @Nullable Text nothingDecides(DegradationView view) {
    ToleranceLevel level = view.tolerance();
    return level == null || level.degrades()
        ? null
        : Text.of(DegradationPanelMsg.NOTHING_DECIDES, DegradationFormatter.of(level));
  }
}
