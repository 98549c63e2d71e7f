package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.engine.StateCopyingNodeProcess;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.node.ExternalNodeProcess;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node in another process. Kill is SIGKILL, and freeze is SIGSTOP. */
sealed class RemoteNodeProcess implements ExternalNodeProcess {
  private static final long STOP_SECONDS = 20;

  /** A generous timeout. Callers that need a shorter one apply it. */
  private static final long LONG_SECONDS = 600;

  /** The node itself gives up a copy that makes no progress. */
  private static final long COPY_SECONDS = 3_600;

  final NodeChannel channel;
  private final Machine machine;

  private RemoteNodeProcess(NodeChannel channel, Machine machine) {
    this.channel = channel;
    this.machine = machine;
  }

  static RemoteNodeProcess of(Engine engine, NodeChannel channel, Machine machine) {
    if (engine.has(Engine.Capability.JOURNAL)) {
      return new WithJournal(channel, machine);
    }
    return engine.has(Engine.Capability.STATE_COPY)
        ? new WithStateCopy(channel, machine)
        : new RemoteNodeProcess(channel, machine);
  }

  @Override
  public void join(Collection<NodeId> members, @Nullable CommandId cause) {
    channel.send(new ToNode.Join(List.copyOf(members), cause));
  }

  @Override
  public void sample() {
    // The process reports on its own, so no requests pile up while it is suspended.
  }

  @Override
  public NodeReport lastReport() {
    return channel.report();
  }

  @Override
  public ReplicaView probe() {
    return channel.replica;
  }

  @Override
  public long catchUpProgress() {
    return channel.status().map(FromNode.Status::catchUpProgress).orElse(0L);
  }

  @Override
  public List<LinkSuspicion> suspicions(Collection<NodeId> members) {
    return channel.status().filter(last -> machine.isResponding()).stream()
        .flatMap(last -> last.suspicions().stream())
        .filter(link -> members.contains(link.of()))
        .toList();
  }

  @Override
  public void reconnectMember(NodeId member) {
    channel.send(new ToNode.MemberIsBack(member));
  }

  @Override
  public CompletableFuture<Optional<StateCorruptor.Change>> corruptValue(
      String key, @Nullable String value, long seed) {
    return channel
        .request(new NodeRequest.ChangeSilently(key, value, seed), StateCorruptor.Change.class)
        .thenApply(Optional::ofNullable);
  }

  @Override
  public void corruptNextPut(@Nullable String key, Consumer<StateCorruptor.Change> then) {
    channel.onWriteCorrupted(then);
    channel.send(new ToNode.ApplyWrongly(key));
  }

  @Override
  public CompletableFuture<Boolean> cancelPutCorruption() {
    return channel.request(new NodeRequest.ApplyRightly(), Boolean.class);
  }

  @Override
  public CompletableFuture<Long> apply(NodeEffect effect, long amount) {
    NodeRequest request = new NodeRequest.ApplyEffect(effect.word(), amount);
    return channel.request(request, Long.class, LONG_SECONDS);
  }

  @Override
  public Optional<Phrase> refusalReason(FaultKind fault) {
    return machine.isResponding()
        ? Optional.empty()
        : Optional.of(Explanation.HOST_SILENT.of(lastReport().node()));
  }

  @Override
  public boolean hasKnownLeader() {
    return channel.status().filter(FromNode.Status::knowsLeader).isPresent();
  }

  @Override
  public CompletableFuture<?> acquireLeadership() {
    return channel.request(new NodeRequest.TakeOver(), Void.class);
  }

  @Override
  public CompletableFuture<Void> stepDown() {
    return channel.request(new NodeRequest.StepDown(), Void.class);
  }

  @Override
  public CompletableFuture<Void> startElection() {
    return channel.request(new NodeRequest.StartElection(), Void.class);
  }

  @Override
  public void setCredentials(@Nullable Credentials credentials) {
    channel.send(new ToNode.Protect(credentials));
  }

  @Override
  public OptionalLong sentMessageCount() {
    return machine.isResponding() ? OptionalLong.of(channel.received.get()) : OptionalLong.empty();
  }

  @Override
  public CompletableFuture<Phrase> onExit() {
    return channel.exit;
  }

  @Override
  public void freeze() {
    channel.process.signals().accept(Machine.Signal.STOP);
  }

  @Override
  public void unfreeze() {
    channel.process.signals().accept(Machine.Signal.CONT);
  }

  @Override
  public CompletableFuture<Void> discard() {
    channel.process.signals().accept(Machine.Signal.KILL);
    channel.ignoreFurtherFacts();
    return channel.exit.thenRun(() -> {});
  }

  /** Lets the process close its files. It is killed if that takes too long. */
  CompletableFuture<Void> stop() {
    channel.ignoreFurtherFacts();
    unfreeze();
    channel.send(new ToNode.Stop());
    return channel
        .exit
        .thenRun(() -> {})
        .orTimeout(STOP_SECONDS, TimeUnit.SECONDS)
        .exceptionallyCompose(late -> discard());
  }

  private static final class WithJournal extends RemoteNodeProcess
      implements JournaledNodeProcess, ReconfigurableNodeProcess {
    WithJournal(NodeChannel channel, Machine machine) {
      super(channel, machine);
    }

    @Override
    public CompletableFuture<Void> joinAsLearner(
        Collection<NodeId> contacts, @Nullable CommandId cause) {
      return channel.request(
          new NodeRequest.JoinAsLearner(List.copyOf(contacts), cause), Void.class, LONG_SECONDS);
    }

    @Override
    public CompletableFuture<Void> removeMember(NodeId member) {
      return channel.request(new NodeRequest.RemoveMember(member), Void.class, STOP_SECONDS);
    }

    @Override
    public CompletableFuture<Boolean> hasMember(NodeId node) {
      return channel.request(new NodeRequest.HasMember(node), Boolean.class);
    }

    @Override
    public CompletableFuture<List<LogEntry>> readLog(long from, int count) {
      return channel
          .request(new NodeRequest.ReadLog(from, count), LogEntry[].class)
          .thenApply(List::of);
    }

    @Override
    public CompletableFuture<Compaction.Need> compactionNeed() {
      return channel.request(new NodeRequest.CompactionNeed(), Compaction.Need.class);
    }

    @Override
    public CompletableFuture<Long> prepareCompaction(Compaction.Extent extent) {
      return channel.request(new NodeRequest.PrepareCompaction(extent), Long.class, LONG_SECONDS);
    }

    @Override
    public CompletableFuture<Compaction> compact() {
      return channel.request(new NodeRequest.Compact(), Compaction.class, LONG_SECONDS);
    }

    @Override
    public CompletableFuture<AcknowledgedState.State> acknowledgedVote() {
      return channel.request(new NodeRequest.Says(), AcknowledgedState.State.class);
    }
  }

  private static final class WithStateCopy extends RemoteNodeProcess
      implements StateCopyingNodeProcess {
    WithStateCopy(NodeChannel channel, Machine machine) {
      super(channel, machine);
    }

    @Override
    public CompletableFuture<Void> copyStateOf(NodeId donor) {
      return channel.request(new NodeRequest.CopyState(donor), Void.class, COPY_SECONDS);
    }

    @Override
    public CompletableFuture<Void> withholdState(boolean withheld) {
      return channel.request(new NodeRequest.WithholdState(withheld), Void.class);
    }
  }
}
