package io.lifeboat.console.application.training.drill.file;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes a command as the steps of a talk or a drill. They name nodes by their roles in this state,
 * because other nodes will have those roles next time.
 *
 * @param namesNodes whether they use no roles
 */
public record RecordedSteps(ConsoleState state, boolean namesNodes) {
  /** How long a load lasts that was added until further notice, where a step needs an end. */
  static final long LOAD_MS = 60_000;

  private static final JsonMapper JSON = JsonMappers.ONE_LINE;
  private static final String FOLLOWER = Target.ByRole.FOLLOWER.word();

  /** Empty if no step can repeat the command. */
  public List<ObjectNode> of(Command command) {
    return switch (command) {
      case NemesisCommand.RevertFault _ ->
          state.faults().size() == 1 ? List.of(step("heal-all"), step("rearm")) : List.of();
      case NemesisCommand.PartitionNodes c -> List.of(partition(c));
      case NemesisCommand.DisturbLinks c -> onLinks(c, c.links());
      case NemesisCommand.HoldMessages c -> onLinks(c, c.links());
      case NemesisCommand.LoadBurst c when c.durationMs() == 0 ->
          List.of(described(c).put("durationMs", LOAD_MS));
      case OperatorCommand.SetWorkload c -> List.of(workload(c.settings()));
      case SwitchCommand.ChooseLevel c when c.level() == null ->
          List.of(described(c).put("level", "auto"));
      case SwitchCommand.ActivatePolicy c -> List.of(policy(c.policy()));
      default ->
          StepKinds.BY_HAND.kinds().containsKey(CommandType.of(command).word())
              ? List.of(described(command))
              : List.of();
    };
  }

  public static ObjectNode step(String word) {
    return JSON.createObjectNode().put("do", word);
  }

  /** The fields of the step that the command has under the same names, without the usual ones. */
  private ObjectNode described(Command command) {
    String word = CommandType.of(command).word();
    ObjectNode values = JSON.valueToTree(command);
    if (values.get("effect") instanceof ObjectNode effect) {
      values.setAll(effect);
    }
    ObjectNode step = step(word);
    for (Property<?> field :
        Objects.requireNonNull(StepKinds.BY_HAND.kinds().get(word)).properties()) {
      JsonNode value = values.path(field.name());
      if (field.name().equals("target")) {
        step.put(field.name(), roleOf(command));
      } else if (field.isRequired() ? !value.isMissingNode() : isSet(value)) {
        step.set(field.name(), spelled(field, value));
      }
    }
    return step;
  }

  private static boolean isSet(JsonNode value) {
    return switch (value.getNodeType()) {
      case NUMBER -> value.asDouble() != 0;
      case BOOLEAN -> value.asBoolean();
      case STRING -> !value.asString().isEmpty();
      default -> !value.isEmpty();
    };
  }

  private static JsonNode spelled(Property<?> field, JsonNode value) {
    return switch (field.shape()) {
      case Shape.Words<?> _ -> StringNode.valueOf(KeywordMatcher.normalize(value.asString()));
      case Shape.WordList<?> _ ->
          JSON.valueToTree(
              value.valueStream().map(each -> KeywordMatcher.normalize(each.asString())).toList());
      default -> value;
    };
  }

  private String roleOf(Command command) {
    NodeId node = Arguments.of(command).node();
    if (namesNodes) {
      return node.value();
    } else if (command instanceof NemesisCommand.RejoinNode) {
      return Target.ByRole.ISOLATED.word();
    } else if (command instanceof OperatorCommand.RecoverQuorum) {
      return Target.ByRole.SURVIVOR.word();
    }
    return switch (state.node(node).map(ObservedNode::status).orElse(NodeStatus.NEW)) {
      case RUNNING -> roleOf(node);
      case KILLED -> Target.ByRole.ONE_KILLED.word();
      case STOPPED -> Target.ByRole.STOPPED.word();
      case QUARANTINED -> Target.ByRole.QUARANTINED.word();
      case FROZEN ->
          command instanceof NemesisCommand.UnfreezeNode
              ? Target.ByRole.FROZEN.word()
              : node.value();
      case NEW, STARTING, REMOVED -> node.value();
    };
  }

  private String roleOf(NodeId node) {
    NodeId leader = state.service().leader();
    if (namesNodes || node.isClient()) {
      return node.value();
    } else if (leader == null || !state.topology().hasQuorum()) {
      return Target.ByRole.RANDOM.word();
    }
    return node.equals(leader) ? Target.ByRole.LEADER.word() : FOLLOWER;
  }

  /** The leader comes first, because each role chooses among the nodes that the others left. */
  private List<String> rolesOf(Set<NodeId> nodes) {
    return nodes.stream()
        .filter(node ->
            namesNodes
                || node.isClient()
                || state.node(node).filter(ObservedNode::canParticipate).isPresent())
        .map(this::roleOf)
        .sorted(Comparator.comparing(FOLLOWER::equals))
        .toList();
  }

  private ObjectNode partition(NemesisCommand.PartitionNodes cut) {
    boolean isFirstSmaller = cut.groupA().size() <= cut.groupB().size();
    Set<NodeId> larger = isFirstSmaller ? cut.groupB() : cut.groupA();
    List<String> rest =
        larger.contains(NodeId.CLIENT) ? List.of("rest", NodeId.CLIENT.value()) : List.of("rest");
    return described(cut)
        .set(
            "groups",
            JSON.valueToTree(List.of(rolesOf(isFirstSmaller ? cut.groupA() : cut.groupB()), rest)));
  }

  /** Only the links of one node can be repeated, in one direction or in both. */
  private List<ObjectNode> onLinks(Command command, Set<Link> links) {
    for (NodeId from :
        links.stream()
            .map(Link::from)
            .sorted(Comparator.comparing(node -> FOLLOWER.equals(roleOf(node))))
            .toList()) {
      List<NodeId> to =
          links.stream().filter(link -> link.from().equals(from)).map(Link::to).toList();
      boolean both = links.equals(LinkShapes.between(List.of(from), to));
      if (both || links.equals(LinkShapes.oneWay(List.of(from), to))) {
        List<String> roles = rolesOf(ImmutableSet.copyOf(to));
        // One role would choose the same node for both ends.
        boolean isClear = !roles.contains(roleOf(from));
        ObjectNode step = described(command).put("from", isClear ? roleOf(from) : from.value());
        step.set("to", JSON.valueToTree(isClear ? roles : to));
        return List.of(step.put("both", both));
      }
    }
    return List.of();
  }

  private static ObjectNode workload(WorkloadSettings settings) {
    ObjectNode step = step("workload").setAll(JSON.<ObjectNode>valueToTree(settings));
    step.remove("mix");
    return settings.classes().shop()
        ? step.put("shop", true)
        : step.setAll(JSON.<ObjectNode>valueToTree(settings.classes()));
  }

  private static ObjectNode policy(PolicySource source) {
    return step("activate-policy")
        .put("policy", source.fileName())
        .set("lines", JSON.valueToTree(source.text().lines().toList()));
  }
}
