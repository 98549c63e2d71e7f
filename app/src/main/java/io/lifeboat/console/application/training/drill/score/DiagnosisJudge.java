package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.MalfunctionKind.Family;
import io.lifeboat.console.application.state.NodeHealth;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.score.Diagnosis.Verdict;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges one diagnosis. It is right if it fits everything that the trainee could see, even if the
 * drill's author had another word for it.
 */
final class DiagnosisJudge {
  private final MalfunctionKind said;
  private final List<NodeId> nodes;
  private final ConsoleState seen;
  private final boolean isClientCutOff;
  private final long atMicros;

  /** The verdict, and the malfunctions with what the trainee has now found of them. */
  record Judgement(Verdict verdict, @Nullable Text objection, List<StartedMalfunction> after) {}

  DiagnosisJudge(MalfunctionKind said, List<NodeId> nodes, Transition transition) {
    this.said = said;
    this.nodes = said.isNodeSpecific() ? nodes : List.of();
    seen = transition.traineeBefore();
    isClientCutOff =
        transition.after().cutLinks().stream()
            .anyMatch(link -> link.from().isClient() || link.to().isClient());
    atMicros = transition.at();
  }

  /**
   * @param drawn the faults of the drill's file
   */
  Judgement judge(List<StartedMalfunction> all, List<Malfunction> drawn) {
    if (drawn.stream().anyMatch(each -> each.passesAs(said))
        && all.stream()
            .anyMatch(each ->
                each.kind().family() == Family.PASSING && each.nodes().containsAll(nodes))) {
      return new Judgement(Verdict.INCOMPLETE, Text.of(DrillMsg.OBJECTION_PASSING), all);
    }
    List<StartedMalfunction> fitting = all.stream().filter(this::isExplained).toList();
    List<StartedMalfunction> found = fitting.stream().filter(this::isLocated).toList();
    // Two ends of different links may have a healthy link between them.
    List<StartedMalfunction> touched = said.isOnLink() && nodes.size() > 1 ? found : fitting;
    boolean isTrue =
        nodes.isEmpty()
            ? !found.isEmpty()
            : nodes.stream()
                .allMatch(
                    node -> isDead(node) || touched.stream().anyMatch(each -> hits(each, node)));
    if (isTrue) {
      List<StartedMalfunction> after =
          all.stream().map(each -> touched.contains(each) ? credit(each) : each).toList();
      return found.isEmpty()
          ? new Judgement(Verdict.INCOMPLETE, Text.of(DrillMsg.OBJECTION_INCOMPLETE), after)
          : new Judgement(Verdict.RIGHT, null, after);
    }
    return new Judgement(
        all.stream().anyMatch(this::isNear) ? Verdict.NEAR : Verdict.WRONG,
        !all.isEmpty() && all.stream().allMatch(this::isMistakenForNetwork)
            ? Text.of(DrillMsg.OBJECTION_REFUSED)
            : objection(fitting, all),
        all.stream()
            .map(each -> isNear(each) ? each.withNearMissAt(atMicros, List.of()) : each)
            .toList());
  }

  private StartedMalfunction credit(StartedMalfunction malfunction) {
    if (isLocated(malfunction)) {
      return malfunction.withDiagnosisAt(atMicros);
    }
    return Collections.disjoint(nodes, malfunction.nodes())
        ? malfunction
        : malfunction.withNearMissAt(atMicros, said.isOnLink() ? List.of() : nodes);
  }

  /** Whether the kind that was said explains all that this malfunction shows. */
  private boolean isExplained(StartedMalfunction malfunction) {
    boolean isAtOneNode = malfunction.nodes().size() == 1;
    return said == malfunction.kind()
        || switch (malfunction.kind()) {
          case LEADER_KILLED -> said == MalfunctionKind.NODE_KILLED;
          case DISK_WIPED -> said == MalfunctionKind.FILE_DAMAGE;
          case SOFTWARE_BUG -> said == MalfunctionKind.SILENT_CHANGE;
          case CONNECTIONS_REFUSED -> said == MalfunctionKind.CERTIFICATE_EXPIRY;
          case NODE_ISOLATED ->
              said == MalfunctionKind.PARTITION || said == MalfunctionKind.NODE_BEHIND;
          case NODE_BEHIND ->
              said == MalfunctionKind.NODE_ISOLATED
                  && malfunction.nodes().stream()
                      .allMatch(
                          node -> seen.node(node).filter(ObservedNode::unreachable).isPresent());
          case LINK_LOSSY -> said == MalfunctionKind.LINK_CUT && looksCut(malfunction.nodes());
          case PARTITION -> isAtOneNode && said == MalfunctionKind.NODE_ISOLATED;
          case SLOW_CLIENT -> isClientCutOff && said == MalfunctionKind.LINK_CUT;
          case LINK_CUT ->
              isAtOneNode
                  && said
                      == (isClientCutOff
                          ? MalfunctionKind.SLOW_CLIENT
                          : MalfunctionKind.NODE_ISOLATED);
          default -> false;
        };
  }

  /** Whether Links shows all recent messages as lost, in both directions. */
  private boolean looksCut(List<NodeId> ends) {
    return ends.size() == 2
        && seen.links().recentLossPercent(ends.getFirst(), ends.getLast()) == 100
        && seen.links().recentLossPercent(ends.getLast(), ends.getFirst()) == 100;
  }

  /** Whether all its nodes are named, now or by earlier diagnoses. */
  private boolean isLocated(StartedMalfunction malfunction) {
    return !said.isNodeSpecific()
        || isOtherSideOf(malfunction)
        || malfunction.nodes().isEmpty()
        || (!Collections.disjoint(nodes, malfunction.nodes())
            && malfunction.nodes().stream()
                .allMatch(node -> nodes.contains(node) || malfunction.named().contains(node)));
  }

  private boolean hits(StartedMalfunction malfunction, NodeId node) {
    return malfunction.nodes().isEmpty()
        || malfunction.nodes().contains(node)
        || isOtherSideOf(malfunction)
        || namesOneOfItsSlowLinks(malfunction);
  }

  /** If all links of a node are slow, each of them is a true answer. */
  private boolean namesOneOfItsSlowLinks(StartedMalfunction malfunction) {
    return said == MalfunctionKind.LINK_SLOW
        && malfunction.kind() == said
        && malfunction.nodes().size() == 1
        && nodes.size() == 2
        && nodes.containsAll(malfunction.nodes());
  }

  private boolean isOtherSideOf(StartedMalfunction malfunction) {
    Set<NodeId> others = new HashSet<>(seen.members().all());
    malfunction.nodes().forEach(others::remove);
    return said == MalfunctionKind.PARTITION && others.equals(ImmutableSet.copyOf(nodes));
  }

  /** A node may also die after the malfunction began, or by the trainee's hand. */
  private boolean isDead(NodeId node) {
    return said.isDeath()
        && seen.node(node)
            .filter(observed -> observed.status() == NodeStatus.KILLED || hasExited(observed))
            .isPresent();
  }

  private static boolean hasExited(ObservedNode observed) {
    return observed.status() == NodeStatus.STOPPED && observed.statusReason() != null;
  }

  private boolean isNear(StartedMalfunction malfunction) {
    boolean isAtRightPlace =
        nodes.stream().allMatch(node -> hits(malfunction, node))
            || (said.isOnLink() && nodes.size() == 2 && nodes.containsAll(malfunction.nodes()));
    return malfunction.diagnosedMicros() == null
        && !isExplained(malfunction)
        && isAtRightPlace
        && isSimilarTo(malfunction.kind());
  }

  /** On Links, refused connections look like a cut. */
  private boolean isMistakenForNetwork(StartedMalfunction malfunction) {
    return malfunction.kind().family() == Family.IDENTITY
        && !seen.run().engine().isExternal()
        && (said == MalfunctionKind.PARTITION
            || said == MalfunctionKind.LINK_CUT
            || said == MalfunctionKind.NODE_ISOLATED)
        && malfunction.diagnosedMicros() == null
        && nodes.stream().anyMatch(node -> hits(malfunction, node));
  }

  /** Whether the kind that was said is of the same family, or a symptom of the actual one. */
  private boolean isSimilarTo(MalfunctionKind actual) {
    return said.family() == actual.family()
        || switch (said) {
          case NODE_ISOLATED ->
              actual.family() == Family.NETWORK || actual.family() == Family.IDENTITY;
          case NODE_FROZEN -> actual == MalfunctionKind.HOST_STARVED;
          case HOST_STARVED -> actual == MalfunctionKind.NODE_FROZEN;
          case LINK_CUT -> actual == MalfunctionKind.NODE_ISOLATED;
          case NODE_KILLED -> actual.family() == Family.DISK && actual.isDamage();
          case LEADER_FLAPPING ->
              seen.alarms().active().stream()
                  .anyMatch(alarm -> alarm.key().kind() == AlarmKind.LEADER_FLAPPING);
          default -> false;
        };
  }

  /** A check on the node panel that contradicts the diagnosis, or else the sign that is missing. */
  private Text objection(List<StartedMalfunction> fitting, List<StartedMalfunction> all) {
    List<NodeId> unaffected =
        nodes.stream()
            .filter(node -> fitting.stream().noneMatch(each -> hits(each, node)))
            .toList();
    List<NodeId> doubted = said.isOnLink() || unaffected.isEmpty() ? nodes : unaffected;
    if (said == MalfunctionKind.OVERLOAD && isLoadHigh()) {
      return Text.of(DrillMsg.OBJECTION_LOAD_IS_HIGH);
    }
    if (seen.run().engine().isExternal()) {
      return said.sign(doubted); // its trainee may have no window
    }
    for (NodeId node : doubted) {
      DrillMsg check =
          seen.node(node)
              .map(observed -> contradiction(NodeHealth.of(seen, observed)))
              .orElse(null);
      if (check != null) {
        return Text.of(
            check == DrillMsg.OBJECTION_NO_PROCESS && !mayHaveDied(node, all)
                ? DrillMsg.OBJECTION_ENDED_LATER
                : check,
            node);
      }
    }
    boolean claimsIsolation =
        doubted.size() == 1
            && (said == MalfunctionKind.NODE_ISOLATED || said == MalfunctionKind.PARTITION);
    return claimsIsolation ? objectionToIsolation(doubted.getFirst()) : said.sign(doubted);
  }

  private boolean isLoadHigh() {
    return TrafficSummary.acrossFlips(seen)
        .filter(traffic ->
            traffic.total().offered() + traffic.clientRetries()
                > 1.5 * seen.workload().operationsPerSecond())
        .isPresent();
  }

  /** Otherwise its process was ended during the drill, usually as a mitigation. */
  private static boolean mayHaveDied(NodeId node, List<StartedMalfunction> all) {
    return all.isEmpty()
        || all.stream()
            .noneMatch(
                each -> each.kind().family() == Family.NETWORK && each.nodes().contains(node))
        || all.stream()
            .anyMatch(each -> each.kind().isRepairedAtNode() && each.nodes().contains(node));
  }

  /** A link without messages shows no loss, so the objection names only what Links does show. */
  private Text objectionToIsolation(NodeId node) {
    Set<NodeId> all = seen.members().all();
    boolean losesOutgoing =
        all.stream().anyMatch(other -> seen.links().recentLossPercent(node, other) > 0);
    boolean losesIncoming =
        all.stream().anyMatch(other -> seen.links().recentLossPercent(other, node) > 0);
    if (losesIncoming == losesOutgoing) {
      return losesIncoming ? said.sign(List.of(node)) : Text.of(DrillMsg.OBJECTION_NO_LOSS, node);
    }
    return Text.of(
        losesIncoming ? DrillMsg.OBJECTION_ONLY_INCOMING : DrillMsg.OBJECTION_ONLY_OUTGOING, node);
  }

  private @Nullable DrillMsg contradiction(NodeHealth health) {
    if (said.isDeath() || said == MalfunctionKind.NODE_STOPPED) {
      return health.runs() == NodeHealth.Answer.YES ? DrillMsg.OBJECTION_RUNS : null;
    }
    if (said.family() != Family.NODE && said.family() != Family.NETWORK) {
      return null;
    }
    if (health.runs() == NodeHealth.Answer.NO) {
      return DrillMsg.OBJECTION_NO_PROCESS;
    }
    if (said == MalfunctionKind.NODE_FROZEN) {
      return health.reports() == NodeHealth.Answer.YES ? DrillMsg.OBJECTION_REPORTS : null;
    }
    if (health.reports() == NodeHealth.Answer.NO) {
      return DrillMsg.OBJECTION_SILENT;
    }
    return said == MalfunctionKind.NODE_ISOLATED && health.isHeard() == NodeHealth.Answer.YES
        ? DrillMsg.OBJECTION_HEARD
        : null;
  }
}
