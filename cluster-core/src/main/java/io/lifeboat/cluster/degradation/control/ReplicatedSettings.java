package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.degradation.ActivePolicy;
import io.lifeboat.cluster.degradation.ChosenLevel;
import io.lifeboat.cluster.degradation.OperatorOverride;
import io.lifeboat.cluster.degradation.Setting;
import io.lifeboat.cluster.degradation.SwitchOverride;
import io.lifeboat.cluster.degradation.SwitchSettings;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.gateway.Gateway;
import io.lifeboat.cluster.keyvalue.ChangedInMemoryException;
import io.lifeboat.cluster.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.keyvalue.ReplicaView;
import io.lifeboat.cluster.keyvalue.Versioned;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.text.JsonMappers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Operator settings, stored as entries of the replicated store. They survive restarts and apply to
 * all gateways. They are written through Raft, and read from the replica that has applied the most
 * entries. Confined to the conductor's thread.
 */
public final class ReplicatedSettings {
  /** Keys with this prefix are reserved. Clients cannot write them. */
  public static final String PREFIX = KeyValueEntry.SETTINGS_PREFIX;

  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedSettings.class);
  private static final long WRITE_LIMIT_MS = 3_000;
  private static final long AGAIN_MS = 500;

  final SwitchSettings switches = new SwitchSettings();
  final Setting<ChosenLevel> level = new Setting<>();
  final Setting<ActivePolicy> policy = new Setting<>();

  private final Supplier<List<Replica>> replicas;
  private final Gateway.Sessions sessions;
  private final LongSupplier micros;
  private final Consumer<Runnable> thread;
  private final List<Entry<?>> entries = new ArrayList<>();
  private boolean writing;
  private long lastTryMicros = -AGAIN_MS * 1_000;

  /**
   * @param micros a monotonic clock, in microseconds
   * @param thread runs a task on the conductor's thread
   */
  public ReplicatedSettings(
      Supplier<List<Replica>> replicas,
      Gateway.Sessions sessions,
      LongSupplier micros,
      Consumer<Runnable> thread) {
    this.replicas = replicas;
    this.sessions = sessions;
    this.micros = micros;
    this.thread = thread;
    for (DegradeSwitch name : DegradeSwitch.values()) {
      entries.add(new Entry<>(key(name), SwitchOverride.class, switches.setting(name)));
    }
    entries.add(new Entry<>(PREFIX + "level", ChosenLevel.class, level));
    entries.add(new Entry<>(PREFIX + "policy", ActivePolicy.class, policy));
  }

  private static String key(DegradeSwitch name) {
    return PREFIX + "switch/" + name.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** One setting with its key. */
  private static final class Entry<T extends OperatorOverride> {
    private final String key;
    private final Class<T> type;
    private final Setting<T> setting;
    private long revision = -1;

    Entry(String key, Class<T> type, Setting<T> setting) {
      this.key = key;
      this.type = type;
      this.setting = setting;
    }

    synchronized void resetRevision() {
      revision = -1;
    }

    /**
     * Reads a setting from a replica. Each revision is read once, and older ones are ignored. The
     * versions do not give the order, because a backup brings those of another cluster's log.
     */
    synchronized void update(@Nullable Versioned held) {
      long now = held == null ? 0 : held.revision();
      if (now <= revision) {
        return;
      }
      revision = now;
      if (held == null) {
        setting.updateReplicated(null);
        return;
      }
      try {
        setting.updateReplicated(
            Objects.requireNonNull(
                JsonMappers.ONE_LINE.readValue(held.value(), type), "no setting"));
      } catch (JacksonException | NullPointerException e) {
        LOG.warn("What stands under {} is no setting and is left out", key, e);
      }
    }
  }

  /**
   * Called when the store was replaced by an older one. Its content then applies regardless of the
   * revision.
   */
  public void onStoreReplaced() {
    entries.forEach(Entry::resetRevision);
  }

  /** Writes a setting through Raft. It applies once it is acknowledged. */
  <T extends OperatorOverride> CompletableFuture<OperationResult> write(
      Setting<T> setting, T value) {
    for (Entry<?> entry : entries) {
      if (entry.setting.equals(setting)) {
        return sessions
            .submit(
                new Operation.Put(entry.key, JsonMappers.ONE_LINE.writeValueAsString(value)),
                WRITE_LIMIT_MS)
            .thenApply(
                result -> {
                  // Another gateway may have written after it. The later setting wins.
                  if (result instanceof OperationResult.Ok ok && ok.entry() != null) {
                    entry.update(ok.entry());
                  }
                  return result;
                });
      }
    }
    throw new IllegalArgumentException("No such setting");
  }

  /** Reads the settings from the replicas. */
  void refresh() {
    ReplicaView freshest = null;
    for (Replica replica : replicas.get()) {
      ReplicaView probe = replica.probe();
      if (!probe.isCorrupted() && (freshest == null || probe.lastIndex() > freshest.lastIndex())) {
        freshest = probe;
      }
    }
    if (freshest == null) {
      return;
    }
    for (Entry<?> entry : entries) {
      try {
        entry.update(freshest.get(entry.key));
      } catch (ChangedInMemoryException e) {
        LOG.debug("This replica says nothing of {}", entry.key, e);
        return;
      }
    }
  }

  /** Replicates local settings one at a time. Call it while there is a leader. */
  void reconcile() {
    long now = micros.getAsLong();
    if (writing || now - lastTryMicros < AGAIN_MS * 1_000) {
      return;
    }
    for (Entry<?> entry : entries) {
      if (entry.setting.isLocal()) {
        writing = true;
        lastTryMicros = now;
        replicate(entry).whenComplete((result, error) -> thread.accept(() -> writing = false));
        return;
      }
    }
  }

  private <T extends OperatorOverride> CompletableFuture<?> replicate(Entry<T> entry) {
    T here = entry.setting.unreplicatedValue();
    return here == null ? CompletableFuture.completedFuture(null) : write(entry.setting, here);
  }
}
