package io.lifeboat.cluster.detection.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaArbiterTest {

  private static final long WRITTEN_AT = 100;

  /** A tree takes long to build, and each value needs only one. */
  private static final Map<String, ReplicaTree> TREES = new TreeMap<>();

  private final ReplicaArbiter arbiter = new ReplicaArbiter();

  /** One letter is one node's value, n1 first. A dot is a node that did not report. */
  private static Map<NodeId, ReplicaTree> replicas(String values) {
    Map<NodeId, ReplicaTree> replicas = new TreeMap<>();
    for (int i = 0; i < values.length(); i++) {
      if (values.charAt(i) != '.') {
        String value = values.substring(i, i + 1);
        replicas.put(NodeId.of(i + 1), TREES.computeIfAbsent(value, ReplicaArbiterTest::treeOf));
      }
    }
    return replicas;
  }

  private static ReplicaTree treeOf(String value) {
    return KeyDifferencesTest.tree(Map.of("key", new Versioned(value, WRITTEN_AT, 1)));
  }

  private static String numbers(NodeSet nodes) {
    return nodes.stream().map(node -> "" + node.number()).collect(Collectors.joining());
  }

  /** A step is a comparison, or "3@150": n3 receives a state at index 150. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          independent majority decides            | baa                   | 1   | ''  | n2
          copy is no witness for its source       | 2@100 bba             | ''  | 123 | null
          copy has applied later writes itself    | 2@99 aab              | 3   | ''  | n1
          two witnesses outvote one and copies    | 4@150 5@150 baabb     | 145 | ''  | n2
          copies stand for their lost source      | 2@150 3@150 baa       | ''  | 123 | null
          verdict outlasts a witness              | baa 2@150 baa         | 1   | ''  | n2
          verdict follows the value into a copy   | baa 2@150 bba         | 12  | ''  | n3
          agreeing wrong copies stay wrong        | baa 2@150 bb.         | 12  | ''  | null
          dispute outlasts an absent party        | ba. 3@150 b.b         | ''  | 12  | null
          returning witness ends a dispute        | ba. baa               | 1   | ''  | n2
          new write ends a dispute                | 2@150 bba ccc         | ''  | ''  | n1
          absent replica stays outvoted           | baa .aa               | 1   | ''  | n2
          replayed log clears a replica           | baa aaa               | ''  | ''  | n1
          """)
  void judges(String name, String steps, String outvoted, String disputed, String backedUp) {
    String last = "";
    for (String step : steps.split(" ", -1)) {
      if (step.contains("@")) {
        arbiter.onStateCopied(NodeId.of(step.charAt(0) - '0'), Long.parseLong(step.substring(2)));
      } else {
        arbiter.judge(replicas(step), step.length());
        last = step;
      }
    }

    assertThat(numbers(arbiter.outvoted())).as(name).isEqualTo(outvoted);
    assertThat(numbers(arbiter.disputed())).isEqualTo(disputed);
    assertThat(String.valueOf(arbiter.trustedReplica(replicas(last), last.length())))
        .isEqualTo(backedUp);
  }

  @Property
  void oneErrorNeverOutvotesRightValueHoweverItIsCopied(@ForAll long seed) {
    Random random = new Random(seed);
    ReplicaArbiter judge = new ReplicaArbiter();
    char[] values = ("b" + "a".repeat(1 + random.nextInt(6))).toCharArray();
    for (int step = 0; step < 6; step++) {
      int to = random.nextInt(values.length);
      values[to] = values[random.nextInt(values.length)];
      judge.onStateCopied(NodeId.of(to + 1), WRITTEN_AT);
      judge.onStateReplaced(NodeId.of(to + 1));
      Map<NodeId, ReplicaTree> reported = replicas(new String(values));
      reported.keySet().removeIf(node -> random.nextInt(3) == 0);
      judge.judge(reported, values.length);

      assertThat(judge.outvoted()).allMatch(node -> values[node.number() - 1] == 'b');
    }
  }
}
