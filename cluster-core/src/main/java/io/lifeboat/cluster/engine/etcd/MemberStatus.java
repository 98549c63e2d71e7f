package io.lifeboat.cluster.engine.etcd;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A member's answer to {@code Status}.
 *
 * @param leader its id; 0 for none
 * @param appliedTerm the term of the last entry that it has applied, which etcd calls raftTerm
 * @param alarms null if etcd shows its store only to a client with credentials; the revision and
 *     the size are then the last known ones
 */
record MemberStatus(
    long id,
    long leader,
    long appliedTerm,
    long commitIndex,
    long appliedIndex,
    long revision,
    @Nullable List<String> alarms,
    long storeBytes) {
  private static final MemberStatus NONE = new MemberStatus(0, 0, 0, 0, 0, 0, null, 0);

  /**
   * Asks a member. Since 3.5, that may need credentials, but its Raft state stays public.
   *
   * @param last its previous answer, or null
   */
  static MemberStatus ask(EtcdApi api, @Nullable MemberStatus last, long timeoutMs)
      throws IOException {
    try {
      return of(api.post("maintenance/status", Map.of(), timeoutMs));
    } catch (EtcdApi.ErrorAnswer e) {
      if (e.error() != EtcdError.NO_CREDENTIALS) {
        throw e;
      }
      return ofRaft(
          api.get("debug/vars", timeoutMs).path("raft.status"), last == null ? NONE : last);
    }
  }

  static MemberStatus of(JsonNode answer) {
    return new MemberStatus(
        EtcdApi.number(answer.path("header").path("member_id")),
        EtcdApi.number(answer.path("leader")),
        EtcdApi.number(answer.path("raftTerm")),
        EtcdApi.number(answer.path("raftIndex")),
        EtcdApi.number(answer.path("raftAppliedIndex")),
        EtcdApi.number(answer.path("header").path("revision")),
        answer
            .path("errors")
            .valueStream()
            .map(error -> error.asString("").strip())
            .filter(error -> error.contains("alarm:"))
            .toList(),
        EtcdApi.number(answer.path("dbSize")));
  }

  /** A leader that has applied its whole log has applied an entry of its term. */
  private static MemberStatus ofRaft(JsonNode raft, MemberStatus last) {
    String id = raft.path("id").asString("");
    long applied = EtcdApi.number(raft.path("applied"));
    JsonNode lastIndex = raft.path("progress").path(id).path("match");
    boolean hasAppliedAll = !lastIndex.isMissingNode() && applied >= EtcdApi.number(lastIndex);
    return new MemberStatus(
        Long.parseUnsignedLong(id, 16),
        Long.parseUnsignedLong(raft.path("lead").asString("0"), 16),
        hasAppliedAll ? EtcdApi.number(raft.path("term")) : last.appliedTerm,
        EtcdApi.number(raft.path("commit")),
        applied,
        last.revision,
        null,
        last.storeBytes);
  }

  boolean leads() {
    return leader == id;
  }
}
