package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.command.Arguments.DURATION;
import static io.lifeboat.cluster.scenario.Target.ByRole.FOLLOWER;
import static io.lifeboat.cluster.scenario.Target.ByRole.LEADER;
import static io.lifeboat.cluster.scenario.Target.ByRole.MAJORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.MINORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.RANDOM;
import static io.lifeboat.cluster.scenario.Target.ByRole.REST;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.text.FileError;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Steps with faults on links and messages. */
final class LinkSteps {
  private static final Set<Target.ByRole> ENDS = Sets.union(Target.RUNNING, Set.of(REST));
  private static final Set<Target.ByRole> IN_GROUP_A =
      EnumSet.of(LEADER, FOLLOWER, RANDOM, MINORITY, MAJORITY);
  private static final Set<Target.ByRole> IN_GROUP_B = Sets.union(IN_GROUP_A, Set.of(REST));

  private static final TargetParser.Field FROM = TargetParser.Field.of("from", ENDS, true);
  private static final TargetParser.Field TO = TargetParser.Field.of("to", ENDS, true).optional();
  private static final Property<Shape.Flag> BOTH = Property.flag("both", true);
  private static final Property<Shape.Flag> ONE_WAY = Property.flag("both", false);
  private static final Property<Shape.WordList<MessageKind>> KINDS =
      Property.words("kinds", Shape.Words.of(MessageKind.class)).optional();
  private static final Property<Shape.ListOf> GROUPS =
      Property.list(
          "groups",
          TargetParser.Field.of("group", IN_GROUP_B, true).property().shape(),
          2,
          2,
          FileError.TWO_GROUPS.of());
  private static final Property<Shape.Flag> IS_CUT = Property.flag("cut", false);
  private static final Property<Shape.Words<DelayShape>> SHAPE =
      Property.constant("shape", DelayShape.UNIFORM);
  private static final CommandType DISTURBANCE = CommandType.of(NemesisCommand.DisturbLinks.class);
  private static final List<Property<?>> EFFECTS =
      Stream.concat(
              Stream.of(IS_CUT, SHAPE),
              DescribedSteps.parameterFields(DISTURBANCE.description()).stream())
          .toList();
  private static final TargetParser.Field SENDER =
      TargetParser.Field.of("from", Target.ONE_RUNNING, true);
  private static final TargetParser.Field RECEIVER =
      TargetParser.Field.of("to", Target.ONE_RUNNING, true);
  private static final Property<Shape.Words<MessageKind>> KIND =
      Property.constant("kind", MessageKind.class);
  private static final Property<Shape.Words<MessageAction>> ACTION =
      Property.of("action", Shape.Words.ofConstants(NemesisCommand.CatchMessage.ACTIONS));

  static final Kind PARTITION =
      new Kind(List.of(GROUPS, StepFields.DURATION), LinkSteps::parsePartition);
  static final Kind RING =
      DescribedSteps.of(CommandType.of(NemesisCommand.MajoritiesRing.class))
          .checking(LinkSteps::checkRing);
  static final Kind DISTURB = new Kind(fields(BOTH, EFFECTS), LinkSteps::parseDisturb);
  static final Kind CUT = linkKind(DISTURBANCE, Arguments.NONE.with("effect", LinkEffect.CUT));
  static final Kind HOLD =
      linkKind(CommandType.of(NemesisCommand.HoldMessages.class), Arguments.NONE);
  static final Kind CATCH =
      new Kind(
          List.of(SENDER.property(), RECEIVER.property(), KIND, ACTION, StepFields.DURATION),
          LinkSteps::parseCatchMessage);

  private LinkSteps() {}

  private static List<Property<?>> fields(Property<Shape.Flag> both, List<Property<?>> effects) {
    List<Property<?>> fields =
        new ArrayList<>(List.of(FROM.property(), TO.property(), both, KINDS));
    fields.addAll(effects);
    fields.add(StepFields.DURATION);
    return fields;
  }

  private static Kind linkKind(CommandType command, Arguments effect) {
    return new Kind(
        fields(ONE_WAY, List.of()),
        (step, context) -> parseLinks(command, effect, ONE_WAY, step, context));
  }

  private static StepAction parsePartition(ObjectReader step, Context context) {
    List<Located> groups = step.list(GROUPS);
    TargetParser names = context.endpoints(step);
    boolean isGiven = !groups.isEmpty();
    return new StepAction.Partition(
        isGiven ? names.read(GROUPS.name(), groups.getFirst(), IN_GROUP_A) : TargetParser.STAND_IN,
        isGiven ? names.read(GROUPS.name(), groups.getLast(), IN_GROUP_B) : TargetParser.STAND_IN,
        context.readDuration(step));
  }

  private static void checkRing(ObjectReader step, Context context) {
    if (context.nodes < LinkShapes.LEAST_FOR_RING) {
      step.report(
          step.place(), FileError.RING_TOO_SMALL.of(LinkShapes.LEAST_FOR_RING, context.nodes));
    }
  }

  private static StepAction parseDisturb(ObjectReader step, Context context) {
    if (EFFECTS.stream().noneMatch(step::has)) {
      step.report(
          step.place(),
          FileError.NO_EFFECT.of(),
          Alternatives.anyOf(EFFECTS.stream().map(Property::name).toList()));
    }
    Arguments effect =
        DescribedSteps.readParameters(DISTURBANCE.description(), step, context)
            .with(IS_CUT.name(), step.yesOrNo(IS_CUT))
            .with(SHAPE.name(), step.word(SHAPE));
    return parseLinks(DISTURBANCE, effect, BOTH, step, context);
  }

  private static StepAction parseLinks(
      CommandType command,
      Arguments effect,
      Property<Shape.Flag> both,
      ObjectReader step,
      Context context) {
    Arguments arguments =
        effect
            .with(
                KINDS.name(),
                ImmutableSet.copyOf(step.words(KINDS, FileError.UNKNOWN_MESSAGE_KIND::of)))
            .with(DURATION, context.readDuration(step));
    TargetParser names = context.endpoints(step);
    return new StepAction.OnLinks(
        names.read(FROM),
        step.has(TO.property()) ? names.read(TO) : null,
        step.yesOrNo(both),
        links -> command.create(arguments.with("links", links)));
  }

  private static StepAction parseCatchMessage(ObjectReader step, Context context) {
    TargetParser names = context.endpoints(step);
    Target from = names.read(SENDER);
    Target to = names.read(RECEIVER);
    MessageKind kind = step.word(KIND);
    MessageAction action = step.word(ACTION);
    long duration = context.readDuration(step);
    return new StepAction.OnPair(
        from,
        to,
        (one, other) -> new NemesisCommand.CatchMessage(one, other, kind, action, duration));
  }
}
