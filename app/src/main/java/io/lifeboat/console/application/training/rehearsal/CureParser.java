package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.incident.IncidentParser;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the field {@code cure} of a drill's file. Playing a drill does not depend on it. */
public final class CureParser {
  private static final String FAULTY = "faulty";
  private static final List<String> NAMING_NODES = List.of("target", "node");
  private static final int MAX_STEPS = 100;

  private static final Property<Shape.Name> TASK = Property.of("task", new Shape.Name()).optional();
  private static final Property<Shape.Words<MalfunctionKind>> MALFUNCTION =
      Property.constant("malfunction", MalfunctionKind.class).optional();
  private static final Property<Shape.Flag> UNLESS_REPAIRED =
      Property.flag("unlessRepaired", false);
  private static final Shape.Tagged STEP = StepKinds.TIMED.map("cure-step", CureParser::asCureStep);

  public static final Property<Shape.ListOf> CURE =
      DrillParser.upTo(DrillParser.CURE.name(), STEP, MAX_STEPS, FileError.STEPS);

  private final Drill drill;
  private final Mistakes mistakes;
  private final StepKinds.Context context;
  private final Set<NodeId> nodes = new TreeSet<>();

  private CureParser(Drill drill, ObjectReader document) {
    this.drill = drill;
    this.mistakes = document.mistakes();
    context = drill.initialCluster().stepContext(DrillParser.MAX_TIME_MS);
    IntStream.rangeClosed(1, drill.initialCluster().nodes())
        .mapToObj(NodeId::of)
        .forEach(nodes::add);
    document.value(DrillParser.PREPARATION).ifPresent(this::readEarlierSteps);
    document.value(DrillParser.MALFUNCTIONS).ifPresent(this::readEarlierSteps);
  }

  private static Shape.Obj asCureStep(Shape.Obj step) {
    List<Property<?>> fields = step.properties().stream().map(CureParser::orFaulty).toList();
    return new Shape.Obj(step.what(), fields, null)
        .with(List.of(TASK, MALFUNCTION, UNLESS_REPAIRED));
  }

  private static Property<?> orFaulty(Property<?> field) {
    Shape either = Shape.AnyOf.of(field.shape(), Shape.Words.of(List.of(FAULTY)));
    return NAMING_NODES.contains(field.name())
        ? new Property<>(field.name(), either, field.isRequired())
        : field;
  }

  /** The drill's cure, or else its incident's. An empty list says that the diagnosis is enough. */
  public static Optional<List<CureStep>> parse(String file, Drill drill)
      throws BadScenarioException {
    Located text = Located.parse(file, drill.text());
    return ObjectReader.strictly(
        file,
        mistakes -> {
          ObjectReader document = ObjectReader.of(text, DrillParser.SHAPE, mistakes);
          ObjectReader owner =
              !document.has(CURE) && drill.isIncident()
                  ? document.object(IncidentParser.INCIDENT)
                  : document;
          return owner.has(CURE)
              ? Optional.of(new CureParser(drill, document).readCure(owner))
              : Optional.empty();
        });
  }

  /** Reads only the drill's own cure, because an incident's may do more than a trainee can. */
  public static List<CureStep> readOwn(Drill drill, ObjectReader document) {
    return new CureParser(drill, document).readCure(document);
  }

  private List<CureStep> readCure(ObjectReader owner) {
    List<CureStep> steps = new ArrayList<>();
    for (Located each : owner.list(CURE)) {
      ObjectReader.of(each, STEP, mistakes)
          .ifPresent(fields -> steps.add(readCureStep(steps.size() + 1, fields)));
    }
    return steps;
  }

  /**
   * The cure may name a node that an earlier step has added or removed. The mistakes of those steps
   * are the concern of the drill's parser.
   */
  private void readEarlierSteps(Located value) {
    if (value instanceof Located.Arr list) {
      list.items().forEach(this::readEarlierSteps);
    } else if (value instanceof Located.Obj step && step.fields().containsKey(STEP.tag())) {
      ObjectReader.of(step, STEP, new Mistakes(mistakes.file()))
          .ifPresent(fields -> noteNewNode(readStep(fields)));
    } else if (value instanceof Located.Obj malfunction) {
      malfunction.fields().values().forEach(field -> readEarlierSteps(field.value()));
    }
  }

  private void noteNewNode(Step step) {
    if (step.action() instanceof StepAction.Fixed(Command command)) {
      switch (command) {
        case OperatorCommand.AddNode add -> nodes.add(add.node());
        case OperatorCommand.ReplaceNode replace -> nodes.add(replace.with());
        default -> {}
      }
    }
  }

  private CureStep readCureStep(int number, ObjectReader fields) {
    Map<NodeId, Step> onFaulty = readForFaulty(fields);
    Step step = onFaulty.isEmpty() ? readStep(fields) : onFaulty.values().iterator().next();
    if (step.action()
        .sampleCommand()
        .filter(command -> AccessRole.OPERATOR.refusal(command).isEmpty())
        .isEmpty()) {
      fields.report(
          fields.place(Property.anyText(STEP.tag())), FileError.NOT_FOR_TRAINEE.of(step.word()));
    }
    List<String> tasks = drill.tasks().stream().map(DrillTask::id).toList();
    return new CureStep(
        number,
        step,
        onFaulty,
        fields.has(StepKinds.AT)
            ? (Long) fields.wholeNumberUpTo(StepKinds.AT, drill.limits().timeMs())
            : null,
        fields.has(TASK) && !tasks.isEmpty() ? fields.word(TASK, tasks) : null,
        fields.has(MALFUNCTION) ? readKind(fields) : null,
        fields.yesOrNo(UNLESS_REPAIRED));
  }

  private Map<NodeId, Step> readForFaulty(ObjectReader fields) {
    Map<NodeId, Step> steps = new TreeMap<>();
    for (Property<?> field : fields.shape().properties()) {
      if (NAMING_NODES.contains(field.name())
          && fields.value(field).orElse(null) instanceof Located.Text word
          && KeywordMatcher.normalize(word.text()).equals(FAULTY)) {
        for (NodeId node : nodes) {
          steps.put(
              node, readStep(fields.with(field, new Located.Text(word.place(), node.value()))));
        }
      }
    }
    return steps;
  }

  private @Nullable MalfunctionKind readKind(ObjectReader fields) {
    List<String> kinds =
        drill.malfunctions().stream()
            .flatMap(pool -> pool.of().stream())
            .map(each -> each.kind().word())
            .distinct()
            .toList();
    return kinds.isEmpty()
        ? null
        : MalfunctionKind.ofWord(fields.word(MALFUNCTION, kinds)).orElseThrow();
  }

  /** Reads what a step does. In a cure, its time is not that of a list of timed steps. */
  private Step readStep(ObjectReader fields) {
    return StepKinds.read(
        fields.with(StepKinds.AT, new Located.Num(fields.place(), BigDecimal.ZERO)), context);
  }
}
