package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Deletes the keys that the load wrote in earlier runs, which a kept store or a backup still holds.
 * The requests bypass the gateway and the checks, because they are not client operations.
 *
 * @param thread that of the backups, because a write would disturb a restore
 */
record OldLoadKeys(ClientRequests requests, SerialExecutor thread) {
  /** A run is named after its start: milliseconds in base 36, which start with k from 2019 on. */
  private static final Pattern KEY =
      Pattern.compile(Fact.KeysDeleted.LOAD_PREFIX + "[k-z][0-9a-z]{7}/k\\d+");

  /** A user may have chosen such a name too, so the value must also be one of the load's. */
  private static final Pattern VALUE = Pattern.compile("(?=.{16})\\d+\\.+");

  static boolean isOld(String key, String loadPrefix) {
    return KEY.matcher(key).matches() && !key.startsWith(loadPrefix);
  }

  CompletableFuture<Outcome> delete() {
    return CompletableFuture.supplyAsync(this::deleteAll, thread)
        .exceptionally(
            error -> new Outcome.Info(Explanation.INTERRUPTED.of(Outcomes.reasonOf(error))));
  }

  private Outcome deleteAll() {
    // A leader that answers a read has applied its log, so its list of keys is complete.
    OperationResult read =
        thread.environment().join(send(new Operation.Get(Fact.KeysDeleted.LOAD_PREFIX)));
    if (!(read instanceof OperationResult.Ok ok)) {
      return Outcomes.of(read);
    }
    NodeHandle leader = requests.context().nodeHandle(ok.leader());
    NodeProcess process = leader.process();
    if (process == null) {
      return Outcomes.unavailable(leader).resultNow();
    }
    Set<String> audited = requests.writes().writtenKeys();
    long deleted = 0;
    for (List<String> page = list(process.probe(), "");
        !page.isEmpty();
        page = list(process.probe(), page.getLast())) {
      List<CompletableFuture<OperationResult>> answers =
          page.stream()
              .filter(key -> isOld(key, requests.loadPrefix()) && !audited.contains(key))
              .map(this::deleteIfWrittenByLoad)
              .toList();
      for (CompletableFuture<OperationResult> answer : answers) {
        OperationResult result = thread.environment().join(answer);
        if (!(result instanceof OperationResult.Ok done)) {
          return new Outcome.Info(Explanation.INTERRUPTED.of(Outcomes.of(result).explanation()));
        }
        deleted += done.entry() == null ? 0 : 1;
      }
    }
    return deleted == 0
        ? new Outcome.Fail(FailReason.NOTHING_TO_DO, Explanation.NO_OLD_LOAD.of())
        : new Outcome.Ok(Explanation.OLD_LOAD_DELETED.of(deleted));
  }

  private List<String> list(ReplicaView replica, String after) {
    Environment environment = thread.environment();
    CompletableFuture<Excerpt> excerpt =
        replica.excerpt(
            new Excerpt.Query(0, List.of(), List.of(Fact.KeysDeleted.LOAD_PREFIX), after));
    return environment
        .join(environment.orTimeout(excerpt, Duration.ofMillis(ClusterNetwork.CLIENT_TIMEOUT_MS)))
        .listed();
  }

  /** The result has an entry only if the key was deleted. */
  private CompletableFuture<OperationResult> deleteIfWrittenByLoad(String key) {
    return send(new Operation.Get(key))
        .thenCompose(read -> {
          if (!(read instanceof OperationResult.Ok(Versioned entry, NodeId node, long term))) {
            return CompletableFuture.completedFuture(read);
          }
          if (entry == null || !VALUE.matcher(entry.value()).matches()) {
            return CompletableFuture.completedFuture(new OperationResult.Ok(null, node, term));
          }
          requests.operations().leaveOut(key);
          return send(new Operation.Delete(key));
        });
  }

  private CompletableFuture<OperationResult> send(Operation operation) {
    return requests.client().submit(operation, ClusterNetwork.CLIENT_TIMEOUT_MS);
  }
}
