package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillParser;
import io.lifeboat.console.application.training.drill.DrillTask;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Reads the field {@code cure} of a drill's file. Playing a drill does not depend on it. */
public final class CureParser {
  private static final String CURE = "cure";
  private static final String AT = "atMs";
  private static final String TASK = "task";
  private static final String MALFUNCTION = "malfunction";
  private static final int MAX_STEPS = 100;

  private final String file;
  private final Drill drill;
  private final Fields document;
  private final StepKinds.Context context;
  private final Set<NodeId> nodes = new TreeSet<>();

  private CureParser(String file, Drill drill) throws BadScenarioException {
    this.file = file;
    this.drill = drill;
    document = Fields.open(file, Located.parse(file, drill.text()), FileError.A_DRILL.of());
    context =
        new StepKinds.Context(
            drill.beginning().nodes(), DrillParser.MAX_TIME_MS, drill.beginning().workload());
    IntStream.rangeClosed(1, drill.beginning().nodes()).mapToObj(NodeId::of).forEach(nodes::add);
  }

  /** The drill's cure, or else its incident's. An empty list says that the diagnosis is enough. */
  public static Optional<List<CureStep>> parse(String file, Drill drill)
      throws BadScenarioException {
    CureParser parser = new CureParser(file, drill);
    Fields owner = parser.document;
    if (!owner.has(CURE) && drill.isIncident()) {
      owner =
          Fields.open(
              file, owner.value("incident", FileError.AN_OBJECT.of()), FileError.AN_INCIDENT.of());
    }
    return owner.has(CURE) ? Optional.of(parser.readCure(owner)) : Optional.empty();
  }

  /** Reads only the drill's own cure, because an incident's may do more than a trainee can. */
  public static List<CureStep> parseOwn(String file, Drill drill) throws BadScenarioException {
    CureParser parser = new CureParser(file, drill);
    return parser.readCure(parser.document);
  }

  private List<CureStep> readCure(Fields owner) throws BadScenarioException {
    readEarlierSteps(document, "preparation");
    readEarlierSteps(document, "malfunctions");
    List<CureStep> steps = new ArrayList<>();
    for (Located each : list(owner, CURE)) {
      steps.add(readCureStep(steps.size() + 1, each));
    }
    return steps;
  }

  /** The cure may name a node that an earlier step has added or removed. */
  private void readEarlierSteps(Fields owner, String field) throws BadScenarioException {
    for (Located each : list(owner, field)) {
      Fields item = Fields.open(file, each, FileError.A_STEP.of());
      if (!item.has("do")) {
        readEarlierSteps(item, item.has("of") ? "of" : "steps");
      } else if (readStep(each, Map.of()).action() instanceof StepAction.Fixed(Command command)) {
        switch (command) {
          case OperatorCommand.AddNode add -> nodes.add(add.node());
          case OperatorCommand.ReplaceNode replace -> nodes.add(replace.with());
          default -> {}
        }
      }
    }
  }

  private CureStep readCureStep(int number, Located value) throws BadScenarioException {
    Fields fields = Fields.open(file, value, FileError.A_STEP.of());
    Map<NodeId, Step> onFaulty = readForFaulty(fields, value);
    Step step =
        onFaulty.isEmpty() ? readStep(value, Map.of()) : onFaulty.values().iterator().next();
    if (step.action()
        .sampleCommand()
        .filter(command -> AccessRole.OPERATOR.refusal(command).isEmpty())
        .isEmpty()) {
      throw fields.problem(fields.place("do"), FileError.NOT_FOR_TRAINEE.of(step.word()));
    }
    return new CureStep(
        number,
        step,
        onFaulty,
        fields.has(AT) ? (Long) fields.wholeNumber(AT, 0, drill.limits().timeMs()) : null,
        fields.has(TASK)
            ? fields.word(TASK, drill.tasks().stream().map(DrillTask::id).toList())
            : null,
        fields.has(MALFUNCTION) ? readKind(fields) : null);
  }

  private Map<NodeId, Step> readForFaulty(Fields fields, Located value)
      throws BadScenarioException {
    String field = fields.has("target") ? "target" : "node";
    Map<NodeId, Step> steps = new TreeMap<>();
    if (fields.has(field)
        && fields.value(field, FileError.A_VALUE.of()) instanceof Located.Text word
        && KeywordMatcher.normalize(word.text()).equals("faulty")) {
      for (NodeId node : nodes) {
        Located name = new Located.Text(word.place(), node.value());
        steps.put(node, readStep(value, Map.of(field, new Located.Field(word.place(), name))));
      }
    }
    return steps;
  }

  private MalfunctionKind readKind(Fields fields) throws BadScenarioException {
    List<String> kinds =
        drill.malfunctions().stream()
            .flatMap(pool -> pool.of().stream())
            .map(each -> each.kind().word())
            .distinct()
            .toList();
    return MalfunctionKind.ofWord(fields.word(MALFUNCTION, kinds)).orElseThrow();
  }

  /** Reads what a step does, without the fields that say when. */
  private Step readStep(Located value, Map<String, Located.Field> replaced)
      throws BadScenarioException {
    Map<String, Located.Field> fields = new LinkedHashMap<>(((Located.Obj) value).fields());
    fields.remove(TASK);
    fields.remove(MALFUNCTION);
    fields.put(
        AT, new Located.Field(value.place(), new Located.Num(value.place(), BigDecimal.ZERO)));
    fields.putAll(replaced);
    return StepKinds.read(file, new Located.Obj(value.place(), fields), context);
  }

  private static List<Located> list(Fields owner, String field) throws BadScenarioException {
    return owner.has(field)
        ? owner.list(
            field, FileError.LIST_AT_MOST.of(MAX_STEPS, FileError.STEPS.of()), 0, MAX_STEPS)
        : List.of();
  }
}
