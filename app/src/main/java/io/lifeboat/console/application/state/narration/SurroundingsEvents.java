package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.SurroundingsView;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes refused connections and other machines. */
final class SurroundingsEvents {
  private static final KeysByName<RefusalReason> REFUSALS =
      KeysByName.of(RefusalReason.class, SurroundingsMsg.class, "*");

  private SurroundingsEvents() {}

  static EventText describeRefusal(Fact.ConnectionRefused f) {
    NodeId peer = f.peer();
    MessageKey reason = REFUSALS.key(f.reason());
    return EventText.of(
        ClusterEvent.Category.LINK,
        ClusterEvent.Severity.ABNORMAL,
        Text.of(
            SurroundingsMsg.REFUSED,
            Wording.of(f.by()),
            peer == null ? SurroundingsMsg.A_STRANGER : Wording.of(peer),
            reason),
        Text.of(
            f.reason() == RefusalReason.NO_NEW_CONNECTIONS
                ? SurroundingsMsg.NO_NEW_CONNECTIONS_WHY
                : SurroundingsMsg.REFUSED_WHY),
        peer == null ? List.of(f.by()) : List.of(f.by(), peer));
  }

  static EventText describeDiskLatency(Fact.DiskLatency f) {
    return EventText.process(
        f.node(),
        f.slow() ? ClusterEvent.Severity.ABNORMAL : ClusterEvent.Severity.NOTICE,
        Text.of(
            f.slow() ? SurroundingsMsg.DISK_SLOW : SurroundingsMsg.DISK_RECOVERED,
            f.node(),
            f.writeMs()),
        Text.of(SurroundingsMsg.DISK_SLOW_WHY));
  }

  /** An event if a host has fallen silent or is back, otherwise null. */
  static @Nullable EventText describeHostChange(NarrationContext context, Fact.HostClock f) {
    Fact.HostClock before = context.before().run().surroundings().clocks().get(f.host());
    if (before == null || before.answers() == f.answers()) {
      return null;
    }
    return EventText.of(
        ClusterEvent.Category.LINK,
        f.answers() ? ClusterEvent.Severity.NOTICE : ClusterEvent.Severity.ABNORMAL,
        Text.of(f.answers() ? SurroundingsMsg.HOST_BACK : SurroundingsMsg.HOST_SILENT, f.host()),
        Text.of(SurroundingsMsg.HOST_WHY),
        List.of());
  }

  /** Adds the accuracy of the timestamp if the event was observed on another machine. */
  static EventText withClockAccuracy(NarrationContext context, EventText event) {
    SurroundingsView around = context.after().run().surroundings();
    if (around.hosts().isEmpty()) {
      return event;
    }
    return around.hosts().keySet().stream()
        .filter(node -> node.value().equals(context.record().observer()))
        .findFirst()
        .flatMap(around::clockOf)
        .map(
            clock ->
                event.withExplanation(
                    Text.of(
                        SurroundingsMsg.TIME_UNCERTAIN,
                        event.why(),
                        clock.host(),
                        clock.errorMicros() / 1_000.0)))
        .orElse(event);
  }
}
