package io.lifeboat.console.ui.side.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.Poller;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.shell.status.Healed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.Arguments;

/** A cluster for tests that inject a fault, wait for its effect, and run Heal all. */
@Timeout(400)
public abstract class HealingFixture {
  private static final Duration LIMIT = Duration.ofSeconds(90);

  @TempDir private Path etcdDirectory;
  private EmbeddedCluster cluster;
  private ConsoleStore store;
  private Environment environment;

  /** {@code -Dfaults='ETCD form.*'} selects cases. */
  protected static Stream<Arguments> onEachEngine(
      Stream<OfferedFault> faults, BiPredicate<EngineKind, OfferedFault> isWanted) {
    return faults.flatMap(fault ->
        Stream.of(EngineKind.values())
            .filter(engine -> isWanted.test(engine, fault))
            .filter(engine -> (engine + " " + fault).matches(System.getProperty("faults", ".*")))
            .map(engine -> Arguments.of(engine, fault)));
  }

  @AfterEach
  void stop() {
    if (store != null) {
      store.close();
      cluster.close();
    }
  }

  protected static boolean canBeSimulated(EngineKind engine, OfferedFault fault) {
    ClusterConfig config = fault.setUp().apply(config(engine));
    return NotOffered.time(TimeMode.SIMULATED, engine, config.hosting().placement(), false)
        .isEmpty();
  }

  protected void assertFaultEnds(EngineKind engine, OfferedFault fault, TimeMode time)
      throws Exception {
    start(fault.setUp().apply(config(engine)).withTime(time));
    inject(fault.commands());
    awaitEnd(healAll());
  }

  protected ConsoleState latest() {
    return store.latest();
  }

  protected static ClusterConfig config(EngineKind engine) {
    return ClusterConfig.defaults(7)
        .withTolerance(ToleranceLevel.MEDIUM)
        .withSize(5)
        .withEngine(engine)
        .withPolicy(BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA));
  }

  protected void start(ClusterConfig config) throws Exception {
    assumeTrue(
        CommandSupport.of(config.engine()).unavailableReason().isEmpty(), "etcd is not installed");
    cluster =
        new EmbeddedCluster(
            config.engine().isExternal() ? config.withDataDirectory(etcdDirectory) : config);
    store = ConsoleStore.of(cluster);
    environment = cluster.environment();
    environment.get(cluster.start());
    // A majority already serves, but a fault of a node that is still starting would be skipped.
    awaitState(
        "all nodes",
        state -> state.nodes().stream().allMatch(node -> node.status() == NodeStatus.RUNNING));
    awaitState(
        "some writes",
        state -> WriteCount.of(state).filter(count -> count.written() > 20).isPresent());
  }

  protected Stream<NodeId> followers() {
    NodeId leader = store.latest().service().leader();
    return cluster.config().nodes().stream().filter(node -> !node.equals(leader));
  }

  private void inject(Function<ConsoleState, List<Command>> fault) throws Exception {
    ConsoleState before =
        awaitState("service", state -> state.service().status() == ServiceStatus.UP);
    for (Command command : fault.apply(before)) {
      Text refusal = new CommandService(cluster, store::latest).check(command, before).reason();
      assumeTrue(refusal == null, () -> "Not offered: " + english(Objects.requireNonNull(refusal)));
      if (command instanceof NemesisCommand.DamageFiles files
          && files.damage() == FileDamage.CORRUPT_SNAPSHOT) {
        createSnapshot(files.node());
      }
      run(command);
      if (command instanceof NemesisCommand.RefuseConnections cause) {
        // Only a new connection shows this fault.
        cluster.submit(new OperatorCommand.RestartNode(cause.node(), 0));
      }
    }
    awaitState(
        "the effect",
        state -> state.faults().stream().allMatch(each -> each.phase() == FaultPhase.VERIFIED));
    // Alarms and elections follow the first effect. This is how long the fault lasts.
    long until = store.latest().nowMicros() + 4_000L * before.electionTimeoutMs();
    awaitState("the consequences", state -> state.nowMicros() > until);
  }

  private void createSnapshot(NodeId node) throws Exception {
    for (int i = 0; i < 100; i++) {
      run(new OperatorCommand.ClientWrite("large", "x".repeat(30_000)));
    }
    // Some engines compact only by themselves.
    environment.get(cluster.submit(new OperatorCommand.CompactLog(node)).outcome());
  }

  protected void run(Command command) throws Exception {
    Submission submission = cluster.submit(command);
    assertThat(environment.get(submission.outcome()))
        .as(this::etcdPeerStatus)
        .isNotInstanceOf(Outcome.Fail.class);
    awaitState(
        "its facts",
        state ->
            state.commands().stream()
                .anyMatch(each -> each.id().equals(submission.id()) && each.outcome() != null));
  }

  /** Only its logs tell which voter etcd takes for inactive (etcd-io/etcd#14523). */
  private String etcdPeerStatus() {
    return cluster.config().nodes().stream()
        .map(node -> etcdDirectory.resolve(node + ".log"))
        .filter(Files::exists)
        .flatMap(log ->
            linesOf(log).stream()
                .filter(line -> line.contains("peer became"))
                .map(line -> log.getFileName() + " " + line))
        .collect(Collectors.joining("\n"));
  }

  protected HealingProcedure healAll() {
    HealingProcedure healing =
        new HealingProcedure(
            store.latest(),
            "",
            false,
            (command, now) -> CommandService.checkWithAllRights(command, now).isAllowed(),
            environment.nanoTime());
    awaitState(
        "the end of Heal all",
        state -> {
          healing.nextCommands(state, environment.nanoTime()).forEach(cluster::submit);
          return healing.isFinished();
        });
    return healing;
  }

  protected void awaitEnd(HealingProcedure healing) {
    long written = WriteCount.of(store.latest()).orElseThrow().written();
    new Poller(environment, LIMIT)
        .untilAsserted(() -> {
          ConsoleState state = store.latest();
          String report = english(healing.headline(state, 0).sentence());
          assertThat(Healed.problems(state, report)).as(report).isEmpty();
          assertThat(WriteCount.of(state).orElseThrow().written()).isGreaterThan(written);
        });
  }

  protected ConsoleState awaitState(String what, Predicate<ConsoleState> condition) {
    AtomicReference<ConsoleState> seen = new AtomicReference<>();
    new Poller(environment, LIMIT)
        .until(what, () -> condition.test(seen.updateAndGet(old -> store.latest())));
    return Objects.requireNonNull(seen.get());
  }

  protected static String english(Text text) {
    return Messages.of(Language.ENGLISH).format(text);
  }
}
