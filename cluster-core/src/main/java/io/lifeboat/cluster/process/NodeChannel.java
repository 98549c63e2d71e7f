package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.detection.files.StartCheck;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.network.MessageEnvelope;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The console's end of the channel to one process. It sends requests and dispatches incoming
 * messages.
 */
final class NodeChannel {
  private static final long ANSWER_SECONDS = 5;
  final CompletableFuture<Integer> opened = new CompletableFuture<>();
  final RemoteReplica replica = new RemoteReplica(this);
  final AtomicLong received = new AtomicLong();
  final Machine.StartedProcess process;
  final CompletableFuture<Phrase> exit;
  private final ClusterContext context;
  private final LeaderListener leaders;
  private final Consumer<Fact.ConnectionRefused> refusals;
  private final Map<Long, CompletableFuture<String>> asked = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();
  private volatile NodeReport report;
  private volatile FromNode.@Nullable Status status;
  private volatile Consumer<StateCorruptor.Change> whenWrong = change -> {};
  private volatile @Nullable Phrase broken;
  private boolean cutOff;
  private long sequence;

  NodeChannel(
      NodeId node,
      Machine machine,
      ClusterContext context,
      LeaderListener leaders,
      Consumer<Fact.ConnectionRefused> refusals)
      throws IOException {
    this.context = context;
    this.leaders = leaders;
    this.refusals = refusals;
    report = new NodeReport(node, NodeStatus.STARTING, Role.INACTIVE, 0, null, 0, 0, 0);
    process =
        machine.start(
            node,
            context.quota.nodeHeapBytes(),
            line -> receive(LineJson.read(line, FromNode.class)));
    exit = process.exit().thenApply(reason -> Objects.requireNonNullElse(broken, reason));
    exit.thenAccept(reason -> {
      opened.completeExceptionally(new ExplainedIOException(reason));
      asked
          .values()
          .forEach(answer ->
              answer.completeExceptionally(
                  new ExplainedIOException(Explanation.PROCESS_ENDED.of())));
    });
  }

  void send(ToNode message) {
    process.input().accept(LineJson.write(message));
  }

  <T> CompletableFuture<T> request(NodeRequest request, Class<T> result) {
    return request(request, result, ANSWER_SECONDS);
  }

  <T> CompletableFuture<T> request(NodeRequest request, Class<T> result, long seconds) {
    long id = ids.incrementAndGet();
    CompletableFuture<String> answer = new CompletableFuture<>();
    asked.put(id, answer);
    send(new ToNode.Ask(id, request));
    return answer
        .orTimeout(seconds, TimeUnit.SECONDS)
        .whenComplete((json, error) -> asked.remove(id))
        .thenApply(json -> LineJson.read(json, result));
  }

  NodeReport report() {
    return report;
  }

  Optional<FromNode.Status> status() {
    return Optional.ofNullable(status);
  }

  void onWriteCorrupted(Consumer<StateCorruptor.Change> listener) {
    whenWrong = listener;
  }

  /** Ignores later facts, so that none follows the fact that reports the end of the process. */
  synchronized void ignoreFurtherFacts() {
    cutOff = true;
  }

  private void receive(FromNode message) {
    received.incrementAndGet();
    switch (message) {
      case FromNode.Opened(int port) -> opened.complete(port);
      case FromNode.NotOpened(Phrase reason, boolean damaged) ->
          opened.completeExceptionally(
              damaged
                  ? new StartCheck.DamagedFilesException(reason)
                  : new ExplainedIOException(reason));
      case FromNode.Broken(Phrase reason) -> broken = reason;
      case FromNode.Observed(FactRecord fact) -> onFact(fact);
      case FromNode.Status next -> {
        status = next;
        report = next.report();
        replica.update(next);
        next.counts().forEach(context.network::addCounts);
      }
      case FromNode.MayPass(long number, MessageEnvelope passage) -> {
        if (!context.network.transmit(
            passage, () -> send(new ToNode.Decided(number, true)), () -> {})) {
          send(new ToNode.Decided(number, false));
        }
      }
      case FromNode.Value value -> replica.update(value);
      case FromNode.Marked marked -> replica.update(marked);
      case FromNode.FoundChanged found -> replica.update(found);
      case FromNode.AppliedWrongly(StateCorruptor.Change change) -> whenWrong.accept(change);
      case FromNode.Answer(long id, String json) -> pendingResponse(id).complete(json);
      case FromNode.Failed failed ->
          pendingResponse(failed.id())
              .completeExceptionally(failed.failure().toException(failed.message()));
    }
  }

  private CompletableFuture<String> pendingResponse(long id) {
    return asked.getOrDefault(id, new CompletableFuture<>());
  }

  private synchronized void onFact(FactRecord record) {
    if (cutOff) {
      return;
    }
    if (record.sequence() > sequence + 1) {
      context.publish(new Fact.FactsDropped(record.sequence() - sequence - 1), null);
    }
    sequence = record.sequence();
    if (record.fact() instanceof Fact.ConnectionRefused refused) {
      refusals.accept(refused);
      return;
    }
    context.facts.offerAt(record.atMicros(), record.observer(), record.cause(), record.fact());
    switch (record.fact()) {
      case Fact.LeaderElected f -> leaders.onElected(f.node(), f.term());
      case Fact.LeaderReady f -> leaders.onReady(f.node(), f.term());
      case Fact.SteppedDown f -> leaders.onLeadershipLost(f.node(), f.term());
      case Fact.RecordWithheld f -> leaders.onRecordWithheld(f.node());
      case Fact.RoleChanged f -> {
        NodeReport last = report;
        report =
            new NodeReport(
                f.node(),
                last.status(),
                f.role(),
                f.term(),
                last.leader(),
                last.commitIndex(),
                last.appliedIndex(),
                last.lastLogIndex());
      }
      default -> {
        // Only fact listeners need the other facts.
      }
    }
  }
}
