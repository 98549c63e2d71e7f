package io.lifeboat.cluster.engine.etcd;

import tools.jackson.databind.JsonNode;

/**
 * A member's answer to {@code Status}.
 *
 * @param leader its id; 0 for none
 * @param appliedTerm the term of the last entry that it has applied, which etcd calls raftTerm
 */
record MemberStatus(
    long id,
    long leader,
    long appliedTerm,
    long commitIndex,
    long appliedIndex,
    long revision,
    boolean isLearner,
    boolean isOutOfSpace,
    long storeBytes) {
  static MemberStatus of(JsonNode answer) {
    return new MemberStatus(
        EtcdApi.number(answer.path("header").path("member_id")),
        EtcdApi.number(answer.path("leader")),
        EtcdApi.number(answer.path("raftTerm")),
        EtcdApi.number(answer.path("raftIndex")),
        EtcdApi.number(answer.path("raftAppliedIndex")),
        EtcdApi.number(answer.path("header").path("revision")),
        answer.path("isLearner").asBoolean(false),
        answer.path("errors").toString().contains("NOSPACE"),
        EtcdApi.number(answer.path("dbSize")));
  }

  boolean leads() {
    return leader == id;
  }
}
