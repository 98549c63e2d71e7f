package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.ExternalCluster.Situation;
import io.lifeboat.cluster.engine.ExternalSetup;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.engine.ObservedNodeProcess;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The etcd processes of one cluster, and what they share. Thread-safe. */
final class EtcdCluster implements ExternalCluster {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdCluster.class);
  private static final long EXPIRE_MS = 100;
  private static final long SAMPLE_MS = 400;
  private static final long READ_MS = 5_000;

  final EtcdPorts ports;
  final MemberList list;
  final ObservedKeys keys;
  final ClusterChanges changes;
  final OutputSampler outputs;
  final ObservedVersions versions;
  final SavedSnapshots saved;
  private final ExternalSetup setup;
  private final MemberPrograms programs;
  private final @Nullable ClientTls tls;
  private final Set<NodeId> hasRun = new HashSet<>();
  private final MemberFlags flags;
  private final DefragmentationTracker defragmentations = new DefragmentationTracker();
  private final History history = new History();
  private final Map<NodeId, EtcdMember> processes = new ConcurrentHashMap<>();
  private final KeyAuditor auditor = new KeyAuditor(new WrittenKeys());
  private final HashSampler hashes;
  private final Set<Long> launchedIds = new HashSet<>();
  private final PeerProxy proxy;
  private final EtcdClient client;
  private final StoreAlarms alarms;
  private final AtomicBoolean awaitsResumption = new AtomicBoolean();
  private final Object resuming = new Object();
  private final AtomicLong highestRevision = new AtomicLong();
  private volatile long revisionBeforeRestart;

  /** Identifies the pending request, so that the end of an earlier disarm cannot clear it. */
  private final AtomicReference<@Nullable Object> disarmRequest = new AtomicReference<>();

  private volatile @Nullable HistoryListener listener;
  private volatile boolean closed;

  EtcdCluster(ExternalSetup setup, MemberPrograms programs) throws IOException {
    this.setup = setup;
    this.programs = programs;
    boolean hasTls = setup.config().tolerance().isSecure();
    this.outputs = new OutputSampler(setup.facts(), hasTls);
    this.versions = new ObservedVersions(setup.facts());
    this.saved =
        new SavedSnapshots(
            setup.data().root(),
            Path.of(""),
            fact -> setup.facts().offer(FactRecord.CONDUCTOR, fact));
    this.tls = hasTls ? new ClientTls(setup.data().root(), outputs) : null;
    this.ports = EtcdPorts.claim(setup.data().root(), hasTls);
    this.list = new MemberList(ports, setup.members(), this::reportSettings);
    this.flags = new MemberFlags(setup, ports, list);
    this.hashes = new HashSampler(this::runningMembers, list, setup.wrong(), setup.facts());
    this.keys = new ObservedKeys(setup.facts(), auditor);
    this.alarms = new StoreAlarms(setup.facts(), list);
    this.changes = new ClusterChanges(ports, list, this::leader);
    this.client =
        new EtcdClient(
            setup.network(),
            auditor,
            this::apiForClients,
            list::nodes,
            this::followers,
            setup.wrong(),
            () -> setup.isOn().test(SwitchName.QUORUM_READS),
            alarms::isOutOfSpace);
    MessageMonitor messages =
        new MessageMonitor(
            setup.network(), node -> find(node).map(member -> member.monitor).orElse(null));
    this.proxy =
        new PeerProxy(
            ports,
            setup.network(),
            messages,
            () -> leader().map(member -> member.node),
            node -> find(node).map(EtcdMember::pid));
    repeat(EXPIRE_MS, messages::expire);
    repeat(SAMPLE_MS, hashes::sample);
    repeat(SAMPLE_MS, () -> readKeys(false));
    repeat(SAMPLE_MS, this::disarmIfDue);
    repeat(SAMPLE_MS, saved::check);
    repeat(MetricsScraper.PAUSE_MS, this::sampleFiles);
    repeat(MetricsScraper.PAUSE_MS, new MetricsScraper(this, setup.facts(), tls)::scrapeAll);
    reportSettings();
  }

  private void repeat(long pauseMs, Runnable task) {
    Thread.ofVirtual()
        .name("etcd-sampler")
        .start(() -> {
          while (!closed) {
            try {
              task.run();
            } catch (RuntimeException e) {
              LOG.error("A periodic task failed and is tried again", e);
            }
            Polling.pause(pauseMs);
          }
        });
  }

  private void sampleFiles() {
    list.nodes().stream()
        .filter(processes::containsKey)
        .forEach(node -> outputs.sampleFiles(node, setup.data().of(node), find(node).isEmpty()));
  }

  boolean isClosed() {
    return closed;
  }

  private Optional<EtcdApi> apiForClients(NodeId node) {
    return find(node).filter(_ -> tls == null || !tls.isRefused(node)).map(member -> member.api);
  }

  Optional<EtcdMember> find(NodeId node) {
    return Optional.ofNullable(processes.get(node)).filter(member -> !member.hasEnded());
  }

  private List<EtcdMember> runningMembers() {
    return processes.values().stream().filter(EtcdMember::isRunning).toList();
  }

  /** The voters that follow a leader and that clients reach, the most advanced one first. */
  private List<NodeId> followers() {
    return runningMembers().stream()
        .map(EtcdMember::lastReport)
        .filter(report -> report.role() == Role.FOLLOWER)
        .sorted(Comparator.comparingLong(NodeReport::appliedIndex).reversed())
        .map(NodeReport::node)
        .filter(setup.network()::isLinkedToClient)
        .toList();
  }

  /** Whether enough members run for a cluster of this size, or one leads anyway. */
  boolean canHaveLeader(int voters) {
    return leader().isPresent() || runningMembers().size() > voters / 2;
  }

  Optional<EtcdMember> leader() {
    return runningMembers().stream()
        .filter(member ->
            member.lastReport().role() == Role.LEADER
                && member.lastReport().term() == list.highestLeaderTerm()
                && !member.monitor.awaitsReadiness())
        .findFirst();
  }

  // Observing

  @Override
  public CompletableFuture<Void> auditKeys() {
    return CompletableFuture.runAsync(
            () -> readKeys(true), Thread.ofVirtual().name("etcd-audit")::start)
        .exceptionally(error -> {
          LOG.error("The keys were not compared", error);
          return null;
        });
  }

  private void readKeys(boolean comparesAll) {
    try {
      Optional<EtcdMember> leader = leader();
      if (leader.isPresent()) {
        keys.read(leader.get(), comparesAll);
        alarms.setNeedsCredentials(false);
      } else {
        keys.forget();
      }
    } catch (IOException e) {
      if (e instanceof EtcdApi.ErrorAnswer answer && answer.error() == EtcdError.NO_CREDENTIALS) {
        alarms.setNeedsCredentials(true);
      }
      LOG.debug("The leader has not answered: {}", e.toString());
    }
  }

  void onRevision(long revision) {
    highestRevision.accumulateAndGet(revision, Math::max);
  }

  void onLogLine(NodeId node, String line) {
    outputs.onLogLine(node, line);
    defragmentations.onLogLine(node, line).stream()
        .flatMap(each -> find(each).stream())
        .forEach(member -> member.monitor.onMaintenance(Maintenance.CONCURRENT_DEFRAGMENTATION));
  }

  void onLeadersStatus(NodeId leader, MemberStatus status) {
    List<String> listed = status.alarms();
    if (listed == null || status.appliedTerm() < list.highestLeaderTerm()) {
      return;
    }
    alarms.onAlarms(listed, status.storeBytes());
    outputs.onAlarms(leader, listed);
  }

  /**
   * Reports what a new history starts with. Call this before a leader is marked as ready. The
   * store's revision does not show what was kept, because a restore may raise it.
   *
   * @param revision 0 if the leader does not show it
   */
  void resumeHistory(EtcdMember leader, long revision) throws IOException {
    synchronized (resuming) {
      if (!awaitsResumption.get()) {
        return;
      }
      HistoryListener historyListener = Objects.requireNonNull(listener);
      Map<String, Versioned> found = new HashMap<>();
      Set<String> asked = historyListener.keys();
      Set<String> all = new HashSet<>(asked);
      all.addAll(auditor.written().names());
      for (String key : all) {
        KeyValueCall get = KeyValueCall.of(new Operation.Get(key), true);
        try {
          Optional.ofNullable(
                  get.entry().apply(leader.api.post(get.path(), get.request(), READ_MS)))
              .ifPresent(entry -> found.put(key, entry));
        } catch (EtcdApi.ErrorAnswer e) {
          LOG.debug("{} refuses reads, so the loss is counted later", leader.node, e);
          return;
        }
      }
      awaitsResumption.set(false);
      if (revision > 0 && revision < revisionBeforeRestart) {
        setup
            .facts()
            .offer(FactRecord.CONDUCTOR, new Fact.RevisionSetBack(revisionBeforeRestart, revision));
      }
      auditor.written().resume(found);
      found.keySet().retainAll(asked);
      historyListener.onResumed(leader.node, found);
    }
  }

  private void reportSettings() {
    synchronized (flags) {
      List<MemberSettings> nodes =
          NodeId.ALL.stream()
              .map(node ->
                  new MemberSettings(
                      node,
                      list.find(node).map(entry -> Long.toHexString(entry.id())).orElse(null),
                      ports.clientUrl(node),
                      ports.peerUrl(node),
                      setup.data().of(node).getFileName().toString(),
                      flags.additionalFlags(node).arguments()))
              .toList();
      setup
          .facts()
          .offer(
              FactRecord.CONDUCTOR,
              new Fact.MembersSetUp(programs.old.version(), setup.data().root().toString(), nodes));
    }
  }

  @Override
  public void setHistoryListener(HistoryListener next) {
    listener = next;
  }

  @Override
  public EngineClient client() {
    return client;
  }

  @Override
  public Optional<List<Listed>> members() {
    return list.entries()
        .map(entries ->
            entries.stream()
                .map(entry -> new Listed(entry.node(), entry.id(), entry.learner()))
                .toList());
  }

  @Override
  public CompletableFuture<Hashes> hashStates() {
    return ClusterChanges.async(hashes::hashAll);
  }

  @Override
  public Explanation explain(Situation situation) {
    return switch (situation) {
      case NOT_A_MEMBER -> Explanation.ETCD_ADD_FIRST;
      case QUOTA_ACTIVE -> Explanation.ETCD_QUOTA_ACTIVE;
      case NO_SPACE -> Explanation.ETCD_NO_SPACE;
      case SAME_HASH -> Explanation.ETCD_SAME_HASH;
      case HASHES_DIFFER -> Explanation.ETCD_HASHES_DIFFER;
      case TOO_FEW_HASHES -> Explanation.ETCD_TOO_FEW_HASHES;
    };
  }

  @Override
  public Phrase explainAdded(NodeId node) {
    return wrongPeerUrl(node).orElseGet(Explanation.ETCD_ADDED_OUTSIDE::of);
  }

  /** The others would look for this member where none of the nodes listens. */
  private Optional<Phrase> wrongPeerUrl(NodeId node) {
    return list.find(node)
        .filter(entry -> entry.name().isEmpty())
        .filter(entry -> ports.nodeWithPeerUrl(entry.peerUrl()).isEmpty())
        .map(entry ->
            Explanation.ETCD_ADDED_WITH_WRONG_URL.of(
                entry.peerUrl(), Long.toHexString(entry.id())));
  }

  // Processes

  @Override
  public void setFlags(NodeId node, List<String> arguments) throws IOException {
    Map<String, String> parsed = MemberFlags.parse(arguments);
    String word = parsed.remove(MemberFlags.PROGRAM);
    EtcdProgram program = word == null ? null : programs.named(word);
    flags.choose(node, parsed);
    if (program != null) {
      programs.choose(node, program);
    }
  }

  @Override
  public ObservedNodeProcess open(NodeSetup node) throws IOException {
    EtcdFiles files = new EtcdFiles();
    boolean hadLog = files.hasLog(node.directory());
    EtcdMember member = launch(node);
    try {
      member.awaitStart();
    } catch (IOException e) {
      // etcd writes a log under its ID first, and can exit before it has ever answered.
      if (!hadLog && files.hasLog(node.directory())) {
        history.markStarted(member.node, node.directory());
      }
      throw e;
    }
    try {
      history.markStarted(member.node, node.directory());
    } catch (IOException e) {
      member.discard().join();
      throw e;
    }
    member.onExit(reason -> node.onCrash().accept(new ExplainedIOException(reason)));
    return member;
  }

  /** etcd would run under the ID in the files, and the others would ignore it without a word. */
  private void requireNoFilesOfOldId(NodeSetup node) throws IOException {
    MemberList.Entry entry = list.find(node.node()).orElse(null);
    if (entry == null || !entry.name().isEmpty() || leader().isEmpty()) {
      return;
    }
    // A restored member has not started either, but no process has run with its files.
    if (!launchedIds.contains(entry.id())
        && Files.exists(node.directory().resolve(History.MARKER))) {
      throw new ExplainedIOException(
          Explanation.ETCD_FILES_OF_OLD_ID.of(node.directory().toString()));
    }
  }

  /** A restored member has a new ID too, but it has files. */
  private boolean isNewMember(NodeSetup node) throws IOException {
    return list.find(node.node()).filter(entry -> !launchedIds.contains(entry.id())).isPresent()
        && list.wasAddedLater(node.node())
        && !new EtcdFiles().hasLog(node.directory());
  }

  /** One start at a time, so that each knows which other members run. */
  private synchronized EtcdMember launch(NodeSetup node) throws IOException {
    ports.requireFree(node.node());
    Optional<Phrase> wrongUrl = wrongPeerUrl(node.node());
    if (wrongUrl.isPresent()) {
      throw new ExplainedIOException(wrongUrl.get());
    }
    requireNoFilesOfOldId(node);
    MemberFlags.Start start = flags.takeStart(node.node());
    reportSettings();
    List<NodeId> others = NodeId.ALL.stream().filter(other -> find(other).isPresent()).toList();
    Optional<HistoryOrigin> origin = history.admit(node.node(), node.directory(), start, others);
    if (origin.isPresent()) {
      list.restart();
      keys.restart();
      revisionBeforeRestart = highestRevision.get();
      awaitsResumption.set(true);
      Objects.requireNonNull(listener).onRestarted();
      setup
          .facts()
          .offer(FactRecord.CONDUCTOR, new Fact.HistoryRestarted(node.node(), origin.get()));
    } else if (hasRun.contains(node.node()) && !EtcdFiles.hasDatabase(node.directory())) {
      setup.facts().offer(FactRecord.CONDUCTOR, new Fact.StoreDiscarded(node.node()));
    }
    hasRun.add(node.node());
    EtcdProgram program = programs.takeStart(node.node(), isNewMember(node), versions.ofCluster());
    List<String> arguments = new ArrayList<>(start.arguments());
    if (tls != null) {
      arguments.addAll(tls.enrol(node.node(), program));
    }
    EtcdMember member = new EtcdMember(node, this, setup.launcher(), program.command(arguments));
    processes.put(member.node, member);
    list.find(member.node).ifPresent(entry -> launchedIds.add(entry.id()));
    return member;
  }

  @Override
  public CompletableFuture<Void> stop(NodeProcess process) {
    return ((EtcdMember) process).stop();
  }

  @Override
  public void addLearner(NodeId node) throws IOException {
    flags.forgetInitialCluster(node);
    try {
      changes.addLearner(node).join();
    } catch (CompletionException e) {
      throw new ExplainedIOException(Phrase.of(e), e);
    }
  }

  @Override
  public CompletableFuture<StateCorruptor.Change> corruptStore(NodeId node) {
    return ClusterChanges.async(() ->
        StoreCorruptor.corrupt(
            find(node)
                .orElseThrow(() -> new RefusedByNodeException(Explanation.NOT_RUNNING.of(node))),
            setup.data().of(node),
            runningMembers(),
            auditor,
            outputs));
  }

  @Override
  public void tearStore(NodeId node) throws IOException {
    EtcdFiles.tearDatabase(setup.data().of(node));
  }

  @Override
  public void deleteLog(NodeId node) throws IOException {
    EtcdFiles.deleteLog(setup.data().of(node));
  }

  @Override
  public ExternalCluster.Writer startWriter(NemesisCommand.GrowStore command) {
    return new GreedyWriter(this, auditor, setup.config().seed()).start(command);
  }

  @Override
  public CompletableFuture<Long> starve(NodeProcess process, int pauseMs) {
    return ((EtcdMember) process).throttle.starve(pauseMs);
  }

  @Override
  public Optional<ExternalCluster.Certificates> certificates() {
    return Optional.ofNullable(tls);
  }

  /**
   * Why etcd would not add this member again after its removal. No call asks that, so these are the
   * rules of its {@code mayAddMember}.
   */
  Optional<Phrase> refusalToAddAgain(NodeId node, Set<NodeId> connected) {
    List<MemberList.Entry> others =
        list.entries().orElse(List.of()).stream()
            .filter(entry -> !entry.node().equals(node))
            .toList();
    for (MemberList.Entry other : others) {
      if (other.learner()) {
        return Optional.of(Explanation.ETCD_REPAIR_NEEDS_PROMOTION.of(node, other.node()));
      }
      if (ports.nodeWithPeerUrl(other.peerUrl()).isEmpty()) {
        return Optional.of(Explanation.ETCD_FOREIGN_URL.of(other.peerUrl()));
      }
    }
    List<NodeId> absent =
        others.stream()
            .map(MemberList.Entry::node)
            .filter(other -> !connected.contains(other))
            .toList();
    // Any of them may lead by then, so the strictest one counts.
    return others.stream()
        .map(MemberList.Entry::node)
        .filter(other ->
            connected.contains(other) && flags.additionalFlags(other).checksReconfiguration())
        .map(programs::of)
        .filter(program -> others.size() - absent.size() < program.votersNeededToAdd(others.size()))
        .findFirst()
        .map(program -> Explanation.ETCD_REPAIR_NEEDS_VOTERS.of(node, program.version(), absent));
  }

  // The quota

  @Override
  public void setSmallQuota(NodeId node, boolean small) {
    disarmRequest.set(null);
    flags.setSmallQuota(node, small);
  }

  @Override
  public CompletableFuture<Void> fillStore(NodeId node) {
    return find(node)
        .map(member -> changes.fillStore(member, auditor))
        .orElseGet(() ->
            CompletableFuture.failedFuture(
                new RefusedByNodeException(Explanation.NOT_RUNNING.of(node))));
  }

  @Override
  public synchronized boolean runsWithSmallQuota(NodeId node) {
    return find(node).isPresent() && flags.wasStartedWithSmallQuota(node);
  }

  @Override
  public void disarmSpaceAlarm() {
    disarmRequest.set(new Object());
  }

  private void disarmIfDue() {
    try {
      Optional<EtcdMember> leader = leader();
      Object request = disarmRequest.get();
      if (request != null && leader.isPresent()) {
        ClusterChanges.disarmSpaceAlarm(leader.get());
        disarmRequest.compareAndSet(request, null);
      }
    } catch (IOException e) {
      LOG.debug("The alarm is not disarmed yet: {}", e.toString());
    }
  }

  @Override
  public void close() {
    closed = true;
    client.close();
    processes.values().forEach(EtcdMember::discard);
    proxy.close();
  }
}
