package io.lifeboat.cluster.process;

import io.lifeboat.cluster.storage.keyvalue.ChangedInMemoryException;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.MarkedState;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.storage.keyvalue.StateSummary;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the console the data for its {@link RemoteReplica}. */
final class ReplicaReporter {
  /**
   * The size of one page. Even with every character escaped, it stays below the limit of a line.
   */
  private static final int PAGE_CHARS = 256 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaReporter.class);
  private final ReplicaProbe probe;
  private final ConsoleChannel console;
  private final Map<String, Optional<Versioned>> watched = new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<MarkedState>> marks = new ConcurrentHashMap<>();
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
      watched.replaceAll((key, sent) -> {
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
    CompletableFuture<MarkedState> state = probe.expectMark(mark);
    marks.put(mark, state);
    state.thenAccept(marked -> console.send(new FromNode.Marked(mark, marked.bytes())));
  }

  void forgetMark(long mark) {
    marks.remove(mark);
    probe.forgetMark(mark);
  }

  CompletableFuture<StateSummary> summarize(long mark) {
    return stateAt(mark).thenApplyAsync(MarkedState::summarize);
  }

  CompletableFuture<List<KeyValueEntry>> read(NodeRequest.ReadMark request) {
    return stateAt(request.mark())
        .thenApplyAsync(state -> state.page(request.leaves(), request.after(), PAGE_CHARS));
  }

  private CompletableFuture<MarkedState> stateAt(long mark) {
    return Objects.requireNonNull(marks.get(mark), "the mark was forgotten");
  }
}
