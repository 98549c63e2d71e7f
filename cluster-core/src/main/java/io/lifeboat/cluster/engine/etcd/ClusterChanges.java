package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.NoSuchMemberException;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The calls that change the cluster: its members, its leader and its alarms. Thread-safe. */
record ClusterChanges(EtcdPorts ports, MemberList list, Supplier<Optional<EtcdMember>> leader) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterChanges.class);
  private static final long ANSWER_MS = 10_000;
  private static final long RETRY_MS = 100;

  /** etcd changes its members only when the leader has been connected to them for five seconds. */
  private static final long PATIENCE_MS = 7_000;

  private static final int BALLAST_BYTES = 256 * 1024;
  private static final int MAX_BALLAST_WRITES = 200;

  interface Call<T> {
    T run() throws IOException, InterruptedException;
  }

  /** Runs a call on a new thread. An error that rules out any effect becomes a refusal. */
  static <T> CompletableFuture<T> async(Call<T> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread.ofVirtual()
        .name("etcd-call")
        .start(() -> {
          try {
            result.complete(call.run());
          } catch (EtcdApi.ErrorAnswer e) {
            result.completeExceptionally(
                e.isIndefinite() ? e : new RefusedByNodeException(e.phrase()));
          } catch (IOException | RuntimeException e) {
            result.completeExceptionally(e);
          } catch (InterruptedException e) {
            result.completeExceptionally(e);
            Thread.currentThread().interrupt();
          }
        });
    return result;
  }

  private EtcdMember requireLeader() {
    return leader
        .get()
        .orElseThrow(() -> new RefusedByNodeException(Explanation.NO_LEADER_REACHED.of()));
  }

  private String idOf(NodeId node) {
    return Long.toUnsignedString(
        list.find(node).orElseThrow(() -> new NoSuchMemberException(node)).id());
  }

  /** Repeats a change while etcd refuses it because the cluster is not healthy yet. */
  private void change(Supplier<EtcdMember> via, String call, Map<String, ?> request)
      throws IOException {
    for (long waited = 0; ; waited += RETRY_MS) {
      try {
        EtcdMember member = via.get();
        JsonNode answer = member.api.post("cluster/member/" + call, request, ANSWER_MS);
        list.onOwnChange(list.parse(answer.path("members")), member.lastReport().appliedIndex());
        return;
      } catch (EtcdApi.ErrorAnswer e) {
        if (!e.says("unhealthy cluster") || waited >= PATIENCE_MS) {
          throw e;
        }
        Polling.pause(RETRY_MS);
      }
    }
  }

  CompletableFuture<?> addLearner(NodeId node) {
    return async(() -> {
      if (list.find(node).isEmpty()) {
        change(
            this::requireLeader,
            "add",
            Map.of("peerURLs", List.of(ports.peerUrl(node)), "isLearner", true));
      }
      return node;
    });
  }

  /** Completes when the member votes. etcd refuses to promote it until it has caught up. */
  CompletableFuture<Void> promote(EtcdMember learner) {
    return async(
            () -> {
              while (list.find(learner.node).filter(entry -> !entry.learner()).isEmpty()) {
                if (learner.hasEnded()) {
                  throw new CancellationException("its process has ended");
                }
                try {
                  change(this::requireLeader, "promote", Map.of("ID", idOf(learner.node)));
                } catch (IOException | RefusedByNodeException e) {
                  LOG.debug("{} is not promoted yet: {}", learner.node, e.toString());
                  Polling.pause(RETRY_MS);
                }
              }
              for (long waited = 0;
                  waited < PATIENCE_MS && refusesAsLearner(learner);
                  waited += RETRY_MS) {
                Polling.pause(RETRY_MS);
              }
              return learner;
            })
        .thenRun(() -> {});
  }

  /** A member refuses clients until it has applied its own promotion, a little after the leader. */
  private static boolean refusesAsLearner(EtcdMember member) {
    try {
      return member
          .api
          .post("maintenance/status", Map.of(), ANSWER_MS)
          .path("isLearner")
          .asBoolean(false);
    } catch (IOException e) {
      LOG.debug("{} has not confirmed its promotion: {}", member.node, e.toString());
      return false;
    }
  }

  CompletableFuture<Void> remove(EtcdMember via, NodeId node) {
    return async(
            () -> {
              change(() -> via, "remove", Map.of("ID", idOf(node)));
              return node;
            })
        .thenRun(() -> {});
  }

  /** A linearizable read comes first, so that the list has every change that was committed. */
  CompletableFuture<Boolean> isMember(EtcdMember via, NodeId node) {
    return async(() -> {
      via.api.post("kv/range", Map.of("key", EtcdApi.toBase64("health")), ANSWER_MS);
      list.onOwnChange(
          list.parse(via.api.getAsPeer("members", Map.of(), ANSWER_MS)),
          via.lastReport().appliedIndex());
      return list.find(node).isPresent();
    });
  }

  CompletableFuture<?> moveLeader(NodeId to) {
    return async(() ->
        requireLeader()
            .api
            .post("maintenance/transfer-leadership", Map.of("targetID", idOf(to)), ANSWER_MS));
  }

  /** Overwrites one key, so that a compaction frees the space again. */
  CompletableFuture<Void> fillStore(EtcdMember via, KeyAuditor auditor) {
    KeyValueCall put =
        KeyValueCall.of(
            new Operation.Put(Fact.KeysDeleted.REPORT_KEY, ".".repeat(BALLAST_BYTES)), false);
    return async(
            () -> {
              for (int writes = 0; writes < MAX_BALLAST_WRITES; writes++) {
                try {
                  auditor.send(via.api, put, ANSWER_MS);
                } catch (EtcdApi.ErrorAnswer e) {
                  if (e.says("space exceeded")) {
                    return via;
                  }
                  throw e;
                }
                Polling.pause(RETRY_MS / 4); // etcd measures its size only ten times a second
              }
              throw new ExplainedIOException(Explanation.NO_ANSWER.of());
            })
        .thenRun(() -> {});
  }

  static void disarmSpaceAlarm(EtcdMember member) throws IOException {
    for (JsonNode alarm :
        member
            .api
            .post("maintenance/alarm", Map.of("action", "GET", "alarm", "NOSPACE"), ANSWER_MS)
            .path("alarms")) {
      member.api.post(
          "maintenance/alarm",
          Map.of(
              "action",
              "DEACTIVATE",
              "alarm",
              "NOSPACE",
              "memberID",
              alarm.path("memberID").asString("0")),
          ANSWER_MS);
    }
  }
}
