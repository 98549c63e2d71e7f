package io.lifeboat.cluster.engine.etcd;

import com.google.common.collect.EvictingQueue;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds members that defragment at the same time. It compares the times in their logs, because the
 * lines of different members may be read in any order. Thread-safe.
 */
final class DefragmentationTracker {
  private static final Pattern LINE =
      Pattern.compile(
          "\"ts\":\"([\\d-]{10}T[\\d:.]+)[^{]*\"msg\":\"(starting|finished) defragment\"");

  /**
   * etcdctl goes on to the next endpoint when one has not answered for five seconds. That overlap
   * is the work of a slow machine, and not of the operator.
   */
  private static final Duration STARTED_TOGETHER = Duration.ofSeconds(2);

  private static final int REMEMBERED = 32;

  private final Map<NodeId, LocalDateTime> started = new HashMap<>();
  private final Queue<Span> finished = EvictingQueue.create(REMEMBERED);
  private final Queue<Span> reported = EvictingQueue.create(REMEMBERED);

  private record Span(NodeId node, LocalDateTime from, LocalDateTime to) {
    boolean overlaps(Span other) {
      return !node.equals(other.node)
          && from.isBefore(other.to)
          && other.from.isBefore(to)
          && Duration.between(from, other.from).abs().compareTo(STARTED_TOGETHER) < 0;
    }
  }

  /**
   * Returns the members whose overlap this line of a log reveals, once for each defragmentation.
   */
  List<NodeId> onLogLine(NodeId node, String line) {
    Matcher entry = LINE.matcher(line);
    return entry.find()
        ? onEntry(node, entry.group(2).equals("starting"), LocalDateTime.parse(entry.group(1)))
        : List.of();
  }

  private synchronized List<NodeId> onEntry(NodeId node, boolean starts, LocalDateTime at) {
    if (starts) {
      started.put(node, at);
      return List.of();
    }
    Span span = new Span(node, started.getOrDefault(node, at), at);
    List<Span> others = finished.stream().filter(span::overlaps).toList();
    finished.add(span);
    List<Span> found =
        Stream.concat(others.stream(), Stream.of(span))
            .filter(each -> !others.isEmpty() && !reported.contains(each))
            .toList();
    reported.addAll(found);
    return found.stream().map(Span::node).toList();
  }
}
