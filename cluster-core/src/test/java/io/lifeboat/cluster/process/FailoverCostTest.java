package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.scenario.Spread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ten losses of the leader of three, for each fault and placement. */
@Tag("bench")
@Timeout(1_800)
class FailoverCostTest {
  private static final Logger LOG = LoggerFactory.getLogger(FailoverCostTest.class);

  @ParameterizedTest
  @EnumSource(names = {"THREADS", "PROCESSES"})
  void measuresFailoverAfterKillFreezeAndIsolate(Placement placement) {
    try (Driven run = new Driven(Driven.three().withHosting(new Hosting(placement, List.of())))) {
      measure(
          run,
          placement + " kill",
          node -> run.ok(new NemesisCommand.KillNode(node, 0)),
          node -> run.ok(new OperatorCommand.StartNode(node)));
      measure(
          run,
          placement + " freeze",
          node -> run.ok(new NemesisCommand.FreezeNode(node, 0)),
          node -> run.ok(new NemesisCommand.UnfreezeNode(node)));
      measure(
          run,
          placement + " isolate",
          node -> run.ok(new NemesisCommand.IsolateNode(node, 0)),
          node -> run.ok(new NemesisCommand.RejoinNode(node)));
      run.assertNothingIsLost();
    }
  }

  @Test
  void measuresFailoverAfterCablePull() {
    try (Namespaces hosts = new Namespaces();
        Driven run = new Driven(Driven.three().withHosting(hosts.hosting()))) {
      measure(
          run,
          "cable",
          node -> {
            hosts.cable(node, false);
            run.ok(new LogbookCommand.WriteNote("pulled", false));
          },
          node -> hosts.cable(node, true));
      run.assertNothingIsLost();
    }
  }

  private static void measure(
      Driven run, String name, Consumer<NodeId> fault, Consumer<NodeId> heal) {
    List<Class<? extends Fact>> phases =
        List.of(
            Fact.MessageSent.class, Fact.LeaderElected.class, Fact.FirstWriteAcknowledged.class);
    List<List<Double>> times = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < 10; i++) {
      NodeId leader = run.leader();
      long before = run.facts.lastSequence();
      fault.accept(leader);
      run.facts.awaitAfter(
          before, Fact.FirstWriteAcknowledged.class, f -> !f.leader().equals(leader));
      for (int phase = 0; phase < phases.size(); phase++) {
        times
            .get(phase)
            .add(
                (first(run, before, phases.get(phase))
                        - first(run, before, Fact.CommandRequested.class))
                    / 1_000.0);
      }
      heal.accept(leader);
      long index = run.facts.all(Fact.LeaderReady.class).getLast().index();
      run.facts.await(
          Fact.NodeLevels.class, f -> f.node().equals(leader) && f.appliedIndex() > index + 20);
    }
    LOG.warn(
        "{}: medians {} ms, longest {} ms",
        name,
        times.stream().map(each -> Math.round(new Spread(each).median().orElseThrow())).toList(),
        Math.round(Collections.max(times.getLast())));
  }

  private static long first(Driven run, long after, Class<? extends Fact> kind) {
    return run.facts.seen().stream()
        .filter(each -> each.sequence() > after && kind.isInstance(each.fact()))
        .findFirst()
        .orElseThrow()
        .atMicros();
  }
}
