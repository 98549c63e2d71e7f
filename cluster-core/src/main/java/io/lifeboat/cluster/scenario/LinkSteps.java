package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.command.Arguments.DURATION;
import static io.lifeboat.cluster.scenario.Target.ByRole.FOLLOWER;
import static io.lifeboat.cluster.scenario.Target.ByRole.LEADER;
import static io.lifeboat.cluster.scenario.Target.ByRole.MAJORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.MINORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.RANDOM;
import static io.lifeboat.cluster.scenario.Target.ByRole.REST;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.text.FileError;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Steps with faults on links and messages. */
final class LinkSteps {
  private static final String FROM = "from";
  private static final String TO = "to";
  private static final String BOTH = "both";
  private static final String KINDS = "kinds";
  private static final String GROUPS = "groups";
  private static final String SHAPE = "shape";
  private static final Description DISTURBANCE = CommandKind.DISTURB_LINKS.description();
  private static final List<String> EFFECTS =
      Stream.concat(Stream.of("cut", SHAPE), DISTURBANCE.parameters().stream().map(Parameter::name))
          .toList();
  private static final Set<Target.ByRole> ENDS = Sets.union(Target.RUNNING, Set.of(REST));
  private static final Set<Target.ByRole> IN_GROUP_A =
      EnumSet.of(LEADER, FOLLOWER, RANDOM, MINORITY, MAJORITY);
  private static final Set<Target.ByRole> IN_GROUP_B = Sets.union(IN_GROUP_A, Set.of(REST));

  static final Kind PARTITION = new Kind(List.of(GROUPS, DURATION), LinkSteps::parsePartition);
  static final Kind RING =
      DescribedSteps.of(CommandKind.MAJORITIES_RING).checking(LinkSteps::checkRing);
  static final Kind DISTURB = new Kind(fields(EFFECTS), LinkSteps::parseDisturb);
  static final Kind CUT =
      linkKind(CommandKind.DISTURB_LINKS, Arguments.NONE.with("effect", LinkEffect.CUT));
  static final Kind HOLD = linkKind(CommandKind.HOLD_MESSAGES, Arguments.NONE);
  static final Kind CATCH =
      new Kind(List.of(FROM, TO, "kind", "action", DURATION), LinkSteps::parseCatchMessage);

  private LinkSteps() {}

  private static List<String> fields(List<String> effects) {
    return Stream.of(List.of(FROM, TO, BOTH, KINDS), effects, List.of(DURATION))
        .flatMap(List::stream)
        .toList();
  }

  private static Kind linkKind(CommandKind command, Arguments effect) {
    return new Kind(
        fields(List.of()), (step, context) -> parseLinks(command, effect, false, step, context));
  }

  private static StepAction parsePartition(Fields step, Context context)
      throws BadScenarioException {
    List<Located> groups = step.list(GROUPS, FileError.TWO_GROUPS.of(), 2, 2);
    TargetParser names = context.endpoints(step);
    Target groupA = names.read(GROUPS, groups.getFirst(), IN_GROUP_A);
    Target groupB = names.read(GROUPS, groups.getLast(), IN_GROUP_B);
    return new StepAction.Partition(groupA, groupB, context.readDuration(step));
  }

  private static void checkRing(Fields step, Context context) throws BadScenarioException {
    if (context.nodes < LinkShapes.LEAST_FOR_RING) {
      throw step.problem(
          step.place(), FileError.RING_TOO_SMALL.of(LinkShapes.LEAST_FOR_RING, context.nodes));
    }
  }

  private static StepAction parseDisturb(Fields step, Context context) throws BadScenarioException {
    if (EFFECTS.stream().noneMatch(step::has)) {
      throw step.problem(step.place(), FileError.NO_EFFECT.of(), Fields.anyOf(EFFECTS));
    }
    Arguments effect =
        DescribedSteps.readParameters(DISTURBANCE, step, context)
            .with("cut", step.yesOrNo("cut", false))
            .with(
                SHAPE,
                step.has(SHAPE) ? step.constant(SHAPE, DelayShape.class) : DelayShape.UNIFORM);
    return parseLinks(CommandKind.DISTURB_LINKS, effect, true, step, context);
  }

  private static StepAction parseLinks(
      CommandKind command, Arguments effect, boolean bothByDefault, Fields step, Context context)
      throws BadScenarioException {
    Arguments arguments =
        effect.with(KINDS, kinds(step)).with(DURATION, context.readDuration(step));
    TargetParser names = context.endpoints(step);
    return new StepAction.OnLinks(
        names.read(FROM, ENDS),
        step.has(TO) ? names.read(TO, ENDS) : null,
        step.yesOrNo(BOTH, bothByDefault),
        links -> command.create(arguments.with("links", links)));
  }

  private static StepAction parseCatchMessage(Fields step, Context context)
      throws BadScenarioException {
    TargetParser names = context.endpoints(step);
    Target from = names.read(FROM, Target.ONE_RUNNING);
    Target to = names.read(TO, Target.ONE_RUNNING);
    MessageKind kind = step.constant("kind", MessageKind.class);
    MessageAction action = step.constant("action", NemesisCommand.CatchMessage.ACTIONS);
    long duration = context.readDuration(step);
    return new StepAction.OnPair(
        from,
        to,
        (one, other) -> new NemesisCommand.CatchMessage(one, other, kind, action, duration));
  }

  private static Set<MessageKind> kinds(Fields step) throws BadScenarioException {
    if (!step.has(KINDS)) {
      return Set.of();
    }
    Map<String, MessageKind> kinds = Fields.byWord(List.of(MessageKind.values()));
    return step.words(KINDS, kinds.keySet(), FileError.UNKNOWN_MESSAGE_KIND::of).stream()
        .map(word -> ScenarioParser.lookUp(kinds, word))
        .collect(Collectors.toSet());
  }
}
