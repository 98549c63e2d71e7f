package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A fault that the window offers. The lists come from the window's own catalogues. */
public record OfferedFault(
    String name,
    UnaryOperator<ClusterConfig> setUp,
    Function<ConsoleState, List<Command>> commands) {
  private OfferedFault(String name, Function<ConsoleState, List<Command>> commands) {
    this(name, config -> config, commands);
  }

  public static Stream<OfferedFault> onStrip() {
    return Stream.of(QuickFault.values())
        .map(fault ->
            new OfferedFault(
                "strip " + fault, state -> List.of(fault.command(state, 0).orElseThrow())));
  }

  /** The faults of the form, its presets, and those of a node's environment. */
  public static Stream<OfferedFault> elsewhere() {
    return Stream.of(
            FaultType.ALL.stream()
                .map(type -> new OfferedFault("form " + type, state -> fillIn(type, state))),
            Stream.of(Preset.values())
                .map(preset ->
                    new OfferedFault(
                        "preset " + preset,
                        state -> FaultPlan.of(preset.form(state), state, 0).commands())),
            Stream.of(
                    "lose-host",
                    "exhaust-memory",
                    "fill-disk",
                    "skew-clock",
                    "expire-certificate",
                    "replace-key",
                    "stranger",
                    "refuse-connections",
                    "small-quota",
                    "corrupt-store")
                .map(OfferedFault::inEnvironment))
        .flatMap(faults -> faults);
  }

  private static OfferedFault inEnvironment(String word) {
    CommandType fault = Faults.named(word).orElseThrow();
    boolean needsTls = fault.description().requires(Precondition.TLS);
    return new OfferedFault(
        "environment " + word,
        config ->
            config.engine().isExternal() && !needsTls
                ? config
                : needsTls || word.equals("skew-clock")
                    ? config.withTolerance(ToleranceLevel.HIGH)
                    : config.withSize(3).withHosting(Hosting.PROCESSES),
        state -> List.of(fault.createUsual(follower(state), 0)));
  }

  /** Aims at the leader, or at a follower if the console refuses that. */
  private static List<Command> fillIn(FaultType type, ConsoleState state) {
    FaultForm form = FaultForm.of(type).withSides(Set.of(leader(state)), Set.of(follower(state)));
    List<Command> atLeader = aim(form, leader(state), state);
    // With the leader as the bridge, no message would use the cut links.
    return type.kind().description().type() != NemesisCommand.BridgeNodes.class
            && CommandService.checkWithAllRights(atLeader.getFirst(), state).isAllowed()
        ? atLeader
        : aim(form, follower(state), state);
  }

  private static List<Command> aim(FaultForm form, NodeId node, ConsoleState state) {
    return FaultPlan.of(form.withTargets(TargetChoice.named(Set.of(node))), state, 0).commands();
  }

  private static NodeId leader(ConsoleState state) {
    return Objects.requireNonNull(state.service().leader());
  }

  private static NodeId follower(ConsoleState state) {
    return NodeId.of(leader(state).number() % state.nodes().size() + 1);
  }

  @Override
  public String toString() {
    return name;
  }
}
