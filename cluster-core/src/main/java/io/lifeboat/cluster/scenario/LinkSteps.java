package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.scenario.Target.ByRole.ALL;
import static io.lifeboat.cluster.scenario.Target.ByRole.FOLLOWER;
import static io.lifeboat.cluster.scenario.Target.ByRole.LEADER;
import static io.lifeboat.cluster.scenario.Target.ByRole.MAJORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.MINORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.RANDOM;
import static io.lifeboat.cluster.scenario.Target.ByRole.REST;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/** Steps with faults on single links and messages. */
final class LinkSteps {
  static final int LONGEST_DELAY_MS = 60_000;

  private static final String FROM = "from";
  private static final String TO = "to";
  private static final String BOTH = "both";
  private static final String KINDS = "kinds";
  private static final String DURATION = "durationMs";

  private static final List<String> EFFECTS =
      List.of(
          "cut",
          "delayMs",
          "jitterMs",
          "shape",
          "lossPercent",
          "duplicatePercent",
          "reorderPercent",
          "reorderMs",
          "bytesPerSecond");

  private static final Set<Target.ByRole> ENDS =
      EnumSet.of(LEADER, FOLLOWER, RANDOM, MINORITY, MAJORITY, ALL, REST);
  private static final Set<Target.ByRole> ONE = EnumSet.of(LEADER, FOLLOWER, RANDOM);

  static final Kind DISTURB =
      new Kind(fields(List.of(FROM, TO, BOTH, KINDS), EFFECTS), LinkSteps::parseDisturb);
  static final Kind CUT = new Kind(List.of(FROM, TO, BOTH, KINDS, DURATION), LinkSteps::parseCut);
  static final Kind HOLD = new Kind(List.of(FROM, TO, BOTH, KINDS, DURATION), LinkSteps::parseHold);
  static final Kind CATCH =
      new Kind(List.of(FROM, TO, "kind", "action", DURATION), LinkSteps::parseCatchMessage);

  private LinkSteps() {}

  private static List<String> fields(List<String> first, List<String> more) {
    List<String> all = new ArrayList<>(first);
    all.addAll(more);
    all.add(DURATION);
    return List.copyOf(all);
  }

  private static StepAction parseDisturb(Fields step, Context context) throws BadScenarioException {
    LinkEffect effect = parseEffect(step);
    Set<MessageKind> kinds = kinds(step);
    long duration = StepKinds.parseDuration(step, context);
    return parseLinkAction(
        step,
        context,
        true,
        links -> new NemesisCommand.DisturbLinks(links, kinds, effect, duration));
  }

  private static StepAction parseCut(Fields step, Context context) throws BadScenarioException {
    Set<MessageKind> kinds = kinds(step);
    long duration = StepKinds.parseDuration(step, context);
    return parseLinkAction(
        step,
        context,
        false,
        links -> new NemesisCommand.DisturbLinks(links, kinds, LinkEffect.CUT, duration));
  }

  private static StepAction parseHold(Fields step, Context context) throws BadScenarioException {
    Set<MessageKind> kinds = kinds(step);
    long duration = StepKinds.parseDuration(step, context);
    return parseLinkAction(
        step, context, false, links -> new NemesisCommand.HoldMessages(links, kinds, duration));
  }

  private static StepAction parseLinkAction(
      Fields step, Context context, boolean bothUnlessSaid, Function<Set<Link>, Command> command)
      throws BadScenarioException {
    TargetParser names = context.endpoints(step);
    Target from = names.read(FROM, step.value(FROM, names.describeExpected(ENDS)), ENDS);
    Target to = step.has(TO) ? names.read(TO, step.value(TO, Phrase.EMPTY), ENDS) : null;
    return new StepAction.OnLinks(from, to, step.yesOrNo(BOTH, bothUnlessSaid), command);
  }

  private static StepAction parseCatchMessage(Fields step, Context context)
      throws BadScenarioException {
    TargetParser names = context.endpoints(step);
    Target from = names.read(FROM, step.value(FROM, names.describeExpected(ONE)), ONE);
    Target to = names.read(TO, step.value(TO, names.describeExpected(ONE)), ONE);
    MessageKind kind =
        MessageKind.valueOf(enumName(step.word("kind", externalNames(MessageKind.values()))));
    MessageAction action =
        MessageAction.valueOf(
            enumName(
                step.word(
                    "action",
                    externalNames(
                        new MessageAction[] {
                          MessageAction.DROP, MessageAction.HOLD, MessageAction.DUPLICATE
                        }))));
    long duration = StepKinds.parseDuration(step, context);
    return new StepAction.OnPair(
        from,
        to,
        (one, other) -> new NemesisCommand.CatchMessage(one, other, kind, action, duration));
  }

  // Effects

  private static LinkEffect parseEffect(Fields step) throws BadScenarioException {
    if (EFFECTS.stream().noneMatch(step::has)) {
      throw step.problem(step.place(), FileError.NO_EFFECT.of(), Fields.anyOf(EFFECTS));
    }
    boolean reorders = step.has("reorderPercent");
    return new LinkEffect(
        step.yesOrNo("cut", false),
        number(step, "delayMs", LONGEST_DELAY_MS),
        number(step, "jitterMs", LONGEST_DELAY_MS),
        shape(step),
        percent(step, "lossPercent"),
        percent(step, "duplicatePercent"),
        percent(step, "reorderPercent"),
        (int) step.wholeNumber("reorderMs", 1, LONGEST_DELAY_MS, reorders ? 50 : 0),
        number(step, "bytesPerSecond", Integer.MAX_VALUE));
  }

  private static int number(Fields step, String name, int most) throws BadScenarioException {
    return (int) step.wholeNumber(name, 0, most, 0);
  }

  private static DelayShape shape(Fields step) throws BadScenarioException {
    return step.has("shape")
        ? DelayShape.valueOf(enumName(step.word("shape", externalNames(DelayShape.values()))))
        : DelayShape.UNIFORM;
  }

  private static double percent(Fields step, String name) throws BadScenarioException {
    return step.has(name) ? step.number(name, 0, 100) : 0;
  }

  private static Set<MessageKind> kinds(Fields step) throws BadScenarioException {
    Set<MessageKind> kinds = EnumSet.noneOf(MessageKind.class);
    if (!step.has(KINDS)) {
      return kinds;
    }
    for (String word :
        step.words(
            KINDS, externalNames(MessageKind.values()), FileError.UNKNOWN_MESSAGE_KIND::of)) {
      kinds.add(MessageKind.valueOf(enumName(word)));
    }
    return kinds;
  }

  private static List<String> externalNames(Enum<?>[] values) {
    List<String> words = new ArrayList<>();
    for (Enum<?> value : values) {
      words.add(value.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
    return words;
  }

  private static String enumName(String word) {
    return word.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
