package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.degradation.gateway.QuotaLimit;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Regularly reads values that change without an event: levels, traffic, digests and suspicions. */
final class ClusterSampler {
  private final ClusterContext context;
  private final Gateway gateway;
  private final FaultLifecycle faults;
  private final DigestSampler digests;
  private final WriteLedger writes;
  private final @Nullable QuotaLimit quota;
  private long lastUsedBytes = -1;
  private long lastTrafficMicros;
  private boolean hadTraffic;
  private long reportedInFlight;
  private Fact.WritesCounted lastCounted = new Fact.WritesCounted(0, 0L, null, null);

  ClusterSampler(
      ClusterContext context,
      Gateway gateway,
      FaultLifecycle faults,
      DigestSampler digests,
      WriteLedger writes,
      @Nullable QuotaLimit quota) {
    this.quota = quota;
    this.writes = writes;
    this.context = context;
    this.gateway = gateway;
    this.faults = faults;
    this.digests = digests;
  }

  void sampleLevels() {
    context.runningProcesses().values().forEach(NodeProcess::sample);
  }

  /** Election timers and their estimates need these reports ten times a second, even when idle. */
  void sampleContacts() {
    context.runningProcesses().values().forEach(NodeProcess::sampleContact);
  }

  void sampleMetrics() {
    gateway.report();
    countWrites();
    long now = context.facts.nowMicros();
    List<LinkCount> counted =
        context.network.counters().drain(List.copyOf(context.network.endpoints()));
    // The first period without messages is reported too, so that the last rate does not stay.
    if (hadTraffic || !counted.isEmpty()) {
      List<LinkTraffic> traffic = counted.stream().map(LinkCount::asTraffic).toList();
      context.facts.offer(
          FactRecord.CONDUCTOR,
          new Fact.Traffic(Math.max(1, (now - lastTrafficMicros) / 1_000), traffic));
    }
    publishInFlight();
    faults.verify(counted, lastTrafficMicros);
    lastTrafficMicros = now;
    hadTraffic = !counted.isEmpty();
  }

  /** Reports the messages in flight, and once more when there are none. */
  void publishInFlight() {
    Fact.MessagesInFlight now = context.network.inFlight();
    if (now.total() > 0 || reportedInFlight > 0) {
      reportedInFlight = now.total();
      context.publish(now, null);
    }
  }

  private void countWrites() {
    Fact.WritesCounted counted = writes.writeCounts();
    if (!counted.equals(lastCounted)) {
      lastCounted = counted;
      context.facts.offer(FactRecord.CONDUCTOR, counted);
    }
    writes.pollBackupCounts().ifPresent(fact -> context.facts.offer(FactRecord.CONDUCTOR, fact));
  }

  void sampleQuota() {
    long used = quota == null ? lastUsedBytes : quota.refresh();
    if (used != lastUsedBytes && context.hasReadyLeader()) {
      lastUsedBytes = used;
      context.facts.offer(FactRecord.CONDUCTOR, new Fact.QuotaUsed(used, context.quota.bytes()));
    }
  }

  void sampleDigests() {
    Map<NodeId, ReplicaView> probes = new HashMap<>();
    context.replicas().forEach(replica -> probes.put(replica.node(), replica.probe()));
    digests.sample(probes).forEach(digest -> context.facts.offer(digest.node().value(), digest));
  }

  void sampleSuspicions() {
    List<NodeId> members = context.members();
    List<LinkSuspicion> links = new ArrayList<>();
    for (NodeProcess process : context.runningProcesses().values()) {
      links.addAll(process.suspicions(members));
    }
    if (!links.isEmpty()) {
      context.publish(new Fact.Suspicions(links), null);
    }
  }
}
