package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.JournalLife;
import io.lifeboat.cluster.engine.MembershipLife;
import io.lifeboat.cluster.engine.StateCopyLife;
import io.lifeboat.cluster.journal.AcknowledgedState;
import io.lifeboat.cluster.keyvalue.ReplicaView;
import io.lifeboat.cluster.keyvalue.StateTamper;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.node.ProcessLife;
import io.lifeboat.cluster.security.Credentials;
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
sealed class RemoteLife implements ProcessLife {
  private static final long STOP_SECONDS = 20;
  final NodeLine line;
  private final Machine machine;

  private RemoteLife(NodeLine line, Machine machine) {
    this.line = line;
    this.machine = machine;
  }

  static RemoteLife of(Engine engine, NodeLine line, Machine machine) {
    if (engine.has(Engine.Capability.JOURNAL)) {
      return new WithJournal(line, machine);
    }
    return engine.has(Engine.Capability.STATE_COPY)
        ? new WithStateCopy(line, machine)
        : new RemoteLife(line, machine);
  }

  @Override
  public void join(Collection<NodeId> members, @Nullable CommandId cause) {
    line.send(new ToNode.Join(List.copyOf(members), cause));
  }

  @Override
  public void sample() {
    // The process reports on its own, so no requests pile up while it is suspended.
  }

  @Override
  public NodeReport lastReport() {
    return line.report();
  }

  @Override
  public ReplicaView probe() {
    return line.replica;
  }

  @Override
  public List<LinkSuspicion> suspicions(Collection<NodeId> members) {
    return line.status().filter(last -> machine.answers()).stream()
        .flatMap(last -> last.suspicions().stream())
        .filter(link -> members.contains(link.of()))
        .toList();
  }

  @Override
  public void memberIsBack(NodeId member) {
    line.send(new ToNode.MemberIsBack(member));
  }

  @Override
  public CompletableFuture<Optional<StateTamper.Change>> changeSilently(String key, long seed) {
    return line.ask(new NodeRequest.ChangeSilently(key, seed), StateTamper.Change.class)
        .thenApply(Optional::ofNullable);
  }

  @Override
  public void applyNextPutWrongly(@Nullable String key, Consumer<StateTamper.Change> then) {
    line.onAppliedWrongly(then);
    line.send(new ToNode.ApplyWrongly(key));
  }

  @Override
  public CompletableFuture<Boolean> applyRightly() {
    return line.ask(new NodeRequest.ApplyRightly(), Boolean.class);
  }

  @Override
  public Optional<Phrase> whyNot(FaultKind fault) {
    return machine.answers()
        ? Optional.empty()
        : Optional.of(Explanation.HOST_SILENT.of(lastReport().node()));
  }

  @Override
  public boolean knowsLeader() {
    return line.status().filter(FromNode.Status::knowsLeader).isPresent();
  }

  @Override
  public CompletableFuture<?> takeOver() {
    return line.ask(new NodeRequest.TakeOver(), Void.class);
  }

  @Override
  public CompletableFuture<Void> stepDown() {
    return line.ask(new NodeRequest.StepDown(), Void.class);
  }

  @Override
  public CompletableFuture<Void> startElection() {
    return line.ask(new NodeRequest.StartElection(), Void.class);
  }

  @Override
  public void protect(@Nullable Credentials credentials) {
    line.send(new ToNode.Protect(credentials));
  }

  @Override
  public OptionalLong messages() {
    return machine.answers() ? OptionalLong.of(line.received.get()) : OptionalLong.empty();
  }

  @Override
  public void leakMemory() {
    line.send(new ToNode.LeakMemory());
  }

  @Override
  public CompletableFuture<Void> limitFiles() {
    return line.ask(new NodeRequest.LimitFiles(), Void.class);
  }

  @Override
  public CompletableFuture<Phrase> exit() {
    return line.exit;
  }

  @Override
  public void freeze() {
    line.process.signals().accept(Machine.Signal.STOP);
  }

  @Override
  public void unfreeze() {
    line.process.signals().accept(Machine.Signal.CONT);
  }

  @Override
  public void cutOff() {
    line.process.signals().accept(Machine.Signal.KILL);
    line.cutOff();
  }

  @Override
  public CompletableFuture<Void> discard() {
    cutOff();
    return line.exit.thenRun(() -> {});
  }

  /** Lets the process close its files. It is killed if that takes too long. */
  CompletableFuture<Void> stop() {
    line.cutOff();
    unfreeze();
    line.send(new ToNode.Stop());
    return line.exit
        .thenRun(() -> {})
        .orTimeout(STOP_SECONDS, TimeUnit.SECONDS)
        .exceptionallyCompose(late -> discard());
  }

  private static final class WithJournal extends RemoteLife implements JournalLife, MembershipLife {
    /** A generous timeout. The callers of these requests apply shorter ones. */
    private static final long LONG_SECONDS = 600;

    WithJournal(NodeLine line, Machine machine) {
      super(line, machine);
    }

    @Override
    public CompletableFuture<Void> joinAsLearner(
        Collection<NodeId> contacts, @Nullable CommandId cause) {
      return line.ask(
          new NodeRequest.JoinAsLearner(List.copyOf(contacts), cause), Void.class, LONG_SECONDS);
    }

    @Override
    public CompletableFuture<Void> removeMember(NodeId member) {
      return line.ask(new NodeRequest.RemoveMember(member), Void.class, STOP_SECONDS);
    }

    @Override
    public CompletableFuture<Boolean> hasMember(NodeId node) {
      return line.ask(new NodeRequest.HasMember(node), Boolean.class);
    }

    @Override
    public CompletableFuture<List<LogEntry>> readLog(long from, int count) {
      return line.ask(new NodeRequest.ReadLog(from, count), LogEntry[].class).thenApply(List::of);
    }

    @Override
    public CompletableFuture<Compaction.Need> compactionNeed() {
      return line.ask(new NodeRequest.CompactionNeed(), Compaction.Need.class);
    }

    @Override
    public CompletableFuture<Compaction> compact(Compaction.Extent extent) {
      return line.ask(new NodeRequest.Compact(extent), Compaction.class, LONG_SECONDS);
    }

    @Override
    public CompletableFuture<AcknowledgedState.Said> says() {
      return line.ask(new NodeRequest.Says(), AcknowledgedState.Said.class);
    }
  }

  private static final class WithStateCopy extends RemoteLife implements StateCopyLife {
    WithStateCopy(NodeLine line, Machine machine) {
      super(line, machine);
    }

    @Override
    public CompletableFuture<Void> copyStateOf(NodeId donor) {
      return line.ask(new NodeRequest.CopyState(donor), Void.class);
    }
  }
}
