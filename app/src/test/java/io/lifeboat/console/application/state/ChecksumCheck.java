package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/** Compares the checksums that stand together on the screen with the facts, after every fact. */
public final class ChecksumCheck {
  private final BiFunction<ConsoleState, ObservedNode, ReplicaChecksum> display;
  private final Map<Long, Map<NodeId, String>> reported = new HashMap<>();
  private final Map<String, Long> untrue = new LinkedHashMap<>();

  private ChecksumCheck(BiFunction<ConsoleState, ObservedNode, ReplicaChecksum> display) {
    this.display = display;
  }

  /** The false claims, each with the number of the fact after which it was first made. */
  public static Map<String, Long> untrueIn(
      List<FactRecord> facts, BiFunction<ConsoleState, ObservedNode, ReplicaChecksum> display) {
    ChecksumCheck check = new ChecksumCheck(display);
    ConsoleReducer reducer = ConsoleReducer.initial();
    for (FactRecord record : facts) {
      reducer = reducer.next(record);
      if (record.fact() instanceof Fact.ReplicaDigest f) {
        check.reported.computeIfAbsent(f.index(), _ -> new HashMap<>()).put(f.node(), f.digest());
      }
      check.inspect(reducer.state(), record.fact());
    }
    return check.untrue;
  }

  private void inspect(ConsoleState state, Fact fact) {
    Map<NodeId, String> digits = new HashMap<>();
    for (ObservedNode node : state.nodes()) {
      ReplicaChecksum shown = display.apply(state, node);
      require(
          shown.standing() != ReplicaChecksum.Standing.AGREES
              || !state.detection().isDamaged(node.node()),
          "a damaged node agrees",
          state);
      if (shown.digits() != null) {
        digits.put(node.node(), shown.digits());
      }
    }
    if (digits.isEmpty()) {
      return;
    }
    long index = state.nodes().getFirst().digestIndex();
    Map<NodeId, String> digests = reported.getOrDefault(index, Map.of());
    digits.forEach((node, own) -> {
      require(digests.getOrDefault(node, "").startsWith(own), "digits of another index", state);
      digits.forEach((other, theirs) -> {
        require(
            own.equals(theirs) == Objects.equals(digests.get(node), digests.get(other)),
            "digits contradict the digests",
            state);
        require(
            !own.equals(theirs) || !holdDifferentValues(fact, index, node, other),
            "equal digits for different values",
            state);
      });
    });
  }

  private static boolean holdDifferentValues(Fact fact, long index, NodeId one, NodeId other) {
    return fact instanceof Fact.ValuesSampled sample
        && sample.index() == index
        && sample.current().containsAll(List.of(one, other))
        && sample.keys().stream().anyMatch(key -> !key.heldBy(one).equals(key.heldBy(other)));
  }

  private void require(boolean holds, String claim, ConsoleState state) {
    if (!holds) {
      untrue.putIfAbsent(claim, state.lastSequence());
    }
  }
}
