package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.storage.journal.LogPrefix;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A real node, n2, for which the test plays the leader and the candidates. */
final class LoneFollower implements AutoCloseable, FactSink, LeaderListener {
  static final NodeId NODE = NodeId.of(2);
  private static final int PART_BYTES = 32 * 1024;
  static final ClusterConfig CONFIG =
      ClusterConfig.defaults(1).withSize(3).withTimeouts(60_000, 100).withSegmentKb(64);

  final AtomixNode node;
  private final Path directory;
  private final EngineHandlers handlers = new EngineHandlers();
  private final SerialExecutor timer = Environment.system().newExecutor("timer");
  private final TcpEndpoints tcp;
  private final List<Fact> facts = new CopyOnWriteArrayList<>();

  LoneFollower(Path directory, SwitchName... off) throws IOException {
    this(directory, CONFIG, off);
  }

  LoneFollower(Path directory, ClusterConfig config, SwitchName... off) throws IOException {
    this.directory = directory;
    tcp = TcpEndpoints.open(Environment.system(), CONFIG.nodes());
    ClusterNetwork network =
        new ClusterNetwork(tcp.addresses(), timer, new RaftMessageClassifier(), () -> 0, 1_000, 1);
    node =
        new AtomixNode(
            new NodeSetup(
                NODE,
                config,
                network,
                tcp,
                directory,
                false,
                this,
                this,
                name -> !List.of(off).contains(name),
                _ -> {}),
            _ -> handlers.network());
    node.join(CONFIG.nodes(), null);
    Awaitility.await().pollDelay(Duration.ZERO).until(() -> report().role() == Role.FOLLOWER);
  }

  /** The snapshot that a node takes of these entries. */
  static SnapshotImage snapshotOf(LeaderLog log, long upTo, Path directory) throws IOException {
    try (LoneFollower other = new LoneFollower(directory)) {
      other.accept(log.append(0, upTo));
      other.awaitApplied(upTo);
      other.compact();
      return other.snapshot();
    }
  }

  /** The requests with which a leader of this term sends a snapshot. */
  static List<InstallRequest> parts(SnapshotImage image, long term) {
    List<InstallRequest> parts = new ArrayList<>();
    for (int from = 0; from < image.sizeInBytes(); from += PART_BYTES) {
      int to = Math.min(image.sizeInBytes(), from + PART_BYTES);
      byte[] data = Arrays.copyOfRange(image.content(), from, to);
      boolean last = to == image.sizeInBytes();
      parts.add(
          new InstallRequest(
              term,
              MemberId.from("n1"),
              image.index(),
              image.timeMs(),
              1,
              parts.size(),
              last ? image.withTrailer(data) : data,
              last));
    }
    return parts;
  }

  AppendResponse send(AppendRequest request) {
    return handlers.send(request, AppendResponse.class);
  }

  void respond(RaftResponse response) {
    handlers.respond(response);
  }

  void accept(AppendRequest request) {
    assertThat(send(request).succeeded()).as("accepts after %d", request.prevLogIndex()).isTrue();
  }

  /** Whether it accepts all of these parts. */
  boolean installs(List<InstallRequest> parts) {
    return parts.stream()
        .allMatch(request ->
            handlers.send(request, InstallResponse.class).status() == RaftResponse.Status.OK);
  }

  /** Whether it accepts all of these parts, which are sent without waiting for the answers. */
  boolean installsAtOnce(List<InstallRequest> parts) {
    return parts.stream()
        .map(part -> handlers.sendAsync(part, InstallResponse.class))
        .toList()
        .stream()
        .allMatch(answer -> answer.join().status() == RaftResponse.Status.OK);
  }

  /** Whether it grants n3 the pre-vote; it must decide on the vote in the same way. */
  boolean votesFor(long term, long lastIndex, long lastTerm) {
    boolean polled =
        handlers
            .send(new PollRequest(term, "n3", lastIndex, lastTerm), PollResponse.class)
            .accepted();
    assertThat(grantsVote("n3", term + 1, lastIndex, lastTerm)).isEqualTo(polled);
    return polled;
  }

  boolean grantsVote(String candidate, long term, long lastIndex, long lastTerm) {
    return handlers
        .send(new VoteRequest(term, candidate, lastIndex, lastTerm), VoteResponse.class)
        .voted();
  }

  void configure(ConfigureRequest request) {
    assertThat(handlers.send(request, ConfigureResponse.class).status())
        .isEqualTo(RaftResponse.Status.OK);
  }

  /** The members of the configuration that the node uses. */
  List<String> members() {
    return reported(Fact.ConfigurationChanged.class).getLast().members().stream()
        .map(member -> member.node().value())
        .toList();
  }

  <F extends Fact> List<F> reported(Class<F> kind) {
    report();
    return facts.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  Compaction compact() {
    return node.prepareCompaction(Compaction.Extent.ALL)
        .thenCompose(index -> node.compact())
        .join();
  }

  LogPrefix files() throws IOException {
    return LogPrefix.read(directory);
  }

  SnapshotImage snapshot() throws IOException {
    return SnapshotImage.read(directory.resolve("n2-" + files().snapshotIndex() + ".snapshot"));
  }

  NodeReport report() {
    node.sample();
    node.acknowledgedVote().join();
    return node.lastReport();
  }

  void awaitApplied(long index) {
    Awaitility.await().pollDelay(Duration.ZERO).until(() -> report().appliedIndex() >= index);
  }

  @Nullable String get(String key) {
    Versioned entry = node.probe().get(key);
    return entry == null ? null : entry.value();
  }

  /** Checks the keys that {@link LeaderLog#fill} wrote. */
  void assertHasKeys(long from, long to) {
    awaitApplied(to);
    for (long index = from; index <= to; index++) {
      assertThat(get("k" + index)).as("k%d", index).isEqualTo(LeaderLog.value(index));
    }
  }

  @Override
  public void offer(String observer, @Nullable CommandId cause, Fact fact) {
    facts.add(fact);
  }

  @Override
  public long nowMicros() {
    return 0;
  }

  @Override
  public void onElected(NodeId leader, long term) {}

  @Override
  public void onReady(NodeId leader, long term) {}

  @Override
  public void onLeadershipLost(NodeId leader, long term) {}

  /** Ends the node as a kill does. */
  @Override
  public void close() {
    node.discard().join();
    timer.shutdownNow();
    var _ = tcp.close();
  }
}
