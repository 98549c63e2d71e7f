package io.lifeboat.cluster.process;

import io.lifeboat.cluster.keyvalue.ChangedInMemoryException;
import io.lifeboat.cluster.keyvalue.ChecksummedEntry;
import io.lifeboat.cluster.keyvalue.MarkedState;
import io.lifeboat.cluster.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the console the data for its {@link RemoteReplica}. */
final class ReplicaReporter {
  /**
   * The size of one part. Even with every character escaped, a part stays below the line length
   * limit.
   */
  private static final int PART_CHARS = 128 * 1024;

  private static final int ENTRY_CHARS = 80;
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaReporter.class);
  private final ReplicaProbe probe;
  private final ConsoleChannel console;
  private final Map<String, Optional<Versioned>> watched = new ConcurrentHashMap<>();
  private long digestsUpTo;

  ReplicaReporter(ReplicaProbe probe, ConsoleChannel console) {
    this.probe = probe;
    this.console = console;
    probe.onCorruption(change -> console.send(new FromNode.FoundChanged(change)));
  }

  void watch(String key) {
    watched.put(key, Optional.empty());
  }

  void sendChangedValues() {
    try {
      watched.replaceAll(
          (key, sent) -> {
            Optional<Versioned> now = Optional.ofNullable(probe.get(key));
            if (!now.equals(sent)) {
              console.send(new FromNode.Value(key, now.orElse(null)));
            }
            return now;
          });
    } catch (ChangedInMemoryException e) {
      LOG.trace("A damaged replica reports no values", e);
    }
  }

  Map<Long, Long> newDigests() {
    Map<Long, Long> digests = probe.digestsAfter(digestsUpTo);
    digestsUpTo = digests.keySet().stream().reduce(digestsUpTo, Math::max);
    return digests;
  }

  void expectMark(long mark) {
    probe.expectMark(mark).thenAcceptAsync(state -> send(mark, state));
  }

  private void send(long mark, MarkedState state) {
    List<FromNode.Stored> part = new ArrayList<>();
    int chars = 0;
    try {
      for (Map.Entry<String, ChecksummedEntry> each : state.entries().entrySet()) {
        part.add(new FromNode.Stored(each.getKey(), each.getValue()));
        chars += ENTRY_CHARS + each.getKey().length() + each.getValue().entry().value().length();
        if (chars >= PART_CHARS) {
          console.send(new FromNode.MarkPart(mark, part));
          part.clear();
          chars = 0;
          console.awaitCapacity();
        }
      }
      console.send(new FromNode.MarkPart(mark, part));
      console.send(
          new FromNode.MarkEnd(mark, state.index(), state.runningDigest(), state.entries().size()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
