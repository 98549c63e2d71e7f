package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.LocalRead;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.Poller;
import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.terminal.TerminalService;
import io.lifeboat.console.application.terminal.TerminalSocket;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster with a terminal. It is judged by writing keys and reading them from the replicas. */
final class ProbedCluster implements AutoCloseable {
  static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  final ClusterConfig config;
  final List<String> acknowledged = new ArrayList<>();
  private final EmbeddedCluster cluster;
  private final Environment environment;
  private final ConsoleStore store;
  private final Path home;
  private final TerminalSocket socket;
  private final Socket proxy = new Socket();
  private final List<String> story = new ArrayList<>();
  private int keyCount;

  /**
   * Only etcd runs in real time, and only its lines name files. An unquoted path to them would name
   * the folder "lab" next to them.
   */
  ProbedCluster(ClusterConfig config, Path home) throws IOException {
    this.config =
        config.engine().isExternal()
            ? config.withDataDirectory(home.resolve("lab 实验"))
            : config.withTime(TimeMode.SIMULATED);
    this.home = home;
    Files.createDirectories(home.resolve("lab"));
    proxy.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    cluster = new EmbeddedCluster(this.config);
    environment = cluster.environment();
    store = ConsoleStore.of(cluster);
    socket =
        new TerminalService(cluster, store, cluster, () -> TerminalService.Restriction.NONE)
            .listen(home.resolve("lifeboat"));
  }

  void start() {
    environment.join(cluster.start());
    require("the start", () -> run(new ClientWrite("price", "100")) instanceof Outcome.Ok);
    requireReplicas("the start", config.nodes(), config.size());
  }

  ConsoleState state() {
    return store.latest();
  }

  Outcome run(Command command) {
    Submission submission = cluster.submit(command);
    Outcome outcome = environment.join(submission.outcome());
    Predicate<ConsoleState> isReported =
        state ->
            state.commands().stream()
                .anyMatch(each -> each.id().equals(submission.id()) && each.outcome() != null);
    store.await(isReported, LIMIT);
    if (!isReported.test(state())) {
      throw failure("the outcome is reported");
    }
    return outcome;
  }

  /** Returns whether an outside client is served. */
  boolean send(ClientRequest request) {
    ClientAnswer answer = environment.join(cluster.send(request));
    if (!(answer instanceof ClientAnswer.Served)) {
      note("  " + answer);
    }
    return answer instanceof ClientAnswer.Served;
  }

  /**
   * Runs the lines in a new terminal. Returns whether all of them have worked. Simulated time
   * passes only while the console waits for one of their commands.
   */
  boolean paste(List<String> lines) {
    lines.forEach(line -> note("  $ " + line));
    // The terminal has no variable of the cluster, and a proxy that refuses every connection.
    String script =
        """
        set -e
        lifeboat() { "$JAVA" -XX:TieredStopAtLevel=1 io.lifeboat.console.Launcher --lang en "$@"; }
        unset no_proxy NO_PROXY
        export http_proxy=%1$s https_proxy=%1$s HTTP_PROXY=%1$s HTTPS_PROXY=%1$s
        %2$s
        """
            .formatted("http://127.0.0.1:" + proxy.getLocalPort(), String.join("\n", lines));
    try {
      EtcdTerminal.Result result = EtcdTerminal.runShell(script, home, LIMIT.multipliedBy(3));
      if (result.code() != 0) {
        note("  exit code " + result.code() + ": " + result.output());
      }
      require("a neighbouring folder is kept", () -> Files.isDirectory(home.resolve("lab")));
      return result.code() == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Lets elections, alarms and automatic repairs follow a change. */
  void letTimePass(long ms) {
    long until = state().nowMicros() + 1_000 * ms;
    require("time passes", () -> state().nowMicros() > until);
  }

  /** A new write reaches this many of these nodes. */
  void requireReplicas(String claim, List<NodeId> nodes, int count) {
    String key = writeKey(claim);
    require(claim, () -> nodes.stream().filter(node -> holds(node, key)).count() >= count);
  }

  String writeKey(String claim) {
    String key = "key-" + ++keyCount;
    require(claim, () -> run(new ClientWrite(key, valueOf(key))) instanceof Outcome.Ok);
    acknowledged.add(key);
    return key;
  }

  private static String valueOf(String key) {
    return "value of " + key + ".";
  }

  boolean holds(NodeId node, String key) {
    return valueOf(key).equals(read(node, key));
  }

  String read(NodeId node, String key) {
    Outcome outcome = run(new LocalRead(node, key));
    return outcome instanceof Outcome.Ok
        ? outcome.detail().replaceFirst(" \\(index .*", "")
        : "no answer of " + node;
  }

  void require(String claim, BooleanSupplier condition) {
    if (!new Poller(environment, LIMIT).poll(condition)) {
      throw failure(claim);
    }
  }

  AssertionError failure(String claim) {
    RecoveryPlan.of(state()).steps().forEach(step -> note("left: " + describe(step)));
    note("status: " + ENGLISH.format(Headline.of(state()).sentence()));
    return new AssertionError("Not true: " + claim + "\n  " + story());
  }

  static String describe(PlanStep step) {
    return Stream.of(step.name(), step.evidence(), step.benefit())
        .map(ENGLISH::format)
        .collect(Collectors.joining(" | "));
  }

  void note(String line) {
    story.add(line);
  }

  String story() {
    return String.join("\n  ", story);
  }

  @Override
  public void close() throws IOException {
    socket.close();
    store.close();
    cluster.close();
    proxy.close();
  }
}
