package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes refused connections and other machines. */
public final class DeploymentEvents {
  private static final KeysByName<RefusalReason> REFUSALS =
      KeysByName.of(RefusalReason.class, DeploymentMsg.class, "*");

  private DeploymentEvents() {}

  public static Text title(Fact.ConnectionRefused f) {
    NodeId peer = f.peer();
    MessageKey reason = REFUSALS.key(f.reason());
    return Text.of(
        DeploymentMsg.REFUSED,
        Wording.of(f.by()),
        peer == null ? DeploymentMsg.A_STRANGER : Wording.of(peer),
        reason);
  }

  static EventText describeRefusal(Fact.ConnectionRefused f) {
    NodeId peer = f.peer();
    return EventText.of(
        ClusterEvent.Category.LINK,
        ClusterEvent.Severity.ABNORMAL,
        title(f),
        Text.of(
            f.reason() == RefusalReason.NO_NEW_CONNECTIONS
                ? DeploymentMsg.NO_NEW_CONNECTIONS_WHY
                : DeploymentMsg.REFUSED_WHY),
        peer == null ? List.of(f.by()) : List.of(f.by(), peer));
  }

  static EventText describeDiskLatency(Fact.DiskLatency f) {
    return EventText.process(
        f.node(),
        f.slow() ? ClusterEvent.Severity.ABNORMAL : ClusterEvent.Severity.NOTICE,
        Text.of(
            f.slow() ? DeploymentMsg.DISK_SLOW : DeploymentMsg.DISK_RECOVERED,
            f.node(),
            f.writeMs()),
        Text.of(DeploymentMsg.DISK_SLOW_WHY));
  }

  /** An event if a host has fallen silent or is back, otherwise null. */
  static @Nullable EventText describeHostChange(NarrationContext context, Fact.HostClock f) {
    Fact.HostClock before = context.before().run().deployment().clocks().get(f.host());
    if (before == null || before.answers() == f.answers()) {
      return null;
    }
    return EventText.of(
        ClusterEvent.Category.LINK,
        f.answers() ? ClusterEvent.Severity.NOTICE : ClusterEvent.Severity.ABNORMAL,
        Text.of(f.answers() ? DeploymentMsg.HOST_BACK : DeploymentMsg.HOST_SILENT, f.host()),
        Text.of(DeploymentMsg.HOST_WHY),
        List.of());
  }

  /** Adds the accuracy of the timestamp if the event was observed on another machine. */
  static EventText withClockAccuracy(NarrationContext context, EventText event) {
    DeploymentState around = context.after().run().deployment();
    if (around.hosts().isEmpty()) {
      return event;
    }
    return around.hosts().keySet().stream()
        .filter(node -> node.value().equals(context.record().observer()))
        .findFirst()
        .flatMap(around::clockOf)
        .map(clock ->
            event.withExplanation(
                Text.of(
                    DeploymentMsg.TIME_UNCERTAIN,
                    event.explanation(),
                    clock.host(),
                    clock.errorMicros() / 1_000.0)))
        .orElse(event);
  }
}
