package io.lifeboat.cluster.scenario;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.text.FileError;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Steps that change the members, and with them the names that later steps may use. */
final class MemberSteps {
  private static final Property<Shape.AnyOf> NODE = StepFields.NODE;
  private static final Property<Shape.AnyOf> WITH = StepFields.node("with");
  private static final Property<Shape.Text> SITE = StepFields.SITE.optional();
  private static final TargetParser.Field LEAVING =
      StepFields.target(Sets.union(Target.ONE_RUNNING, Target.DOWN));
  private static final TargetParser.Field SURVIVOR =
      StepFields.target(EnumSet.of(Target.ByRole.SURVIVOR, Target.ByRole.RANDOM));

  static final Kind ADD = new Kind(List.of(NODE, SITE), MemberSteps::parseAdd);
  static final Kind REMOVE = new Kind(List.of(LEAVING.property()), MemberSteps::parseRemove);
  static final Kind REPLACE = new Kind(List.of(NODE, WITH, SITE), MemberSteps::parseReplace);
  static final Kind RECOVER_QUORUM =
      new Kind(List.of(SURVIVOR.property()), MemberSteps::parseRecovery);

  private MemberSteps() {}

  private static StepAction parseAdd(ObjectReader step, Context context) {
    return new StepAction.Fixed(
        new OperatorCommand.AddNode(parseNewNode(step, NODE, context), parseSite(step, context)));
  }

  private static @Nullable String parseSite(ObjectReader step, Context context) {
    return step.has(SITE) ? context.readSite(step) : null;
  }

  private static StepAction parseRemove(ObjectReader step, Context context) {
    Target target = context.readTarget(step, LEAVING);
    for (Target.Selector selector : target.selectors()) {
      if (selector instanceof Target.Named(NodeId node)) {
        context.removed.add(node.value());
      } else {
        // Any of these nodes may be chosen.
        context.removed.addAll(context.names);
      }
    }
    return new StepAction.OnNodes(CommandKind.REMOVE_NODE, target, Arguments.NONE);
  }

  private static StepAction parseReplace(ObjectReader step, Context context) {
    NodeId node = context.readNode(step, NODE);
    NodeId with = parseNewNode(step, WITH, context);
    context.removed.add(node.value());
    return new StepAction.Fixed(
        new OperatorCommand.ReplaceNode(node, with, parseSite(step, context)));
  }

  /** A recovery retires all nodes but its survivor, and any of them if a role chooses it. */
  private static StepAction parseRecovery(ObjectReader step, Context context) {
    Target survivor = context.readTarget(step, SURVIVOR);
    if (survivor.selectors().size() > 1) {
      step.report(step.place(SURVIVOR.property()), FileError.ONE_SURVIVOR.of());
    }
    context.names.stream()
        .filter(name -> !survivor.selectors().contains(new Target.Named(new NodeId(name))))
        .forEach(context.removed::add);
    return new StepAction.OnNodes(CommandKind.RECOVER_QUORUM, survivor, Arguments.NONE);
  }

  private static NodeId parseNewNode(ObjectReader step, Property<?> field, Context context) {
    List<String> free =
        IntStream.rangeClosed(1, ClusterConfig.MAX_SIZE)
            .mapToObj(NodeId::of)
            .filter(node -> node.number() > context.nodes || context.removed.contains(node.value()))
            .map(NodeId::value)
            .toList();
    if (free.isEmpty()) {
      step.report(step.place(), FileError.NO_FREE_NAME.of(ClusterConfig.MAX_SIZE));
      return NodeId.of(ClusterConfig.MAX_SIZE);
    }
    String name = context.readNode(step, field, free).value();
    context.removed.remove(name);
    if (!context.names.contains(name)) {
      context.names.add(name);
    }
    return new NodeId(name);
  }
}
