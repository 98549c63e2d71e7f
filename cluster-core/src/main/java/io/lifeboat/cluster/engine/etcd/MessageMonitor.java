package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reports what the messages between members show: votes, heartbeats, round trips, and how far the
 * logs reach. Thread-safe.
 */
final class MessageMonitor {
  private final ClusterNetwork network;
  private final Function<NodeId, @Nullable MemberMonitor> members;
  private final Map<Question, Asked> unanswered = new ConcurrentHashMap<>();

  private record Question(NodeId from, NodeId to, MessageKind kind) {}

  /**
   * @param asker the process that asked, because a later one must not report the answer
   */
  private record Asked(MemberMonitor asker, long term, long sinceNanos) {}

  /**
   * @param members the monitor of a node's running process
   */
  MessageMonitor(ClusterNetwork network, Function<NodeId, @Nullable MemberMonitor> members) {
    this.network = network;
    this.members = members;
  }

  long termOf(NodeId node) {
    MemberMonitor member = members.apply(node);
    return member == null ? 0 : member.report().term();
  }

  void onSent(NodeId from, NodeId to, RaftMessage message) {
    MemberMonitor sender = members.apply(from);
    if (sender == null) {
      return;
    }
    sender.onSent(message);
    MessageKind kind = message.kind();
    if (message.isResponse()) {
      return;
    }
    // A pre-vote names the term that the sender would start.
    Asked asked =
        new Asked(
            sender,
            kind == MessageKind.POLL ? message.term() - 1 : message.term(),
            System.nanoTime());
    Question question = new Question(from, to, kind);
    if (kind == MessageKind.HEARTBEAT) {
      unanswered.putIfAbsent(question, asked);
    } else if (kind == MessageKind.POLL || kind == MessageKind.VOTE) {
      Asked earlier = unanswered.put(question, asked);
      if (earlier != null) {
        reportUnanswered(question, earlier);
      }
    }
    if (kind.isIndividual()) {
      sender.offer(new Fact.MessageSent(from, to, kind, asked.term));
    }
  }

  /** No process has accepted the message. */
  void onRefused(NodeId from, NodeId to, RaftMessage message) {
    onSent(from, to, message);
    if (!message.isResponse()) {
      network.counters().countSent(from, to, message.kind());
      network.counters().countRefused(from, to);
    }
  }

  void onDelivered(NodeId from, NodeId to, RaftMessage message) {
    MemberMonitor receiver = members.apply(to);
    if (receiver == null) {
      return;
    }
    receiver.onReceived(from, message);
    Asked asked =
        message.isResponse() ? unanswered.remove(new Question(to, from, message.kind())) : null;
    if (asked == null) {
      return;
    }
    if (message.kind() == MessageKind.HEARTBEAT) {
      network.counters().recordRoundTrip(to, from, (System.nanoTime() - asked.sinceNanos) / 1_000);
    } else {
      asked.asker.offer(
          new Fact.MessageAnswered(to, from, message.kind(), asked.term, !message.rejects()));
    }
  }

  /** Reports the requests that have waited too long. Call it regularly. */
  void expire() {
    long limit = TimeUnit.MILLISECONDS.toNanos(network.requestTimeoutMs());
    unanswered.forEach((question, asked) -> {
      if (System.nanoTime() - asked.sinceNanos > limit && unanswered.remove(question, asked)) {
        reportUnanswered(question, asked);
      }
    });
  }

  private void reportUnanswered(Question question, Asked asked) {
    NodeId from = question.from;
    NodeId to = question.to;
    if (question.kind != MessageKind.HEARTBEAT) {
      asked.asker.offer(new Fact.MessageUnanswered(from, to, question.kind, asked.term));
    }
    // The faults of links count their own losses. A member that has a leader ignores candidates.
    MemberMonitor callee = members.apply(to);
    if (callee != null
        && network.isFaultFree(from, to)
        && network.isFaultFree(to, from)
        && (question.kind == MessageKind.HEARTBEAT || !callee.isHeardSince(asked.sinceNanos))) {
      network.counters().countUnanswered(from, to);
    }
  }
}
