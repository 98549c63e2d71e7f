package io.lifeboat.cluster.process;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.detection.files.ScanFindings;
import io.lifeboat.cluster.detection.files.StartCheck;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.EmbeddedEngine;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.LocalNodeProcess;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.engine.StateCopyingNodeProcess;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.NetworkMap;
import io.lifeboat.cluster.network.RemoteFaults;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.network.TlsProtection;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.keyvalue.ChangedEntry;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node inside its own process. It carries out the console's requests and reports regularly. */
final class HostedNode implements LeaderListener {
  private static final long STATUS_MS = 100;
  private static final long SCRUB_MS = 250;
  private static final long FIGURES_MS = 1_000;
  private final NodeId self;
  private final ConsoleChannel console;
  private final SerialExecutor thread = Environment.system().newExecutor("node");
  private final TcpEndpoints tcp;
  private final ClusterNetwork network;
  private final RemoteFaults faults;
  private final NodeFactory factory;
  private final NodeHandle handle;
  private final LocalNodeProcess process;
  private final ReplicaReporter replica;
  private final CurrentProcess currentProcess = new CurrentProcess();
  private volatile Set<SwitchName> switchesOn = Set.of(SwitchName.values());
  private volatile boolean isProtected;

  /** A fault can end the node at once, but the console must first hear that it has acted. */
  private volatile CompletableFuture<Void> effectReported = CompletableFuture.completedFuture(null);

  HostedNode(ToNode.Open open, ConsoleChannel console) throws IOException {
    this.self = open.node();
    this.console = console;

    ClusterConfig config = open.settings().config();
    tcp = TcpEndpoints.open(Environment.system(), self, open.binding().reachableAt(open.seenAs()));
    network = LocalNodeFactory.createNetwork(config, tcp, thread, console);
    faults =
        new RemoteFaults((number, passage) -> console.send(new FromNode.MayPass(number, passage)));
    network.applyNetworkMap(self, open.map(), faults);
    setCredentials(open.credentials());
    ClusterContext context =
        new ClusterContext(
            config, console, DataDirectory.ofParent(Path.of(open.root())), tcp, network, thread);
    factory =
        new LocalNodeFactory(
            context,
            (EmbeddedEngine) context.engine,
            this,
            name -> switchesOn.contains(name),
            new StartCheck(
                context,
                new ScanFindings(context, new DamagedReplicas()),
                scan -> open.scanFirst()));
    handle = context.addNode(self);
    handle.restoreMembership(false, open.tookPart());
    handle.wipeAtStart(open.wipe());
    handle.beginStart(CompletableFuture.completedFuture(null));
    process = (LocalNodeProcess) factory.open(handle, open.cause(), this::exitBroken);
    handle.attach(process);
    replica = new ReplicaReporter(process.probe(), console);

    console.send(new FromNode.Opened(tcp.port(self)));
  }

  void receive(ToNode message) {
    switch (message) {
      case ToNode.Open _ -> throw new IllegalStateException("the node is open");
      case ToNode.Clock(long origin) -> console.setOrigin(origin);
      case ToNode.Network(NetworkMap map) -> network.applyNetworkMap(self, map, faults);
      case ToNode.Protect(Credentials credentials) -> setCredentials(credentials);
      case ToNode.Switches(Set<SwitchName> on) -> switchesOn = on;
      case ToNode.Join join -> {
        process.join(join.members(), join.cause());
        startReports();
      }
      case ToNode.MemberIsBack(NodeId member) -> process.reconnectMember(member);
      case ToNode.Decided(long number, boolean passes) -> faults.applyDecision(number, passes);
      case ToNode.Watch(String key) -> replica.watch(key);
      case ToNode.Expect(long mark) -> replica.expectMark(mark);
      case ToNode.Forget(long mark) -> replica.forgetMark(mark);
      case ToNode.Correct(long error) -> process.probe().correctDigest(error);
      case ToNode.EntryChanged(ChangedEntry change) -> process.probe().reportCorruption(change);
      case ToNode.ApplyWrongly wrongly ->
          process.corruptNextPut(
              wrongly.key(), change -> console.send(new FromNode.AppliedWrongly(change)));
      case ToNode.Freeze(boolean frozen) -> {
        if (frozen) {
          process.freeze();
        } else {
          process.unfreeze();
        }
      }

      case ToNode.Stop _ -> {
        handle.terminate(NodeStatus.STOPPED);
        factory.close(self, process).whenComplete((closed, error) -> console.exit(0));
      }
      case ToNode.Ask(long id, NodeRequest request) -> answer(id, request);
    }
  }

  private void answer(long id, NodeRequest request) {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    if (request instanceof NodeRequest.ApplyEffect(String fault, _) && stopsNode(fault)) {
      effectReported = answered;
    }
    CompletableFuture.completedFuture(request)
        .thenCompose(this::handleRequest)
        .whenComplete((result, error) -> {
          console.send(
              error == null
                  ? new FromNode.Answer(id, LineJson.write(result))
                  : new FromNode.Failed(id, RequestFailure.of(error), Outcomes.reasonOf(error)));
          answered.complete(null);
        });
  }

  private static boolean stopsNode(String fault) {
    return Faults.named(fault)
        .filter(known -> known.description().effect() == Description.Effect.STOPS_NODE)
        .isPresent();
  }

  private void exitBroken(Phrase reason) {
    effectReported.thenRun(() -> {
      console.send(new FromNode.Broken(reason));
      console.exit(1);
    });
  }

  private CompletableFuture<?> handleRequest(NodeRequest request) {
    return switch (request) {
      case NodeRequest.Ping _ -> CompletableFuture.completedFuture(null);
      case NodeRequest.TakeExcerpt(Excerpt.Query query) -> process.probe().excerpt(query);
      case NodeRequest.SummarizeMark(long mark) -> replica.summarize(mark);
      case NodeRequest.ReadMark read -> replica.read(read);
      case NodeRequest.TakeOver _ -> process.acquireLeadership().thenRun(() -> {});
      case NodeRequest.StepDown _ -> process.stepDown();
      case NodeRequest.StartElection _ -> process.startElection();
      case NodeRequest.ChangeSilently c -> process.corruptValue(c.key(), c.value(), c.seed());
      case NodeRequest.ApplyRightly _ -> process.cancelPutCorruption();
      case NodeRequest.ApplyEffect(String fault, long amount) ->
          process.apply((NodeEffect) Faults.named(fault).orElseThrow(), amount);
      case NodeRequest.JoinAsLearner join -> {
        startReports();
        yield membership().joinAsLearner(join.contacts(), join.cause());
      }
      case NodeRequest.RemoveMember(NodeId member) -> membership().removeMember(member);
      case NodeRequest.HasMember(NodeId node) -> membership().hasMember(node);
      case NodeRequest.ReadLog(long from, int count) -> journal().readLog(from, count);
      case NodeRequest.CompactionNeed _ -> journal().compactionNeed();
      case NodeRequest.PrepareCompaction(Compaction.Extent extent) ->
          journal().prepareCompaction(extent);
      case NodeRequest.Compact _ -> journal().compact();
      case NodeRequest.Says _ -> journal().acknowledgedVote();
      case NodeRequest.WithholdState(boolean withheld) ->
          ((StateCopyingNodeProcess) process).withholdState(withheld);
      case NodeRequest.CopyState(NodeId donor) ->
          ((StateCopyingNodeProcess) process).copyStateOf(donor);
    };
  }

  private ReconfigurableNodeProcess membership() {
    return (ReconfigurableNodeProcess) process;
  }

  private JournaledNodeProcess journal() {
    return (JournaledNodeProcess) process;
  }

  private void setCredentials(@Nullable Credentials credentials) {
    isProtected = credentials != null;
    tcp.setProtection(
        self,
        credentials == null
            ? null
            : new TlsProtection(
                self,
                credentials,
                network::endpointAt,
                refusal -> console.offer(self.value(), refusal)));
  }

  private void scrub() {
    if (switchesOn.contains(SwitchName.SCRUBBING)) {
      process.probe().scrub();
    }
  }

  private void startReports() {
    thread.scheduleWithFixedDelay(this::scrub, SCRUB_MS, SCRUB_MS, TimeUnit.MILLISECONDS);
    thread.scheduleWithFixedDelay(this::report, STATUS_MS, STATUS_MS, TimeUnit.MILLISECONDS);
    thread.scheduleWithFixedDelay(
        () -> console.offer(self.value(), currentProcess.measure(self)),
        FIGURES_MS,
        FIGURES_MS,
        TimeUnit.MILLISECONDS);
  }

  private void report() {
    process.sample();
    replica.sendChangedValues();
    if (isProtected) {
      tcp.connectAll(network);
    }
    List<NodeId> endpoints = List.copyOf(network.endpoints());
    console.send(
        new FromNode.Status(
            process.lastReport(),
            process.hasKnownLeader(),
            process.probe().lastWrite(),
            process.probe().stagedRestore(),
            process.probe().clearedIndex(),
            process.catchUpProgress(),
            replica.newDigests(),
            process.probe().storedBytes(),
            process.suspicions(
                endpoints.stream().filter(each -> !each.isClient()).sorted().toList()),
            network.counters().drain(endpoints)));
  }

  // The console learns of leaders from their facts.

  @Override
  public void onElected(NodeId node, long term) {}

  @Override
  public void onReady(NodeId node, long term) {}

  @Override
  public void onLeadershipLost(NodeId node, long term) {}
}
