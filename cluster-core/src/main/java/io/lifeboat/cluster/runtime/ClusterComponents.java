package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.degradation.control.DegradationController;
import io.lifeboat.cluster.degradation.control.HealthGauge;
import io.lifeboat.cluster.degradation.control.PolicyHost;
import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.degradation.control.StaleReader;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.degradation.gateway.QuotaLimit;
import io.lifeboat.cluster.degradation.gateway.WriteSizeLimit;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.detection.files.BackgroundScanner;
import io.lifeboat.cluster.detection.files.ScanFindings;
import io.lifeboat.cluster.detection.files.StartCheck;
import io.lifeboat.cluster.detection.replicas.DigestBarrier;
import io.lifeboat.cluster.detection.replicas.HashComparison;
import io.lifeboat.cluster.detection.replicas.ReplicaArbiter;
import io.lifeboat.cluster.detection.replicas.ReplicaComparison;
import io.lifeboat.cluster.detection.replicas.WrongReplicas;
import io.lifeboat.cluster.engine.EmbeddedEngine;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.ExternalEngine;
import io.lifeboat.cluster.engine.ExternalSetup;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.membership.ExternalMembers;
import io.lifeboat.cluster.membership.LeadershipTransfers;
import io.lifeboat.cluster.membership.MembershipChanges;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.membership.RollingRestart;
import io.lifeboat.cluster.membership.SiteOperations;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Strategy;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.nemesis.CertificateRenewal;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.nemesis.Nemesis;
import io.lifeboat.cluster.nemesis.worker.WorkerOperations;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.SecurityPolicy;
import io.lifeboat.cluster.node.SilentProcessMonitor;
import io.lifeboat.cluster.process.ExternalNodeFactory;
import io.lifeboat.cluster.process.LocalMachine;
import io.lifeboat.cluster.process.LocalNodeFactory;
import io.lifeboat.cluster.process.ProcessNodeFactory;
import io.lifeboat.cluster.recovery.backup.BackupService;
import io.lifeboat.cluster.recovery.backup.RestoreClientGate;
import io.lifeboat.cluster.recovery.repair.AutoRepair;
import io.lifeboat.cluster.recovery.repair.DiskSpaceMonitor;
import io.lifeboat.cluster.recovery.repair.MemoryDamageHandler;
import io.lifeboat.cluster.recovery.repair.QuorumRecovery;
import io.lifeboat.cluster.recovery.repair.RepairService;
import io.lifeboat.cluster.recovery.repair.StateCopyGuard;
import io.lifeboat.cluster.stepping.ClockCommands;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.worker.WorkerPool;
import io.lifeboat.cluster.workload.OperationRecorder;
import io.lifeboat.cluster.workload.OutsideWrites;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WriteLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the parts of a cluster and wires them together. */
final class ClusterComponents {
  private static final long ATTEMPT_TIMEOUT_MS = 250;
  private static final long UNAVAILABLE_AFTER_MS = Requests.LATE_MS;

  final DataDirectory data;
  final TcpEndpoints tcp;
  final ClusterNetwork network;
  final ClusterContext context;
  final EngineClient client;
  final Gateway gateway;
  final OutsideClients outside;
  final ScriptedKeys scripted;
  final WriteLedger writes = new WriteLedger();
  final OperationChecker judge;
  final WorkloadGenerator workload;
  final IdleMode idleMode;
  final WriteAuditor auditor;
  final FaultLifecycle faults;
  final NodeProcesses processes;
  final MembershipChanges membership;
  final NodeFactory nodes;
  final SecurityPolicy security;
  final DiskSpaceMonitor disks;

  final BackgroundScanner scans;
  final WrongReplicas wrong;
  final ReplicaComparison comparison;
  final StateCopyGuard states;
  final RepairService repairs;
  final AutoRepair autoRepair;
  final AutoCompaction compaction;
  final MemoryDamageHandler memory;
  final BackupService backups;
  final DegradationController degradation;
  final CommandHandlers handlers;
  final ClusterSampler sampler;
  final ValueSampler values;
  final SilentProcessMonitor silent;
  final @Nullable ExternalParts external;
  final boolean isNew;

  /** Null if the cluster runs on the machine's clock. */
  final @Nullable ClockCommands clock;

  /** May be read from any thread. */
  final Set<SwitchName> switchesOn = ConcurrentHashMap.newKeySet();

  ClusterComponents(
      ClusterConfig config, FactSink facts, DataDirectory data, ClusterThreads threads)
      throws IOException {

    this.data = data;
    QuorumRecovery.completeInterrupted(data, Engine.of(config.engine()).files());
    List<NodeId> members = data.members(config.nodes());
    Map<NodeId, Long> copiedIndices = data.copiedIndices();
    boolean inThisProcess = ClusterContext.runsNodesAsThreads(config);
    List<NodeId> endpoints = new ArrayList<>(inThisProcess ? members : List.of());
    endpoints.add(NodeId.CLIENT);
    Environment environment = threads.environment;
    this.tcp = TcpEndpoints.open(environment, endpoints);
    this.network = LocalNodeFactory.createNetwork(config, tcp, threads.network, facts);
    members.stream().filter(node -> !tcp.has(node)).forEach(network::reserve);
    this.context = new ClusterContext(config, facts, data, tcp, network, threads.conductor);
    network.setSystem(config.system());
    // A request may cross to the leader's site, and from there to another one.
    long distanceMs = 2L * config.system().longestRoundTripMs();
    ReplicaArbiter arbiter = new ReplicaArbiter();
    copiedIndices.forEach(arbiter::onStateCopied);
    this.wrong = new WrongReplicas(context, arbiter, switchesOn::contains);
    Program program =
        context.engine instanceof ExternalEngine engine ? prepare(engine, members) : null;
    this.client =
        program == null
            ? ((EmbeddedEngine) context.engine)
                .connect(network, tcp, ATTEMPT_TIMEOUT_MS + distanceMs, wrong::barred)
            : program.cluster.client();
    StaleReader replicas =
        new StaleReader(
            context::replicas,
            client::localRead,
            node -> wrong.contains(node) || isKnownDamaged(node),
            network::isLinkedToClient,
            environment,
            facts::nowMicros);
    QuotaLimit quota =
        program == null
            ? new QuotaLimit(client::submit, context.quota, new UsageMeter(context)::measure)
            : null;
    this.gateway =
        new Gateway(
            new WriteSizeLimit(
                quota == null ? client::submit : quota, context.engine.maxWriteBytes(config)),
            replicas,
            facts,
            threads.workload,
            ClusterNetwork.CLIENT_TIMEOUT_MS,
            UNAVAILABLE_AFTER_MS + distanceMs);
    String run = Long.toString(environment.millis(), Character.MAX_RADIX);
    String loadPrefix = Fact.KeysDeleted.LOAD_PREFIX + run + "/";
    String ownKeys = loadPrefix + "k";
    OperationRecorder operations =
        new OperationRecorder(facts::nowMicros, ownKeys, config.dataDirectory() == null);
    this.judge = new OperationChecker(environment, facts, operations);
    this.values = new ValueSampler(context, loadPrefix);
    context.facts.observe(values::onFact);
    this.scripted =
        new ScriptedKeys(fact -> facts.offer(NodeId.CLIENT.value(), fact), client::submit);
    this.clock =
        environment
            .control()
            .map(control -> new ClockCommands(context, control, client, this::sampleAtRest))
            .orElse(null);
    OutsideWrites outsideWrites = new OutsideWrites();
    ClientRequests clients =
        new ClientRequests(
            context,
            gateway,
            client,
            operations,
            writes,
            values,
            scripted,
            wrong,
            clock,
            loadPrefix);
    WorkerPool workers =
        new WorkerPool(
            context, gateway, outsideWrites, () -> switchesOn.contains(SwitchName.FENCING));
    this.outside =
        new OutsideClients(clients, outsideWrites, workers.reports(), config.access().role());
    this.workload =
        new WorkloadGenerator(
            gateway,
            writes,
            operations,
            threads.workload,
            () -> facts.nowMicros() - facts.pausedMicros(),
            config.workload(),
            config.seed(),
            ownKeys);
    CompactionVerifier compactions = new CompactionVerifier(config, data, facts);
    this.auditor =
        new WriteAuditor(clients::auditRead, workload, outsideWrites, writes, threads.conductor);
    this.faults = new FaultLifecycle(context);
    DigestSampler digests = new DigestSampler();
    DamagedReplicas copies = new DamagedReplicas();
    context.setInjectedDamage(copies::damagedOrLeaving);
    ScanFindings findings = new ScanFindings(context, copies);
    this.idleMode =
        new IdleMode(facts::nowMicros, () -> context.leader().isPresent(), this::isHealthy);
    LeaderChanges leaders =
        new LeaderChanges(context, client, gateway, workload, idleMode, this::awaitsSettings);
    this.security = new SecurityPolicy(context);
    StartCheck check = new StartCheck(context, findings, switchesOn::contains);
    if (program != null) {
      this.nodes =
          new ExternalNodeFactory(
              context, program.cluster, program.machine, leaders, switchesOn::contains);
    } else if (inThisProcess) {
      this.nodes =
          new LocalNodeFactory(
              context, (EmbeddedEngine) context.engine, leaders, switchesOn::contains, check);
    } else {
      this.nodes = new ProcessNodeFactory(context, leaders, switchesOn::contains, check, security);
    }
    this.processes = new NodeProcesses(context, faults, nodes, security, digests::forget);
    RollingRestart rollingRestart = new RollingRestart(context, processes);
    this.membership = new MembershipChanges(context, processes, faults::onEndpointAdded);

    this.scans = new BackgroundScanner(context, findings, switchesOn::contains);

    DigestBarrier digestBarrier =
        new DigestBarrier(context, client::submit, arbiter, threads.copies);
    this.comparison =
        new ReplicaComparison(
            context, digestBarrier, copies, arbiter, threads.copies, switchesOn::contains);
    context.facts.observe(comparison::onFact);
    this.states = new StateCopyGuard(context, comparison, arbiter);
    context.facts.observe(states::onFact);
    this.repairs =
        new RepairService(context, membership, processes, scans, findings, copies, arbiter, states);
    this.autoRepair =
        new AutoRepair(
            context,
            repairs,
            membership,
            processes,
            scans,
            findings,
            arbiter,
            wrong,
            states,
            switchesOn::contains);
    context.facts.observe(repairs::onFact);
    context.setDamageCheck(repairs::isKnownDamaged);
    this.disks = DiskSpaceMonitor.of(context, processes, repairs, autoRepair);
    this.compaction = new AutoCompaction(context, scans, states, this::isKnownDamaged);
    scans.onDamage(autoRepair::onDamageFound);
    leaders.onWithheld(autoRepair::onRecordWithheld);
    this.memory = new MemoryDamageHandler(context, processes, copies, repairs, autoRepair);

    ReplicatedSettings settings =
        new ReplicatedSettings(wrong::others, client::submit, facts::nowMicros, context::run);
    settings.restoreLocalValues(data);
    this.backups =
        new BackupService(
            context,
            digestBarrier,
            arbiter,
            client::submit,
            threads.backups,
            switchesOn::contains,
            new RestoreClientGate(workload, outsideWrites, operations, writes));
    this.degradation =
        new DegradationController(
            context,
            gateway,
            new HealthGauge(
                context,
                gateway,
                replicas,
                node ->
                    wrong.contains(node)
                        || isKnownDamaged(node)
                        || arbiter.isInDoubt(node)
                        || context.hasDifferentHash(node)),
            new PolicyHost(environment, ScriptEngines::new, () -> facts.nowMicros() / 1_000),
            settings,
            replicas,
            environment);
    idleMode.onChange(() -> workload.setBatched(idleMode.isIdle()));
    this.sampler = new ClusterSampler(context, gateway, faults, digests, writes, quota);
    if (program == null) {
      this.external = null;
    } else {
      program.cluster.setHistoryListener(
          new HistoryRestarts(context, client, gateway, writes, operations, degradation));
      context.facts.observe(wrong::onHashFact);
      this.external =
          new ExternalParts(
              program.cluster,
              new ExternalMembers(context, program.cluster, processes, membership),
              new HashComparison(context, program.cluster));
    }
    this.silent = new SilentProcessMonitor(context);
    ClientSide clientSide =
        new ClientSide(workload, clients, values, new OldLoadKeys(clients, threads.backups));
    Nemesis.Parts exposed =
        new Nemesis.Parts(
            context,
            faults,
            processes,
            copies,
            security,
            workload,
            gateway,
            clientSide,
            workers,
            program == null ? null : program.cluster);
    QuorumRecovery quorum =
        new QuorumRecovery(context, processes, client, writes, this::onQuorumRecovered);
    OperatorCommands operator =
        new OperatorCommands(
            context,
            new OperatorCommands.Members(
                processes,
                rollingRestart,
                new LeadershipTransfers(context),
                membership,
                new SiteOperations(context, processes, faults)),
            clientSide,
            new LogCommands(context, compactions, scans, states),
            new OperatorCommands.Recovery(scans, comparison, repairs, backups, quorum),
            new CertificateRenewal(exposed),
            new WorkerOperations(workers, faults),
            external);
    Nemesis nemesis = new Nemesis(exposed, silent);
    membership.onAdded(nemesis::onVoterAdded);
    this.handlers =
        new CommandHandlers(
            context,
            operator,
            nemesis,
            new SwitchCommands(context, switchesOn, degradation, security),
            clock);
    this.isNew = !addMembers(members);
    switchesOn.addAll(NotOffered.switchesOf(config.engine(), config.tolerance()));
    if (config.strategies().contains(Strategy.BACKUP) && program == null) {
      switchesOn.add(SwitchName.SCHEDULED_BACKUP);
    } else {
      switchesOn.remove(SwitchName.SCHEDULED_BACKUP);
    }
  }

  /** The cluster of an external engine, and what it starts its processes with. */
  private record Program(ExternalCluster cluster, LocalMachine machine) {}

  private Program prepare(ExternalEngine engine, List<NodeId> members) throws IOException {
    LocalMachine machine = new LocalMachine(data);
    try {
      context.publish(new Fact.NodesHosted(Map.of()), null);
      return new Program(
          engine.prepare(
              new ExternalSetup(
                  context.config,
                  members,
                  data,
                  network,
                  context.facts,
                  machine,
                  switchesOn::contains,
                  wrong::barred)),
          machine);
    } catch (IOException e) {
      machine.close();
      tcp.close();
      throw e;
    }
  }

  /** Informs the parts that remember an index, because the survivor's may be lower. */
  private void onQuorumRecovered(long keptIndex) {
    degradation.onStoreReplaced();
    comparison.onQuorumRecovered();
    backups.onQuorumRecovered(keptIndex);
  }

  /** During a pause, no timer asks for these. */
  private void sampleAtRest() {
    sampler.sampleLevels();
    sampler.publishInFlight();
    sampler.sampleDigests();
    values.sample();
  }

  private boolean awaitsSettings() {
    return degradation.isHolding();
  }

  private boolean isHealthy() {
    return faults.isIdle() && degradation.isHealthy();
  }

  private boolean isKnownDamaged(NodeId node) {
    return repairs.isKnownDamaged(node);
  }

  /** Returns whether they have run before. */
  private boolean addMembers(List<NodeId> members) throws IOException {
    // If one member has a log, the others must have had one too.
    boolean ranBefore = false;
    for (NodeId node : members) {
      ranBefore |= context.engine.files().hasLog(data.of(node));
    }
    // Nodes of the initial configuration start as voters; added ones join again as learners.
    for (NodeId node : members) {
      context.addNode(node).restoreMembership(!context.config.nodes().contains(node), ranBefore);
    }
    return ranBefore;
  }
}
