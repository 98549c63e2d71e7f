package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports what outside clients do to the keys that a script has written, so that a drill can be
 * scored from its facts. Where their answers do not tell a key's value, it is read. Thread-safe.
 */
final class ScriptedKeys {
  /** For each key between two ticks, so that a busy client cannot flood the facts. */
  static final int MAX_REPORTS = 8;

  private static final int MAX_KEYS = 1_000;

  private final Consumer<Fact> facts;
  private final Gateway.Sessions sessions;
  private final Map<String, Key> keys =
      new HashMap<>(Map.of(Fact.KeysDeleted.REPORT_KEY, new Key()));

  private static final class Key {
    /** Enough to tell any other value from those of the script. */
    int reportedChars = 256;

    int reports;
    boolean isUsedOutside;
    boolean needsReading;
    boolean isBeingRead;

    @Nullable String shorten(@Nullable String value) {
      return value == null || value.codePointCount(0, value.length()) <= reportedChars
          ? value
          : value.substring(0, value.offsetByCodePoints(0, reportedChars));
    }

    /** An open read may have missed the write. */
    void onWritten() {
      needsReading |= isBeingRead;
    }
  }

  ScriptedKeys(Consumer<Fact> facts, Gateway.Sessions sessions) {
    this.facts = facts;
    this.sessions = sessions;
  }

  synchronized void onCommand(Command command, Actor actor) {
    if (command instanceof LogbookCommand.BeginDrill) {
      // Facts from the briefing do not count, but what it has left in the store does.
      keys.values().forEach(key -> key.needsReading |= key.isUsedOutside);
    } else if (command instanceof OperatorCommand.ClientWrite write
        && actor == Actor.SCRIPT
        && keys.size() < MAX_KEYS) {
      Key key = keys.computeIfAbsent(write.key(), _ -> new Key());
      key.reportedChars = Math.max(key.reportedChars, write.value().length() + 1);
    }
  }

  synchronized void onWrittenByCommand(String name) {
    Key key = keys.get(name);
    if (key != null) {
      key.onWritten();
    }
  }

  synchronized void onWrittenOutside(Operation write, OperationResult result) {
    Key key = keys.get(write.key());
    if (key == null
        || result instanceof OperationResult.Fail
        || (result instanceof OperationResult.Ok ok && ok.entry() == null)) {
      return;
    }
    key.isUsedOutside = true;
    key.onWritten();
    if (result instanceof OperationResult.Ok && key.reports++ < MAX_REPORTS) {
      facts.accept(new Fact.KeyChanged(write.key(), key.shorten(write.putValue()), true));
    } else {
      key.needsReading = true;
    }
  }

  /** Call this a few times a second. */
  void tick() {
    beginReads()
        .forEach((name, key) ->
            sessions
                .submit(new Operation.Get(name), ClusterNetwork.CLIENT_TIMEOUT_MS)
                .thenAccept(result -> onRead(name, key, result)));
  }

  private synchronized Map<String, Key> beginReads() {
    Map<String, Key> due = new HashMap<>();
    keys.forEach((name, key) -> {
      key.reports = 0;
      if (key.needsReading && !key.isBeingRead) {
        key.needsReading = false;
        key.isBeingRead = true;
        due.put(name, key);
      }
    });
    return due;
  }

  private synchronized void onRead(String name, Key key, OperationResult result) {
    key.isBeingRead = false;
    if (!key.needsReading && result instanceof OperationResult.Ok(Versioned entry, _, _)) {
      facts.accept(
          new Fact.KeyChanged(name, entry == null ? null : key.shorten(entry.value()), false));
    } else {
      key.needsReading = true;
    }
  }
}
