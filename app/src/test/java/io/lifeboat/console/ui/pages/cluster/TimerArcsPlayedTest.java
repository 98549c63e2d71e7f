package io.lifeboat.console.ui.pages.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.TimersState;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds each arc against the moment at which its node really asked for votes. */
@NeedsTiming
@Timeout(300)
class TimerArcsPlayedTest {
  private static final long SEED = Long.getLong("tests.seed", 1);
  private static final int TIMEOUT_MS = ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS;

  /** A timer never runs out early, but a thread may run late. */
  private static final long EARLY_MS = 15;

  private static final long LATE_MS = 80;

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  @Tag("integration")
  void arcsEndWhenTheirNodesAsk(EngineKind engine) throws Exception {
    check(play(ClusterConfig.defaults(SEED).withEngine(engine), 3));
  }

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  @Tag("slow")
  void arcsOfOtherProcessesEndWhenTheirNodesAsk(EngineKind engine) throws Exception {
    ClusterConfig three = ClusterConfig.defaults(SEED).withEngine(engine).withSize(3);
    check(play(three.withHosting(Hosting.PROCESSES), 2));
  }

  @Test
  @Tag("slow")
  void isolatedLeaderDoesNotChangeReasonWhenItsOwnTimerRunsOut() throws Exception {
    try (EmbeddedCluster cluster = new EmbeddedCluster(ClusterConfig.defaults(SEED));
        ConsoleStore store = ConsoleStore.of(cluster)) {
      cluster.start().toCompletableFuture().get();
      NodeId old =
          Objects.requireNonNull(
              awaitState(store, s -> s.service().leaderReady()).service().leader());
      run(cluster, new NemesisCommand.IsolateNode(old, 0));
      TimersState won =
          awaitState(store, s -> s.elections().timers().outcome() != null).elections().timers();

      ConsoleState later =
          awaitState(
              store,
              s ->
                  s.elections().timers().byNode().containsKey(old)
                      && s.elections().roundOf(old) != null);
      assertThat(later.elections().timers().outcome()).isEqualTo(won.outcome());
    }
  }

  @RepeatedTest(3)
  @Tag("slow")
  void splitVoteIsNamed() throws Exception {
    // Without writes, no log is behind.
    ClusterConfig idle =
        ClusterConfig.defaults(SEED).withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));
    try (EmbeddedCluster cluster = new EmbeddedCluster(idle);
        ConsoleStore store = ConsoleStore.of(cluster)) {
      cluster.start().toCompletableFuture().get();
      awaitState(
          store,
          s ->
              s.service().leaderReady()
                  && s.nodes().stream().allMatch(node -> node.commitIndex() > 0));
      // Every timer runs out meanwhile, and the race ends before it is called long.
      run(cluster, new NemesisCommand.SplitVote(3L * TIMEOUT_MS));
      ConsoleState won = awaitState(store, s -> s.elections().timers().outcome() != null);

      assertThat(reason(won)).contains("the vote was split");
    }
  }

  private static String reason(ConsoleState state) {
    return Messages.of(Language.ENGLISH)
        .format(Objects.requireNonNull(state.elections().timers().outcome()).reason());
  }

  private static void check(List<FactRecord> facts) {
    Comparison real = compare(facts);
    assertThat(real.wrong).isEmpty();
    assertThat(real.lagsMs).hasSizeGreaterThanOrEqualTo(2);

    assertThat(compare(planted(facts, left -> left + 150)).wrong).as("too long").isNotEmpty();
    assertThat(compare(planted(facts, left -> left / 4)).wrong).as("too short").isNotEmpty();
    List<FactRecord> unreported =
        facts.stream()
            .filter(each -> !(each.fact() instanceof Fact.ElectionTimer f && f.leftMs() > 0))
            .toList();
    assertThat(compare(unreported).wrong).as("no arc").isNotEmpty();
  }

  /** Kills the leader so many times, and returns all facts. */
  private static List<FactRecord> play(ClusterConfig config, int kills) throws Exception {
    Queue<FactRecord> facts = new ConcurrentLinkedQueue<>();
    try (EmbeddedCluster cluster = new EmbeddedCluster(config);
        ConsoleStore store = ConsoleStore.of(cluster);
        var _ = cluster.subscribe(facts::add)) {
      cluster.start().toCompletableFuture().get();
      for (int i = 0; i < kills; i++) {
        awaitCalm(store, facts);
        NodeId old = Objects.requireNonNull(store.latest().service().leader());
        run(cluster, new NemesisCommand.KillNode(old, 0));
        ConsoleState won =
            awaitState(store, s -> s.service().leaderReady() && !old.equals(s.service().leader()));
        assertThat(reason(won)).contains("ran out first").contains(won.service().leader() + " ");
        run(cluster, new OperatorCommand.StartNode(old));
      }
      return List.copyOf(facts);
    }
  }

  /** It ends only because a healthy cluster reports no timers. */
  private static void awaitCalm(ConsoleStore store, Queue<FactRecord> facts) {
    awaitState(
        store,
        state ->
            state.service().leaderReady()
                && state.nodes().stream().allMatch(node -> node.leaderBelief() != null)
                && facts.stream()
                    .filter(each -> each.fact() instanceof Fact.ElectionTimer)
                    .allMatch(each -> state.nowMicros() - each.atMicros() > 2_000_000));
  }

  private static void run(EmbeddedCluster cluster, Command command) throws Exception {
    cluster.submit(command).outcome().toCompletableFuture().get();
  }

  private static ConsoleState awaitState(ConsoleStore store, Predicate<ConsoleState> condition) {
    await().atMost(Duration.ofMinutes(1)).until(() -> condition.test(store.latest()));
    return store.latest();
  }

  private static List<FactRecord> planted(List<FactRecord> facts, UnaryOperator<Long> wrong) {
    return facts.stream()
        .map(each ->
            each.fact() instanceof Fact.ElectionTimer f && f.leftMs() > 0
                ? new FactRecord(
                    each.sequence(),
                    each.atMicros(),
                    each.observer(),
                    each.cause(),
                    new Fact.ElectionTimer(f.node(), f.timeoutMs(), wrong.apply(f.leftMs())))
                : each)
        .toList();
  }

  /** Starts at the first kill, because threads run late while the nodes start. */
  private static Comparison compare(List<FactRecord> facts) {
    Comparison comparison = new Comparison();
    ConsoleReducer reducer = ConsoleReducer.initial();
    boolean isLeaderLost = false;
    for (FactRecord record : facts) {
      reducer = reducer.next(record);
      if (record.fact() instanceof Fact.NodeKilled || record.fact() instanceof Fact.LeaderReady) {
        isLeaderLost = record.fact() instanceof Fact.NodeKilled;
        comparison.endsMs.clear();
      } else if (isLeaderLost) {
        comparison.add(record, reducer.state());
      }
    }
    return comparison;
  }

  /** Knows only the arcs that are drawn and the requests that are sent. */
  private static final class Comparison {
    final List<String> wrong = new ArrayList<>();
    final List<Long> lagsMs = new ArrayList<>();
    final Map<NodeId, Long> endsMs = new HashMap<>();
    private final Map<NodeId, Long> askedMs = new HashMap<>();

    void add(FactRecord record, ConsoleState state) {
      long now = record.atMicros() / 1_000;
      if (record.fact() instanceof Fact.MessageSent f && f.message() == MessageKind.POLL) {
        onRequest(f.from(), now);
      }
      for (var node : state.nodes()) {
        TimerArc arc = TimerArc.of(node, state).orElse(null);
        if (arc == null) {
          endsMs.remove(node.node());
        } else if (Objects.requireNonNull(arc.leftMs()) > 0) {
          endsMs.put(node.node(), now + arc.leftMs());
        }
      }
      endsMs.entrySet().removeIf(end -> isOverdue(end.getKey(), end.getValue(), now));
    }

    private void onRequest(NodeId node, long now) {
      Long before = askedMs.put(node, now);
      Long end = endsMs.remove(node);
      if (end != null) {
        lagsMs.add(now - end);
        if (now - end < -EARLY_MS || now - end > LATE_MS) {
          wrong.add(node + " asked " + (now - end) + " ms after the end of its arc");
        }
      } else if (before == null || now - before > TIMEOUT_MS / 2) {
        wrong.add(node + " asked without an arc at " + now);
      }
    }

    /** A Raft node does not ask if another has just done so, so that they do not split the vote. */
    private boolean isOverdue(NodeId node, long end, long now) {
      boolean isOverdue = now - end > LATE_MS;
      if (isOverdue && askedMs.values().stream().noneMatch(at -> end - at < TIMEOUT_MS / 2)) {
        wrong.add("The arc of " + node + " ended at " + end + ", and no node asked");
      }
      return isOverdue;
    }
  }
}
