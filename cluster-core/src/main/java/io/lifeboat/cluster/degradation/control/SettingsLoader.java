package io.lifeboat.cluster.degradation.control;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored settings at the start, and again when the store was replaced. Until then, a
 * setting that seems absent may only be unknown, and requests must wait. Confined to the
 * conductor's thread.
 */
final class SettingsLoader {
  private static final long READ_LIMIT_MS = 3_000;

  /** After this long without a leader, the replicas' copies are the best there is. */
  static final long LEADERLESS_MICROS = 5_000_000;

  /** How well the stored settings are known. */
  enum Knowledge {
    NONE(EnumSet.complementOf(EnumSet.of(RequestKind.ADMIN))),
    /** A replica may lack the last change. That is enough for reads, which are as old. */
    FROM_REPLICA(EnumSet.of(RequestKind.WRITE)),
    CONFIRMED(Set.of());

    final ImmutableSet<RequestKind> held;

    Knowledge(Set<RequestKind> held) {
      this.held = ImmutableSet.copyOf(held);
    }
  }

  private final ClusterContext context;
  private final ReplicatedSettings settings;

  private final Gateway.StaleReads replicas;
  private final Runnable onLoaded;
  private Knowledge knowledge;
  private long sinceMicros;
  private CompletableFuture<?> reading = CompletableFuture.completedFuture(null);

  SettingsLoader(
      ClusterContext context,
      ReplicatedSettings settings,
      Gateway.StaleReads replicas,
      Runnable onLoaded) {
    this.context = context;
    this.settings = settings;

    this.replicas = replicas;
    this.onLoaded = onLoaded;
    this.knowledge = context.config.dataDirectory() == null ? Knowledge.CONFIRMED : Knowledge.NONE;
    this.sinceMicros = context.facts.nowMicros();
  }

  Knowledge knowledge() {
    return knowledge;
  }

  void onStoreReplaced() {
    reading.cancel(false);
    settings.onStoreReplaced();
    knowledge = Knowledge.NONE;
    sinceMicros = context.facts.nowMicros();
  }

  /** Starts a reading, if one is needed and possible. */
  void tick() {
    if (knowledge == Knowledge.CONFIRMED || !reading.isDone()) {
      return;
    }
    if (context.hasReadyLeader()) {
      read(get -> settings.sessions.submit(get, READ_LIMIT_MS), Knowledge.CONFIRMED);
    } else if (knowledge == Knowledge.NONE
        && context.facts.nowMicros() - sinceMicros > LEADERLESS_MICROS) {
      read(replicas::read, Knowledge.FROM_REPLICA);
    }
  }

  private void read(
      Function<Operation, CompletableFuture<OperationResult>> source, Knowledge next) {
    Map<String, CompletableFuture<OperationResult>> answers =
        Maps.toMap(settings.keys(), key -> source.apply(new Operation.Get(key)));
    reading =
        Futures.allOf(answers.values().stream())
            .thenRunAsync(
                () -> {
                  if (answers.values().stream().allMatch(answer -> answer.resultNow().isServed())) {
                    answers.forEach(
                        (key, answer) -> settings.update(key, entryOf(answer.resultNow())));
                    knowledge = next;
                    onLoaded.run();
                  }
                },
                context::run);
  }

  private static @Nullable Versioned entryOf(OperationResult served) {
    return served instanceof OperationResult.Ok ok
        ? ok.entry()
        : ((OperationResult.Stale) served).entry();
  }
}
