package io.lifeboat.cluster.scenario;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.text.FileError;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;

/** Steps that change the members, and with them the names that later steps may use. */
final class MemberSteps {
  private static final String NODE = "node";
  private static final String WITH = "with";

  static final Kind ADD = new Kind(List.of(NODE), MemberSteps::parseAdd);
  static final Kind REMOVE = new Kind(List.of(StepKinds.TARGET), MemberSteps::parseRemove);
  static final Kind REPLACE = new Kind(List.of(NODE, WITH), MemberSteps::parseReplace);
  static final Kind RECOVER_QUORUM =
      new Kind(List.of(StepKinds.TARGET), MemberSteps::parseRecovery);

  private MemberSteps() {}

  private static StepAction parseAdd(Fields step, Context context) throws BadScenarioException {
    return new StepAction.Fixed(new OperatorCommand.AddNode(parseNewNode(step, NODE, context)));
  }

  private static StepAction parseRemove(Fields step, Context context) throws BadScenarioException {
    Target target = context.readTarget(step, Sets.union(Target.ONE_RUNNING, Target.DOWN));
    for (Target.Selector selector : target.selectors()) {
      if (selector instanceof Target.Named(NodeId node)) {
        context.removed.add(node.value());
      } else {
        // Any of these nodes may be chosen.
        context.removed.addAll(context.names);
      }
    }
    return new StepAction.OnNodes(StepAction.Verb.REMOVE, target, 0);
  }

  private static StepAction parseReplace(Fields step, Context context) throws BadScenarioException {
    NodeId node = context.readNode(step, NODE);
    NodeId with = parseNewNode(step, WITH, context);
    context.removed.add(node.value());
    return new StepAction.Fixed(new OperatorCommand.ReplaceNode(node, with));
  }

  /** A recovery retires all nodes but its survivor, and any of them if a role chooses it. */
  private static StepAction parseRecovery(Fields step, Context context)
      throws BadScenarioException {
    Target survivor =
        context.readTarget(step, EnumSet.of(Target.ByRole.SURVIVOR, Target.ByRole.RANDOM));
    if (survivor.selectors().size() > 1) {
      throw step.problem(step.place(StepKinds.TARGET), FileError.ONE_SURVIVOR.of());
    }
    context.names.stream()
        .filter(name -> !survivor.selectors().contains(new Target.Named(new NodeId(name))))
        .forEach(context.removed::add);
    return new StepAction.OnEach(survivor, OperatorCommand.RecoverQuorum::new);
  }

  private static NodeId parseNewNode(Fields step, String field, Context context)
      throws BadScenarioException {
    List<String> free =
        IntStream.rangeClosed(1, ClusterConfig.MAX_SIZE)
            .mapToObj(NodeId::of)
            .filter(node -> node.number() > context.nodes || context.removed.contains(node.value()))
            .map(NodeId::value)
            .toList();
    if (free.isEmpty()) {
      throw step.problem(step.place(), FileError.NO_FREE_NAME.of(ClusterConfig.MAX_SIZE));
    }
    String name = step.word(field, free);
    context.removed.remove(name);
    if (!context.names.contains(name)) {
      context.names.add(name);
    }
    return new NodeId(name);
  }
}
