package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Set;

/** Describes the run and its processes. */
final class ProcessEvents {
  private static final long BYTES_PER_KB = 1_024;
  private static final double MS_PER_SECOND = 1_000;

  private ProcessEvents() {}

  static EventText starting(Fact.ClusterStarting f) {
    return EventText.of(
        Category.PROCESS,
        Severity.NORMAL,
        Text.of(
            f.simulated() ? FactsMsg.CLUSTER_STARTING_SIMULATED : FactsMsg.CLUSTER_STARTING,
            f.nodes().size()),
        Text.of(
            FactsMsg.CLUSTER_STARTING_WHY,
            f.nodes().size(),
            f.electionTimeoutMs(),
            f.heartbeatMs(),
            Text.of(f.flushOnCommit() ? FactsMsg.FLUSH_ON : FactsMsg.FLUSH_OFF),
            Text.of(
                f.simulated() ? FactsMsg.SEED_SIMULATED : FactsMsg.SEED_REAL,
                Long.toString(f.seed()))),
        Set.of());
  }

  static EventText stopped() {
    return EventText.of(
        Category.PROCESS,
        Severity.NOTICE,
        Text.of(FactsMsg.CLUSTER_STOPPED),
        Text.of(FactsMsg.CLUSTER_STOPPED_WHY),
        Set.of());
  }

  static EventText factsDropped(long count) {
    return EventText.of(
        Category.STATE,
        Severity.ABNORMAL,
        Text.of(FactsMsg.FACTS_DROPPED, count),
        Text.of(FactsMsg.FACTS_DROPPED_WHY),
        Set.of());
  }

  static EventText paused(Fact.MachinePaused f) {
    return EventText.of(
        Category.PROCESS,
        Severity.NOTICE,
        Text.of(FactsMsg.MACHINE_PAUSED, f.pausedMs() / MS_PER_SECOND),
        Text.of(FactsMsg.MACHINE_PAUSED_WHY),
        Set.of());
  }

  static EventText nodeStarting(NarrationContext context, NodeId node) {
    boolean isNew = context.before().members().isAdding(node);
    return EventText.process(
            node,
            Severity.NORMAL,
            Text.of(isNew ? FactsMsg.NODE_PREPARING : FactsMsg.NODE_STARTING, node),
            Text.of(isNew ? FactsMsg.NODE_PREPARING_WHY : FactsMsg.NODE_STARTING_WHY))
        .withCauses(context.commandAsCause());
  }

  static EventText nodeStarted(NarrationContext context, Fact.NodeStarted f) {
    return EventText.process(
            f.node(),
            Severity.NORMAL,
            Text.of(FactsMsg.NODE_STARTED, f.node(), f.term(), f.lastLogIndex()),
            Text.of(FactsMsg.NODE_STARTED_WHY))
        .withCauses(context.commandAsCause().withLast(reported -> isStartOf(reported, f.node())));
  }

  static EventText startRefused(NarrationContext context, Fact.NodeStartRefused f) {
    return EventText.process(
            f.node(),
            Severity.ABNORMAL,
            Text.of(FactsMsg.NODE_START_REFUSED, f.node(), Phrases.toText(f.explanation())),
            Text.of(FactsMsg.NODE_START_REFUSED_WHY, f.node(), Phrases.toText(f.explanation())))
        .withCauses(context.commandAsCause().withLast(reported -> isStartOf(reported, f.node())));
  }

  private static boolean isStartOf(NarrationHistory.ReportedEvent reported, NodeId node) {
    return reported.fact() instanceof Fact.NodeStarting s && s.node().equals(node);
  }

  static EventText unfrozen(NarrationContext context, NodeId node) {
    return EventText.process(
            node,
            Severity.NORMAL,
            Text.of(FactsMsg.NODE_UNFROZEN, node),
            Text.of(FactsMsg.NODE_UNFROZEN_WHY))
        .withCauses(
            context.commandAsCause().withLast(Fact.NodeFrozen.class, f -> f.node().equals(node)));
  }

  static EventText responsivenessChanged(NarrationContext context, Fact.NodeAnswering f) {
    return f.answers()
        ? EventText.process(
            f.node(),
            Severity.NOTICE,
            Text.of(FactsMsg.NODE_ANSWERS, f.node()),
            Text.of(FactsMsg.NODE_UNFROZEN_WHY))
        : processLost(
            context,
            f.node(),
            FactsMsg.NODE_SILENT,
            FactsMsg.NODE_SILENT,
            FactsMsg.NODE_SILENT_WHY);
  }

  /** Describes a process that has stopped, permanently or temporarily. */
  static EventText processLost(
      NarrationContext context, NodeId node, FactsMsg title, FactsMsg leaderTitle, FactsMsg why) {
    boolean led = node.equals(context.before().service().leader());
    Topology left = context.before().topology().withoutRunning(node);
    return EventText.process(
            node,
            Severity.ABNORMAL,
            Text.of(led ? leaderTitle : title, node),
            Text.of(why, node, left.running().size(), left.voters().size(), left.quorum()))
        .withCauses(context.commandAsCause());
  }

  static EventText diskSpaceChanged(NarrationContext context, Fact.DiskSpace f) {
    long freeKb = f.freeBytes() / BYTES_PER_KB;
    return f.lacksSpace()
        ? EventText.process(
            f.node(),
            Severity.ABNORMAL,
            Text.of(FactsMsg.DISK_FULL, f.node(), f.disk(), freeKb, f.neededBytes() / BYTES_PER_KB),
            Text.of(FactsMsg.DISK_FULL_WHY, f.node()))
        : EventText.process(
                f.node(),
                Severity.NOTICE,
                Text.of(FactsMsg.DISK_FREE, f.node(), f.disk(), freeKb),
                Text.of(FactsMsg.DISK_FREE_WHY, f.node()))
            .withCauses(
                context
                    .causeFinder()
                    .withLast(Fact.DiskSpace.class, full -> full.node().equals(f.node())));
  }

  static EventText died(Fact.NodeDied f) {
    return EventText.process(
        f.node(),
        Severity.ABNORMAL,
        Text.of(FactsMsg.NODE_DIED, f.node(), Phrases.toText(f.explanation())),
        Text.of(FactsMsg.NODE_DIED_WHY));
  }
}
