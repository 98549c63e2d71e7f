package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.degradation.ActivePolicy;
import io.lifeboat.cluster.degradation.ChosenLevel;
import io.lifeboat.cluster.degradation.OperatorOverride;
import io.lifeboat.cluster.degradation.Setting;
import io.lifeboat.cluster.degradation.SwitchOverride;
import io.lifeboat.cluster.degradation.SwitchSettings;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.keyvalue.ChangedInMemoryException;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.JsonMappers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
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
  final Gateway.Sessions sessions;
  private final LongSupplier nowMicros;
  private final Consumer<Runnable> thread;
  private final List<Entry<?>> entries = new ArrayList<>();
  private boolean writing;
  private long lastTryMicros = -AGAIN_MS * 1_000;

  /**
   * @param nowMicros a monotonic clock, in microseconds
   * @param thread runs a task on the conductor's thread
   */
  public ReplicatedSettings(
      Supplier<List<Replica>> replicas,
      Gateway.Sessions sessions,
      LongSupplier nowMicros,
      Consumer<Runnable> thread) {
    this.replicas = replicas;
    this.sessions = sessions;
    this.nowMicros = nowMicros;
    this.thread = thread;
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      entries.add(
          new Entry<>(key(degradeSwitch), SwitchOverride.class, switches.setting(degradeSwitch)));
    }
    entries.add(new Entry<>(PREFIX + "level", ChosenLevel.class, level));
    entries.add(new Entry<>(PREFIX + "policy", ActivePolicy.class, policy));
  }

  private static String key(DegradeSwitch degradeSwitch) {
    return PREFIX + "switch/" + degradeSwitch.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** One setting with its key. */
  private static final class Entry<T extends OperatorOverride> {
    private final String key;
    private final Class<T> type;
    private final Setting<T> setting;
    private final AtomicInteger openWrites = new AtomicInteger();
    private CompletableFuture<?> replicating = CompletableFuture.completedFuture(null);
    private long revision = -1;
    private @Nullable Versioned unreadable;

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
     *
     * @return false if the value is no setting; another copy of that revision may be one
     */
    synchronized boolean update(@Nullable Versioned held) {
      long now = held == null ? 0 : held.revision();
      if (now <= revision) {
        return true;
      }
      if (held != null && held.equals(unreadable)) {
        return false;
      }
      T value = held == null ? null : parse(held.value());
      if (held != null && value == null) {
        unreadable = held;
        return false;
      }
      setting.updateReplicated(value);
      revision = now;
      return true;
    }

    /** Returns false if the text is no setting. */
    boolean setLocally(String json) {
      T value = parse(json);
      if (value != null) {
        setting.setLocally(value);
      }
      return value != null;
    }

    private @Nullable T parse(String json) {
      try {
        return JsonMappers.ONE_LINE.readValue(json, type);
      } catch (JacksonException e) {
        LOG.warn("The value of {} is no setting", key, e);
        return null;
      }
    }

    synchronized long revision() {
      return revision;
    }

    /**
     * Applies a write of this gateway, unless a later one became known meanwhile. Its revision can
     * be lower than before, if the store has lost the key.
     */
    synchronized void onAcknowledged(Versioned written, long revisionWhenSent) {
      if (revision == revisionWhenSent || revision == written.revision()) {
        resetRevision();
      }
      update(written);
    }
  }

  /**
   * Called when the store was replaced by an older one. Its content then applies regardless of the
   * revision.
   */
  void onStoreReplaced() {
    entries.forEach(Entry::resetRevision);
  }

  List<String> keys() {
    return entries.stream().map(entry -> entry.key).toList();
  }

  /** Applies what the store has answered for one of the {@link #keys}. */
  void update(String key, @Nullable Versioned held) {
    for (Entry<?> entry : entries) {
      if (entry.key.equals(key) && !entry.update(held) && held != null) {
        readOtherCopies(entry, held.version());
      }
    }
  }

  /** The values that are not replicated yet, as JSON by their keys. */
  Map<String, String> localValues() {
    Map<String, String> values = new HashMap<>();
    for (Entry<?> entry : entries) {
      OperatorOverride local = entry.setting.unreplicatedValue();
      if (local != null) {
        values.put(entry.key, JsonMappers.ONE_LINE.writeValueAsString(local));
      }
    }
    return values;
  }

  /** Takes over the {@link #localValues} of the last run. */
  public void restoreLocalValues(DataDirectory data) throws IOException {
    Map<String, String> stored = data.localSettings();
    for (Entry<?> entry : entries) {
      String value = stored.get(entry.key);
      if (value != null && !entry.setLocally(value)) {
        throw data.invalidLocalSetting(entry.key, value);
      }
    }
  }

  /**
   * Writes a setting through Raft. It applies once it is acknowledged. It never overlaps with the
   * replication of an older local value, which could overtake it.
   */
  <T extends OperatorOverride> CompletableFuture<OperationResult> write(
      Setting<T> setting, T value) {
    for (Entry<?> entry : entries) {
      if (entry.setting.equals(setting)) {
        entry.openWrites.incrementAndGet();
        return entry
            .replicating
            .thenCompose(_ -> send(entry, value))
            .whenComplete((_, _) -> entry.openWrites.decrementAndGet());
      }
    }
    throw new IllegalArgumentException("No such setting");
  }

  private CompletableFuture<OperationResult> send(Entry<?> entry, OperatorOverride value) {
    String text = JsonMappers.ONE_LINE.writeValueAsString(value);
    long known = entry.revision();
    return sessions
        .submit(new Operation.Put(entry.key, text), WRITE_LIMIT_MS)
        .thenApply(result -> {
          // The answer has the leader's copy of the value, which may be wrong.
          if (result instanceof OperationResult.Ok ok && ok.entry() != null) {
            entry.onAcknowledged(
                new Versioned(text, ok.entry().version(), ok.entry().revision()), known);
          }
          return result;
        });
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
        update(entry.key, freshest.get(entry.key));
      } catch (ChangedInMemoryException e) {
        LOG.debug("This replica says nothing of {}", entry.key, e);
        return;
      }
    }
  }

  /** One replica may have applied this write wrongly. */
  private void readOtherCopies(Entry<?> entry, long version) {
    for (Replica replica : replicas.get()) {
      Versioned copy = replica.probe().isCorrupted() ? null : replica.probe().get(entry.key);
      if (copy != null && copy.version() == version && entry.update(copy)) {
        return;
      }
    }
  }

  /** Replicates local settings one at a time. Call it while there is a leader. */
  void reconcile() {
    long now = nowMicros.getAsLong();
    if (writing || now - lastTryMicros < AGAIN_MS * 1_000) {
      return;
    }
    for (Entry<?> entry : entries) {
      if (entry.openWrites.get() == 0 && entry.setting.isLocal()) {
        writing = true;
        lastTryMicros = now;
        entry.replicating =
            replicate(entry).whenComplete((result, error) -> thread.accept(() -> writing = false));
        return;
      }
    }
  }

  private <T extends OperatorOverride> CompletableFuture<?> replicate(Entry<T> entry) {
    T here = entry.setting.unreplicatedValue();
    return here == null ? CompletableFuture.completedFuture(null) : send(entry, here);
  }
}
