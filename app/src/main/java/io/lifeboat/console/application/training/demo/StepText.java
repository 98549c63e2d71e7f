package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepOrder;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Words a step that has not run yet, with roles in place of nodes: "kill the leader". */
public final class StepText {
  private StepText() {}

  /** An argument for a message. */
  public static Object of(Step step) {
    // Commands have texts already. Each target gets a stand-in node, which its role then replaces.
    Map<NodeId, Object> roles = new HashMap<>();
    StepOrder order =
        StepOrder.of(
            step.action(),
            (target, _) -> {
              if (target.selectors().getFirst() instanceof Target.Named(NodeId node)
                  && node.isClient()) {
                return List.of(node);
              }
              NodeId standIn = NodeId.of(roles.size() + 1);
              roles.put(standIn, describe(target));
              return List.of(standIn);
            });
    return order.commands().isEmpty()
        ? step.word()
        : replaceNodes(CommandText.of(order.commands().getFirst()).request(), roles);
  }

  private static Object replaceNodes(Object argument, Map<NodeId, Object> roles) {
    return switch (argument) {
      case NodeId node -> roles.getOrDefault(node, node);
      case Text text -> new Text(text.key(), replaceAll(text.arguments(), roles));
      case Collection<?> several -> replaceAll(several, roles);
      default -> argument;
    };
  }

  private static List<Object> replaceAll(Collection<?> arguments, Map<NodeId, Object> roles) {
    return arguments.stream().map(each -> replaceNodes(each, roles)).toList();
  }

  private static Object describe(Target target) {
    List<Target.Selector> all = target.selectors();
    return all.size() > 1 && all.stream().allMatch(Target.ByRole.FOLLOWER::equals)
        ? Text.of(SpeakerMsg.ROLE_FOLLOWERS, all.size())
        : all.stream().map(StepText::describe).toList();
  }

  private static Object describe(Target.Selector selector) {
    return switch (selector) {
      case Target.Named(NodeId node) -> Wording.of(node);
      case Target.InSite site -> site.site();
      case Target.ByRole role ->
          switch (role) {
            case LEADER -> SpeakerMsg.ROLE_LEADER;
            case FOLLOWER -> SpeakerMsg.ROLE_FOLLOWER;
            case CANDIDATE -> SpeakerMsg.ROLE_CANDIDATE;
            case RANDOM -> SpeakerMsg.ROLE_RANDOM;
            case MINORITY -> SpeakerMsg.ROLE_MINORITY;
            case MAJORITY -> SpeakerMsg.ROLE_MAJORITY;
            case ALL -> SpeakerMsg.ROLE_ALL;
            case KILLED -> SpeakerMsg.ROLE_KILLED;
            case ONE_KILLED -> SpeakerMsg.ROLE_ONE_KILLED;
            case STOPPED, ALL_STOPPED -> SpeakerMsg.ROLE_STOPPED;
            case QUARANTINED -> SpeakerMsg.ROLE_QUARANTINED;
            case FROZEN -> SpeakerMsg.ROLE_FROZEN;
            case ISOLATED -> SpeakerMsg.ROLE_ISOLATED;
            case SURVIVOR -> SpeakerMsg.ROLE_SURVIVOR;
            case REST -> SpeakerMsg.ROLE_REST;
            case EVENT_NODE, EVENT_PEER -> SpeakerMsg.ROLE_EVENT;
          };
    };
  }
}
