package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds an answer that a client got from a replica after it was known to be wrong, unless the
 * client had asked for that replica and was told so. It follows the reported verdicts by itself,
 * and gives a replica the benefit of the doubt from its next start or repair on.
 */
final class AnswerOracle {
  /** A verdict ends a moment before the fact that says so. */
  private static final long REPORTED_LATE_MICROS = 200_000;

  /** A node answered a request that was open between these times. */
  record Answer(NodeId node, long askedMicros, long answeredMicros) {}

  private record Verdict(NodeId node, long fromMicros, long toMicros) {
    boolean covers(Answer answer) {
      return answer.node.equals(node)
          && answer.askedMicros > fromMicros
          && answer.answeredMicros + REPORTED_LATE_MICROS < toMicros;
    }
  }

  private final Map<NodeId, Long> wrongSinceMicros = new HashMap<>();
  private final List<Verdict> ended = new ArrayList<>();
  private final Map<CommandId, Long> requestedMicros = new HashMap<>();
  private final List<Answer> answers = new ArrayList<>();

  /**
   * @param others answers that no fact reports
   */
  static List<Symptom> judge(List<FactRecord> facts, List<Answer> others) {
    AnswerOracle oracle = new AnswerOracle();
    facts.forEach(oracle::accept);
    oracle.answers.addAll(others);
    if (!facts.isEmpty()) {
      oracle.clear(NodeId.ALL, facts.getLast().atMicros());
    }
    return oracle.answers.stream()
        .filter(answer -> oracle.ended.stream().anyMatch(verdict -> verdict.covers(answer)))
        .limit(1)
        .map(answer ->
            Symptom.of(
                Symptom.Kind.WRONG_REPLICA_ANSWERED,
                "",
                "%s answered at %s ms.".formatted(answer.node, answer.answeredMicros / 1_000)))
        .toList();
  }

  boolean knowsWrongReplica() {
    return !wrongSinceMicros.isEmpty();
  }

  void accept(FactRecord record) {
    long at = record.atMicros();
    switch (record.fact()) {
      case Fact.ReplicasDiffer f -> {
        f.groups()
            .forEach(group -> clear(NodeSet.copyOf(group.nodes()).minusAll(f.suspects()), at));
        f.suspects().forEach(node -> wrongSinceMicros.putIfAbsent(node, at));
      }
      case Fact.DamageFound f
          when f.findings().stream().anyMatch(each -> each.part() == FilePart.STATE) ->
          wrongSinceMicros.putIfAbsent(f.node(), at);
      case Fact.ReplicasAgree f -> clear(f.nodes(), at);
      case Fact.NodeStarting f -> clear(List.of(f.node()), at);
      case Fact.RepairChanged f -> clear(List.of(f.node()), at);
      case Fact.NodeRemoved f -> clear(List.of(f.node()), at);
      case Fact.BackupRestored _ -> clear(NodeId.ALL, at);
      case Fact.CommandRequested f -> requestedMicros.put(f.id(), at);
      case Fact.RequestAnswered f -> addAnswer(f.node(), f.id(), at);
      case Fact.CommandCompleted f -> {
        ReadAnswer read = ReadAnswer.of(f.outcome());
        NodeId replica = read == null || read.isWrong() ? null : read.replica();
        if (replica != null) {
          addAnswer(replica, f.id(), at);
        }
      }
      default -> {
        // Other facts concern neither verdicts nor answers.
      }
    }
  }

  private void addAnswer(NodeId node, CommandId command, long atMicros) {
    answers.add(new Answer(node, requestedMicros.getOrDefault(command, 0L), atMicros));
  }

  private void clear(Collection<NodeId> nodes, long atMicros) {
    for (NodeId node : nodes) {
      Long since = wrongSinceMicros.remove(node);
      if (since != null) {
        ended.add(new Verdict(node, since, atMicros));
      }
    }
  }
}
