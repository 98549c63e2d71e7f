package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.command.NumberInput;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The immutable contents of the fault form, which {@link FaultPlan} turns into commands. Unused
 * fields are kept when the fault type changes.
 *
 * @param targets the target nodes, by name or role
 * @param sideA the first group, or one end of the links
 * @param sideB the second group; for links, empty means all others
 * @param picked individually picked links; if there are any, they override the sides
 * @param kinds the affected message kinds; empty means all
 * @param kind the kind of message to intercept
 * @param typed the numbers, as they were typed
 * @param evenIfLast whether to inject damage even if fewer than a majority of the copies would stay
 *     intact
 */
public record FaultForm(
    FaultType type,
    TargetChoice targets,
    Set<NodeId> sideA,
    Set<NodeId> sideB,
    Direction direction,
    Set<Link> picked,
    Set<MessageKind> kinds,
    MessageKind kind,
    MessageAction action,
    DelayShape shape,
    Map<Parameter, String> typed,
    boolean evenIfLast) {

  /** The affected directions of the links between two sides. */
  public enum Direction {
    BOTH,
    /** From the first side to the second. */
    THERE,
    /** From the second side to the first. */
    BACK
  }

  public FaultForm {
    sideA = sorted(sideA);
    sideB = sorted(sideB);
    picked = Collections.unmodifiableSet(new TreeSet<>(picked));
    kinds = Collections.unmodifiableSet(new TreeSet<>(kinds));
    typed = Map.copyOf(typed);
  }

  private static Set<NodeId> sorted(Collection<NodeId> nodes) {
    return Collections.unmodifiableSet(new TreeSet<>(nodes));
  }

  /** A form of this type with no targets and default parameters. */
  public static FaultForm of(FaultType type) {
    return new FaultForm(
        type,
        TargetChoice.NOBODY,
        Set.of(),
        Set.of(),
        Direction.BOTH,
        Set.of(),
        Set.of(),
        MessageKind.APPEND,
        MessageAction.DROP,
        DelayShape.UNIFORM,
        Map.of(),
        false);
  }

  public static FaultForm of(Class<? extends Command> record) {
    return of(FaultType.of(CommandType.of(record)));
  }

  /** A copy that targets this node. */
  public static FaultForm withTargetNode(NodeId node) {
    return of(FaultType.DELAY)
        .withTargets(TargetChoice.named(Set.of(node)))
        .withSides(Set.of(node), Set.of());
  }

  /** The entered number, or the default. */
  String typed(Parameter parameter) {
    return typed.getOrDefault(parameter, new NumberInput(parameter).format(parameter.usual()));
  }

  /** Changes the fault type and resets the parameters, whose scales differ between types. */
  public FaultForm withType(FaultType other) {
    return other.equals(type)
        ? this
        : with(draft -> {
          draft.type = other;
          draft.typed = Map.of();
          draft.evenIfLast = false;
        });
  }

  public FaultForm withTargets(TargetChoice others) {
    return with(draft -> draft.targets = others);
  }

  public FaultForm withSides(Collection<NodeId> a, Collection<NodeId> b) {
    return with(draft -> {
      draft.sideA = sorted(a);
      draft.sideB = sorted(b);
    });
  }

  /** Toggles an endpoint on the first side and removes it from the second. */
  FaultForm withEndpointInSideA(NodeId endpoint, boolean in) {
    return withSides(
        withMembership(sideA, endpoint, in), in ? withMembership(sideB, endpoint, false) : sideB);
  }

  FaultForm withEndpointInSideB(NodeId endpoint, boolean in) {
    return withSides(
        in ? withMembership(sideA, endpoint, false) : sideA, withMembership(sideB, endpoint, in));
  }

  private static Set<NodeId> withMembership(Set<NodeId> group, NodeId endpoint, boolean in) {
    Set<NodeId> next = new HashSet<>(group);
    if (in) {
      next.add(endpoint);
    } else {
      next.remove(endpoint);
    }
    return next;
  }

  public FaultForm withDirection(Direction other) {
    return with(draft -> draft.direction = other);
  }

  public FaultForm withSelectedLinks(Set<Link> links) {
    return with(draft -> draft.picked = links);
  }

  public FaultForm withKinds(Set<MessageKind> others) {
    return with(draft -> draft.kinds = others);
  }

  public FaultForm withKind(MessageKind other) {
    return with(draft -> draft.kind = other);
  }

  public FaultForm withAction(MessageAction other) {
    return with(draft -> draft.action = other);
  }

  FaultForm withShape(DelayShape other) {
    return with(draft -> draft.shape = other);
  }

  FaultForm withParameterText(Parameter parameter, String text) {
    Map<Parameter, String> next = new HashMap<>(typed);
    next.put(parameter, text);
    return with(draft -> draft.typed = next);
  }

  FaultForm withLastCopyOverride(boolean wanted) {
    return with(draft -> draft.evenIfLast = wanted);
  }

  private FaultForm with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return draft.toForm();
  }

  /** A mutable copy of a form. */
  private static final class Draft {
    private FaultType type;
    private TargetChoice targets;
    private Set<NodeId> sideA;
    private Set<NodeId> sideB;
    private Direction direction;
    private Set<Link> picked;
    private Set<MessageKind> kinds;
    private MessageKind kind;
    private MessageAction action;
    private DelayShape shape;
    private Map<Parameter, String> typed;
    private boolean evenIfLast;

    Draft(FaultForm form) {
      type = form.type;
      targets = form.targets;
      sideA = form.sideA;
      sideB = form.sideB;
      direction = form.direction;
      picked = form.picked;
      kinds = form.kinds;
      kind = form.kind;
      action = form.action;
      shape = form.shape;
      typed = form.typed;
      evenIfLast = form.evenIfLast;
    }

    FaultForm toForm() {
      return new FaultForm(
          type,
          targets,
          sideA,
          sideB,
          direction,
          picked,
          kinds,
          kind,
          action,
          shape,
          typed,
          evenIfLast);
    }
  }
}
