package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand.CatchMessage;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.console.application.command.NumberInput;
import io.lifeboat.console.application.command.RoleTargets.Targets;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Endpoints;
import io.lifeboat.console.ui.kit.action.NodeIdAllocator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a form produces, or what the form still lacks.
 *
 * @param commands one command, or one for each target; empty while something is missing
 * @param problem what is missing or invalid, or null
 */
record FaultPlan(List<Command> commands, @Nullable Text problem) {
  FaultPlan {
    commands = List.copyOf(commands);
  }

  private static FaultPlan of(FaultForm form, Arguments arguments) {
    return new FaultPlan(List.of(form.type().kind().create(arguments)), null);
  }

  private static FaultPlan missing(NemesisMsg what) {
    return new FaultPlan(List.of(), Text.of(what));
  }

  /**
   * Translates the form into commands for this state.
   *
   * @param durationMs the duration of a lasting fault; 0 means unlimited
   */
  static FaultPlan of(FaultForm form, ConsoleState state, long durationMs) {
    Arguments arguments =
        form.type()
            .fixed()
            .with(Arguments.DURATION, durationMs)
            .with(Arguments.EVEN_IF_LAST, form.evenIfLast());
    for (Parameter parameter : form.type().parameters()) {
      NumberInput input = new NumberInput(parameter);
      OptionalDouble value = input.parse(form.typed(parameter));
      if (value.isEmpty()) {
        return new FaultPlan(List.of(), input.rangeError());
      }
      arguments = arguments.with(parameter.name(), value.getAsDouble());
    }
    NodeId newNode = NodeIdAllocator.nextFreeId(state).orElse(null);
    if (form.type().addsNode() && newNode == null) {
      return missing(NemesisMsg.MISSING_FREE_NUMBER);
    }
    return switch (form.type().targets()) {
      case CLUSTER, SITE -> of(form, arguments);
      case WORKER -> of(form, arguments.with(Arguments.WORKER, WorkerTarget.ACTIVE));
      case NODE, NODES -> forNodes(form, state, arguments.with("with", newNode));
      case NEW_NODE -> of(form, arguments.with(Arguments.NODE, newNode));
      case GROUPS ->
          form.sideA().isEmpty() || form.sideB().isEmpty()
              ? missing(NemesisMsg.MISSING_SIDES)
              : of(form, arguments.with("groupA", form.sideA()).with("groupB", form.sideB()));
      case LINKS -> forLinks(form, state, arguments);
      case MESSAGE -> forMessage(form, durationMs);
    };
  }

  private static FaultPlan forNodes(FaultForm form, ConsoleState state, Arguments arguments) {
    Targets targets = form.targets().resolve(state, form.type());
    if (targets.isEmpty()) {
      Text reason = targets.reason();
      return reason == null ? missing(NemesisMsg.MISSING_NODES) : new FaultPlan(List.of(), reason);
    }
    return new FaultPlan(
        targets.nodes().stream()
            .limit(form.type().targets() == Description.Targets.NODE ? 1 : Long.MAX_VALUE)
            .map(node -> form.type().kind().create(arguments.with(Arguments.NODE, node)))
            .toList(),
        null);
  }

  private static FaultPlan forLinks(FaultForm form, ConsoleState state, Arguments arguments) {
    Set<Link> links = links(form, state);
    return links.isEmpty()
        ? missing(NemesisMsg.MISSING_LINKS)
        : of(
            form,
            arguments.with("links", links).with("kinds", form.kinds()).with("shape", form.shape()));
  }

  /** The affected directions: the picked ones, or all between the two sides. */
  static Set<Link> links(FaultForm form, ConsoleState state) {
    if (!form.picked().isEmpty()) {
      return form.picked();
    }
    Set<NodeId> others = new TreeSet<>(form.sideB());
    if (others.isEmpty() && !form.sideA().isEmpty()) {
      others.addAll(Endpoints.all(state));
    }
    return switch (form.direction()) {
      case BOTH -> LinkShapes.between(form.sideA(), others);
      case THERE -> LinkShapes.oneWay(form.sideA(), others);
      case BACK -> LinkShapes.oneWay(others, form.sideA());
    };
  }

  private static FaultPlan forMessage(FaultForm form, long durationMs) {
    Optional<NodeId> from = form.sideA().stream().findFirst();
    Optional<NodeId> to = form.sideB().stream().findFirst();
    return from.isEmpty() || to.isEmpty()
        ? missing(NemesisMsg.MISSING_ENDS)
        : new FaultPlan(
            List.of(new CatchMessage(from.get(), to.get(), form.kind(), form.action(), durationMs)),
            null);
  }
}
