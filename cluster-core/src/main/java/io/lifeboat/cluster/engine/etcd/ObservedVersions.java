package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** What the members answer to {@code /version}. A stopped one keeps its last. Thread-safe. */
final class ObservedVersions {
  /** etcd says the second if it has a leader before every member has told its version. */
  private static final List<String> UNDECIDED = List.of("not_decided", "3.0.0", "");

  private final FactSink facts;
  private Fact.VersionsObserved reported = new Fact.VersionsObserved(Map.of(), null);

  ObservedVersions(FactSink facts) {
    this.facts = facts;
  }

  /**
   * @param leads only a leader speaks for the cluster, because the others may lag
   * @param members empty while they are not known
   */
  synchronized void onAnswer(NodeId node, JsonNode answer, boolean leads, List<NodeId> members) {
    Map<NodeId, String> versions = new HashMap<>(reported.members());
    versions.put(node, answer.path("etcdserver").asString(""));
    if (!members.isEmpty()) {
      versions.keySet().retainAll(members);
    }
    String cluster = answer.path("etcdcluster").asString("");
    Fact.VersionsObserved now =
        new Fact.VersionsObserved(
            versions, leads && !UNDECIDED.contains(cluster) ? cluster : reported.cluster());
    if (!now.equals(reported)) {
      reported = now;
      facts.offer(FactRecord.CONDUCTOR, now);
    }
  }

  synchronized @Nullable String ofCluster() {
    return reported.cluster();
  }
}
