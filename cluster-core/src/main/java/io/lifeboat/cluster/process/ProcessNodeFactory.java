package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.detection.files.StartCheck;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Host;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.Binding;
import io.lifeboat.cluster.network.NetworkMap;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.NodeHandle.WipeRequest;
import io.lifeboat.cluster.node.SecurityPolicy;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates each node as a separate process, here or on its host, and sends configuration changes to
 * the processes.
 */
public final class ProcessNodeFactory implements NodeFactory {
  private static final long OPEN_SECONDS = 120;
  private final ClusterContext context;
  private final LeaderListener leaders;
  private final Predicate<SwitchName> isOn;
  private final StartCheck check;
  private final SecurityPolicy security;
  private final long originNanos;
  private final Map<Host, RemoteMachine> hosts = new ConcurrentHashMap<>();
  private final Map<NodeId, Machine> filesAt = new ConcurrentHashMap<>();
  private final Map<NodeChannel, Machine> lines = new ConcurrentHashMap<>();

  /**
   * Limits the processes that start here at once. With few cores a quorum starts first, so that its
   * election timeout passes while the others start.
   */
  private final Semaphore starts;

  private @Nullable Machine localMachine;
  private List<ToNode> sent = List.of();
  private boolean closed;

  public ProcessNodeFactory(
      ClusterContext context,
      LeaderListener leaders,
      Predicate<SwitchName> isOn,
      StartCheck check,
      SecurityPolicy security) {
    this.context = context;
    this.leaders = leaders;
    this.isOn = isOn;
    this.check = check;
    this.security = security;
    int cores = Runtime.getRuntime().availableProcessors();
    this.starts = new Semaphore(Math.max(cores, Quorum.of(context.config.size())), true);
    this.originNanos = System.nanoTime() - context.facts.nowMicros() * 1_000;
    context.network.onChange(this::broadcastConfiguration);
    context.publish(new Fact.NodesHosted(context.config.hosting().names()), null);
  }

  @Override
  public NodeProcess open(NodeHandle handle, @Nullable CommandId cause, Consumer<Phrase> whenDead)
      throws IOException {
    Optional<Host> host = context.config.hosting().of(handle.node());
    if (host.isEmpty()) {
      check.beforeStart(handle, cause);
    }
    Machine machine = machine(host);
    if (machine instanceof RemoteMachine other) {
      other.awaitReady();
    }
    Binding binding =
        host.map(there ->
                new Binding(
                    there.address(),
                    there.basePort() + handle.node().number(),
                    Binding.LOOPBACK.secret()))
            .orElse(Binding.LOOPBACK);
    if (host.isPresent()) {
      return open(handle, cause, whenDead, machine, binding);
    }
    starts.acquireUninterruptibly();
    try {
      return open(handle, cause, whenDead, machine, binding);
    } finally {
      starts.release();
    }
  }

  private NodeProcess open(
      NodeHandle handle,
      @Nullable CommandId cause,
      Consumer<Phrase> whenDead,
      Machine machine,
      Binding binding)
      throws IOException {
    WipeRequest wipe = handle.takeWipe();
    // An agent deletes its files when its connection ends.
    handle.setFilesLost(
        handle.tookPart()
            && wipe == null
            && !machine.equals(filesAt.getOrDefault(handle.node(), machine)));
    if (handle.areFilesLost()) {
      throw new StartCheck.DamagedFilesException(Explanation.HOST_KEPT_NOTHING.of());
    }
    filesAt.put(handle.node(), machine);
    NodeChannel channel =
        new NodeChannel(handle.node(), machine, context, leaders, security::onConnectionRefused);
    RemoteNodeProcess process = RemoteNodeProcess.of(context.engine, channel, machine);
    // Without its own scan, such a node would drop damage that happens while its process starts.
    boolean scansItself =
        machine instanceof RemoteMachine || context.engine.files().isDamageDiscarded();
    channel.send(
        new ToNode.Open(
            handle.node(),
            NodeSettings.of(context.config),
            machine.root(),
            binding,
            binding.resolvedHost(),
            originNanos + machine.clockOffsetNanos(),
            scansItself && isOn.test(SwitchName.SCAN_BEFORE_START),
            handle.tookPart(),
            wipe,
            cause,
            networkMap(),
            security.credentialsAtStart(handle.node())));
    try {
      context.network.updateAddress(
          handle.node(),
          binding.host(),
          channel.opened.orTimeout(OPEN_SECONDS, TimeUnit.SECONDS).join());
    } catch (CompletionException e) {
      process.discard();
      throw e.getCause() instanceof IOException refusal
          ? refusal
          : new ExplainedIOException(Explanation.NO_ANSWER_IN_SECONDS.of(OPEN_SECONDS), e);
    }
    lines.put(channel, machine);
    channel.exit.thenAccept(reason -> {
      lines.remove(channel);
      whenDead.accept(reason);
    });
    return process;
  }

  private synchronized Machine machine(Optional<Host> host) throws IOException {
    if (closed) {
      throw new ExplainedIOException(Explanation.CLUSTER_CLOSING.of());
    }
    if (host.isEmpty()) {
      if (localMachine == null) {
        localMachine = new LocalMachine(context.data);
      }
      return localMachine;
    }
    RemoteMachine known = hosts.get(host.get());
    if (known == null || known.hasEnded()) {
      known = new RemoteMachine(host.get());
      hosts.put(host.get(), known);
    }
    return known;
  }

  /**
   * The network map for the nodes. With remote hosts it marks the client as refusing, because the
   * client listens on the console's loopback interface, which other machines cannot reach and do
   * not need.
   */
  private NetworkMap networkMap() {
    NetworkMap map = context.network.map();
    return context.config.hosting().hosts().isEmpty()
        ? map
        : map.withRefusingEndpoint(NodeId.CLIENT);
  }

  private synchronized void broadcastConfiguration() {
    Set<SwitchName> on = Stream.of(SwitchName.values()).filter(isOn).collect(Collectors.toSet());
    List<ToNode> now = List.of(new ToNode.Switches(on), new ToNode.Network(networkMap()));
    if (!now.equals(sent)) {
      sent = now;
      lines.keySet().forEach(channel -> now.forEach(channel::send));
    }
  }

  @Override
  public void sample() {
    broadcastConfiguration();
    hosts
        .values()
        .forEach(host -> host.measureClock().ifPresent(clock -> context.publish(clock, null)));
    lines.forEach((channel, machine) -> {
      if (machine instanceof RemoteMachine && machine.isResponding()) {
        channel.send(new ToNode.Clock(originNanos + machine.clockOffsetNanos()));
      }
    });
  }

  @Override
  public CompletableFuture<Void> close(NodeId node, NodeProcess process) {
    return ((RemoteNodeProcess) process).stop();
  }

  @Override
  public void setRemoteFilesAside(NodeId node) {
    context.config.hosting().of(node).map(hosts::get).ifPresent(host -> host.delete(node));
  }

  @Override
  public void closeAll() {
    synchronized (this) {
      closed = true;
    }
    hosts.values().forEach(Machine::close);
    if (localMachine != null) {
      localMachine.close();
    }
  }
}
