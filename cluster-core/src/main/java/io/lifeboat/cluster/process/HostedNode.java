package io.lifeboat.cluster.process;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.datadir.DataDirectory;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.JournalLife;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.LocalLife;
import io.lifeboat.cluster.engine.MembershipLife;
import io.lifeboat.cluster.engine.StateCopyLife;
import io.lifeboat.cluster.filescan.RecordChecksumWriter;
import io.lifeboat.cluster.filescan.ScanFindings;
import io.lifeboat.cluster.filescan.StartCheck;
import io.lifeboat.cluster.keyvalue.ChangedEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.NetworkMap;
import io.lifeboat.cluster.network.Protection;
import io.lifeboat.cluster.network.RemoteFaults;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.NodeSlot;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.security.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node inside its own process. It carries out the console's requests and reports regularly. */
final class HostedNode implements LeaderListener {
  private static final long STATUS_MS = 100;
  private static final long FIGURES_MS = 1_000;
  private final NodeId self;
  private final ConsoleLine console;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("node").daemon(true).factory());
  private final TcpEndpoints tcp;
  private final ClusterNetwork network;
  private final RemoteFaults faults;
  private final NodeFactory factory;
  private final NodeSlot slot;
  private final LocalLife life;
  private final ReplicaReports replica;
  private final OwnProcess process = new OwnProcess();
  private volatile Set<SwitchName> switchesOn = Set.of(SwitchName.values());
  private volatile boolean isProtected;

  HostedNode(ToNode.Open open, ConsoleLine console) throws IOException {
    this.self = open.node();
    this.console = console;
    thread.setRemoveOnCancelPolicy(true);
    ClusterConfig config = open.settings().config();
    tcp = TcpEndpoints.open(self, open.binding().reachable(open.seenAs()));
    network = LocalNodes.network(config, tcp, thread, console);
    faults =
        new RemoteFaults((number, passage) -> console.send(new FromNode.MayPass(number, passage)));
    network.follow(self, open.map(), faults);
    ClusterContext context =
        new ClusterContext(
            config, console, DataDirectory.ofParent(Path.of(open.root())), tcp, network, thread);
    factory =
        new LocalNodes(
            context,
            this,
            name -> switchesOn.contains(name),
            new StartCheck(
                context,
                new ScanFindings(context, new DamagedReplicas()),
                scan -> open.scanFirst()));
    slot = context.open(self);
    slot.tookPart = open.tookPart();
    slot.wipeAtStart(open.wipe());
    life =
        (LocalLife)
            factory.open(
                slot,
                open.cause(),
                reason -> {
                  console.send(new FromNode.Broken(reason));
                  console.exit(1);
                });
    slot.life = life;
    replica = new ReplicaReports(life.probe(), console);
    var _ = new RecordChecksumWriter(context);
    console.send(new FromNode.Opened(tcp.port(self)));
  }

  void receive(ToNode message) {
    switch (message) {
      case ToNode.Open _ -> throw new IllegalStateException("the node is open");
      case ToNode.Clock(long origin) -> console.setOrigin(origin);
      case ToNode.Network(NetworkMap map) -> network.follow(self, map, faults);
      case ToNode.Protect(Credentials credentials) -> protect(credentials);
      case ToNode.Switches(Set<SwitchName> on) -> switchesOn = on;
      case ToNode.Join join -> {
        life.join(join.members(), join.cause());
        startReports();
      }
      case ToNode.MemberIsBack(NodeId member) -> life.memberIsBack(member);
      case ToNode.Decided(long number, boolean passes) -> faults.decided(number, passes);
      case ToNode.Watch(String key) -> replica.watch(key);
      case ToNode.Expect(long mark) -> replica.expect(mark);
      case ToNode.Forget(long mark) -> life.probe().forget(mark);
      case ToNode.Correct(long error) -> life.probe().correct(error);
      case ToNode.EntryChanged(ChangedEntry change) -> life.probe().changed(change);
      case ToNode.ApplyWrongly wrongly ->
          life.applyNextPutWrongly(
              wrongly.key(), change -> console.send(new FromNode.AppliedWrongly(change)));
      case ToNode.Freeze(boolean frozen) -> {
        if (frozen) {
          life.freeze();
        } else {
          life.unfreeze();
        }
      }
      case ToNode.LeakMemory _ -> process.leakMemory(thread);
      case ToNode.Stop _ -> {
        slot.life = null;
        factory.close(self, life).whenComplete((closed, error) -> console.exit(0));
      }
      case ToNode.Ask(long id, NodeRequest request) ->
          CompletableFuture.completedFuture(request)
              .thenCompose(this::answer)
              .whenComplete(
                  (result, error) ->
                      console.send(
                          error == null
                              ? new FromNode.Answer(id, LineJson.write(result))
                              : new FromNode.Failed(
                                  id, RequestFailure.of(error), Outcomes.reasonOf(error))));
    }
  }

  private CompletableFuture<?> answer(NodeRequest request) {
    return switch (request) {
      case NodeRequest.Ping _ -> CompletableFuture.completedFuture(null);
      case NodeRequest.TakeOver _ -> life.takeOver().thenRun(() -> {});
      case NodeRequest.StepDown _ -> life.stepDown();
      case NodeRequest.StartElection _ -> life.startElection();
      case NodeRequest.ChangeSilently(String key, long seed) -> life.changeSilently(key, seed);
      case NodeRequest.ApplyRightly _ -> life.applyRightly();
      case NodeRequest.LimitFiles _ -> OwnProcess.limitFiles();
      case NodeRequest.JoinAsLearner join -> {
        startReports();
        yield membership().joinAsLearner(join.contacts(), join.cause());
      }
      case NodeRequest.RemoveMember(NodeId member) -> membership().removeMember(member);
      case NodeRequest.HasMember(NodeId node) -> membership().hasMember(node);
      case NodeRequest.ReadLog(long from, int count) -> journal().readLog(from, count);
      case NodeRequest.CompactionNeed _ -> journal().compactionNeed();
      case NodeRequest.Compact(Compaction.Extent extent) -> journal().compact(extent);
      case NodeRequest.Says _ -> journal().says();
      case NodeRequest.CopyState(NodeId donor) -> ((StateCopyLife) life).copyStateOf(donor);
    };
  }

  private MembershipLife membership() {
    return (MembershipLife) life;
  }

  private JournalLife journal() {
    return (JournalLife) life;
  }

  private void protect(@Nullable Credentials credentials) {
    isProtected = credentials != null;
    tcp.protect(
        self,
        credentials == null
            ? null
            : new Protection(
                self,
                credentials,
                network::endpointAt,
                refusal -> console.offer(self.value(), refusal)));
  }

  private void startReports() {
    thread.scheduleWithFixedDelay(this::report, STATUS_MS, STATUS_MS, TimeUnit.MILLISECONDS);
    thread.scheduleWithFixedDelay(
        () -> console.offer(self.value(), process.figures(self)),
        FIGURES_MS,
        FIGURES_MS,
        TimeUnit.MILLISECONDS);
  }

  private void report() {
    life.sample();
    replica.sendChangedValues();
    if (isProtected) {
      tcp.connectAll(network);
    }
    List<NodeId> endpoints = List.copyOf(network.endpoints());
    console.send(
        new FromNode.Status(
            life.lastReport(),
            life.knowsLeader(),
            life.probe().lastWrite(),
            life.probe().stagedRestore(),
            replica.newDigests(),
            life.suspicions(endpoints.stream().filter(each -> !each.isClient()).sorted().toList()),
            network.counters().drain(endpoints)));
  }

  // The console learns of leaders from their facts.

  @Override
  public void elected(NodeId node, long term) {}

  @Override
  public void ready(NodeId node, long term) {}

  @Override
  public void lost(NodeId node, long term) {}
}
