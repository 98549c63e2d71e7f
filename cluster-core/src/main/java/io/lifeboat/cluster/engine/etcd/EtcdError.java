package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The errors that a read, a write, a change of members or a leader transfer can get, grouped by
 * what they mean to an operator. The texts are those of {@code api/v3rpc/rpctypes/error.go}, the
 * Raft library and gRPC. They decide, because the codes differ between versions. The first match
 * counts.
 */
enum EtcdError {
  NO_SPACE(Effect.NONE, Explanation.ETCD_NO_SPACE, "database space exceeded"),
  CORRUPT(Effect.NONE, Explanation.ETCD_CORRUPT, "corrupt cluster"),
  NO_CREDENTIALS(
      Effect.NONE,
      Explanation.ETCD_NO_CREDENTIALS,
      "user name is empty",
      "user name not found",
      "etcdserver: permission denied",
      "authentication failed",
      "invalid auth token",
      "revision of auth store is old"),
  BUSY(Effect.NONE, Explanation.ETCD_BUSY, "too many requests"),
  TOO_LARGE(
      Effect.NONE,
      Explanation.ETCD_TOO_LARGE,
      "request is too large",
      "too many operations in txn request"),
  INVALID(
      Effect.NONE,
      Explanation.ETCD_INVALID,
      "key is not provided",
      "key not found",
      "value is provided",
      "lease is provided",
      "requested lease not found",
      "duplicate key given in txn request",
      "invalid sort option",
      "invalid client api version",
      "given member URLs are invalid",
      "cluster ID mismatch"),
  NO_REVISION(
      Effect.NONE,
      Explanation.ETCD_NO_REVISION,
      "required revision has been compacted",
      "required revision is a future revision"),
  NO_LEADER(Effect.NONE, Explanation.ETCD_NO_LEADER, "no leader", "raft proposal dropped"),
  WRONG_MEMBER(
      Effect.NONE,
      Explanation.ETCD_WRONG_MEMBER,
      "not leader",
      "not capable",
      "rpc not supported for learner"),
  UNHEALTHY(Effect.NONE, Explanation.ETCD_UNHEALTHY, "unhealthy cluster"),
  TOO_FEW_STARTED(Effect.NONE, Explanation.ETCD_TOO_FEW_STARTED, "not enough started members"),
  MEMBER_EXISTS(
      Effect.NONE,
      Explanation.ETCD_MEMBER_EXISTS,
      "member ID already exist",
      "Peer URLs already exists"),
  NO_SUCH_MEMBER(Effect.NONE, Explanation.ETCD_NO_SUCH_MEMBER, "member not found"),
  LEARNER_BEHIND(Effect.NONE, Explanation.ETCD_LEARNER_BEHIND, "which is in sync with leader"),
  NOT_A_LEARNER(Effect.NONE, Explanation.ETCD_NOT_A_LEARNER, "can only promote a learner member"),
  TOO_MANY_LEARNERS(Effect.NONE, Explanation.ETCD_TOO_MANY_LEARNERS, "too many learner members"),
  BAD_TRANSFEREE(Effect.NONE, Explanation.ETCD_BAD_TRANSFEREE, "bad leader transferee"),
  TIMED_OUT(
      Effect.NOT_KNOWN,
      Explanation.ETCD_TIMED_OUT,
      "request timed out",
      "context deadline exceeded"),
  INTERRUPTED(
      Effect.NOT_KNOWN,
      Explanation.ETCD_INTERRUPTED,
      "leader changed",
      "server stopped",
      "raft: stopped",
      "request cancel",
      "context canceled"),
  OTHER_REFUSAL(Effect.NONE, Explanation.ETCD_REFUSED),
  OTHER(Effect.NOT_KNOWN, Explanation.ETCD_OTHER_ERROR);

  /** The codes with which gRPC rejects a request as such, from INVALID_ARGUMENT on. */
  private static final Set<Integer> REFUSING_CODES = Set.of(3, 5, 6, 7, 9, 11, 12, 16);

  private final Effect effect;
  private final Explanation explanation;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> texts;

  /** What a request has changed when it gets the error. */
  private enum Effect {
    NONE,
    NOT_KNOWN
  }

  EtcdError(Effect effect, Explanation explanation, String... texts) {
    this.effect = effect;
    this.explanation = explanation;
    this.texts = List.of(texts);
  }

  /**
   * @param code that of gRPC; 0 if the answer has none
   */
  static EtcdError of(int code, String text) {
    return Stream.of(values())
        .filter(error -> error.texts.stream().anyMatch(text::contains))
        .findFirst()
        .orElse(REFUSING_CODES.contains(code) ? OTHER_REFUSAL : OTHER);
  }

  /** Whether the request certainly had no effect. */
  boolean isDefinite() {
    return effect == Effect.NONE;
  }

  /** The sentence, which quotes etcd. */
  Phrase describe(String text) {
    return this == NO_SPACE ? explanation.of() : explanation.of(text);
  }
}
