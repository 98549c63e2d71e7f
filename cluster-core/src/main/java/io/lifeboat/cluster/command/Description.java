package io.lifeboat.cluster.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What scenarios, the hunt and the console need to know about one {@link CommandType}.
 *
 * @param type the command's record
 * @param family where the fault form lists it; null if the form does not offer it
 * @param preconditions in the order in which they are checked
 */
public record Description(
    Class<? extends Command> type,
    Targets targets,
    @Nullable Family family,
    List<Parameter> parameters,
    List<Precondition> preconditions,
    Effect effect) {

  /** What a command is aimed at. */
  public enum Targets {
    CLUSTER,
    /** One node: the component {@code node}. */
    NODE,
    /** Like {@link #NODE}, but the console gives it to several nodes at once. */
    NODES,
    /** A node that is not a member yet. */
    NEW_NODE,
    /** One site: the component {@code site}. */
    SITE,
    /** One of the workers: the component {@code worker}. */
    WORKER,
    /** Two groups of nodes. */
    GROUPS,
    /** Directions between endpoints, and kinds of messages. */
    LINKS,
    /** The next message of one kind on one link. */
    MESSAGE;

    public boolean isNode() {
      return this == NODE || this == NODES;
    }
  }

  /** The groups of the fault form. */
  public enum Family {
    PROCESSES,
    LINKS,
    LEADERSHIP,
    MEMBERSHIP,
    LOAD,
    DATA,
    WORKERS
  }

  /**
   * When a command is possible. The state of its node also determines the roles that a step or the
   * form can aim at.
   */
  public enum Precondition {
    /** The node is known, whatever its state. */
    EXISTS,
    /** The node has not been removed, so its files can be read whether it runs or not. */
    MEMBER,
    RUNNING,
    /** The node is running or starting. */
    UP,
    /** The node is running, starting or frozen. */
    ALIVE,
    /** The node is new, stopped, killed or quarantined. */
    DOWN,
    FROZEN,
    /** The node has an isolation to end. */
    ISOLATED,
    /** A majority of the copies is intact without the node's, unless {@code evenIfLast} is set. */
    INTACT_MAJORITY,
    HAS_LEADER,
    TLS
  }

  /** What a command does to the nodes that run and to their links. */
  public enum Effect {
    NONE,
    STARTS_NODE,
    STOPS_NODE,
    /** All nodes on its host stop. */
    STOPS_HOST,
    /** All nodes in its site stop. */
    STOPS_SITE,
    /** Its site reaches no other. */
    CUTS_SITE,
    /** The node is away for a while, and returns by itself. */
    PAUSES_NODE,
    ISOLATES_NODE,
    /** Its peers refuse the node, unless only the clients use TLS, as with an external engine. */
    ENDS_TRUST,
    CUTS_LINKS
  }

  public Description {
    parameters = List.copyOf(parameters);
    preconditions = List.copyOf(preconditions);
  }

  static Description on(Targets targets, Class<? extends Command> type) {
    return new Description(type, targets, null, List.of(), List.of(), Effect.NONE);
  }

  Description in(Family other) {
    return new Description(type, targets, other, parameters, preconditions, effect);
  }

  Description takes(Parameter... others) {
    return new Description(type, targets, family, List.of(others), preconditions, effect);
  }

  Description when(Precondition... others) {
    return new Description(type, targets, family, parameters, List.of(others), effect);
  }

  Description effect(Effect other) {
    return new Description(type, targets, family, parameters, preconditions, other);
  }

  public boolean requires(Precondition precondition) {
    return preconditions.contains(precondition);
  }

  public boolean isFault() {
    return NemesisCommand.Inject.class.isAssignableFrom(type);
  }

  /** Whether it lasts until its duration ends or it is reverted. */
  public boolean hasDuration() {
    return Arguments.hasComponent(type, Arguments.DURATION);
  }

  /** Whether it can be told to leave fewer than a majority of intact copies. */
  public boolean hasEvenIfLast() {
    return Arguments.hasComponent(type, Arguments.EVEN_IF_LAST);
  }

  public Parameter parameter(String name) {
    return parameters.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }
}
