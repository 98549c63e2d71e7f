package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.ToleranceLevel;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of command that reaches a node, with threads and with processes. */
@Timeout(900)
@Tag("integration")
class EveryCommandTest {
  private Driven run;

  @ParameterizedTest
  @EnumSource
  void everyCommandSucceedsOrExplainsFailureWithThreads(Algorithm algorithm) {
    worksOrSaysWhyNot(algorithm, Placement.THREADS);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void everyCommandSucceedsOrExplainsFailureWithProcesses(Algorithm algorithm) {
    worksOrSaysWhyNot(algorithm, Placement.PROCESSES);
  }

  private void worksOrSaysWhyNot(Algorithm algorithm, Placement placement) {
    try (Driven started =
        new Driven(
            Driven.three()
                .withAlgorithm(algorithm)
                .withHosting(new Hosting(placement, List.of())))) {
      run = started;
      refuseValuesOutOfRange();
      operate();
      disturb();
      damage();
      secure();
      changeMembers();
      run.assertNothingIsLost();
    }
  }

  private Optional<Explanation> findWhyNotOffered(Command command) {
    ClusterConfig config = run.cluster.config();
    return NotOffered.by(config.engine(), config.hosting().placement(), command);
  }

  /** Returns whether the cluster offers the command. */
  private boolean give(Supplier<Command> command) {
    Optional<Explanation> missing = findWhyNotOffered(command.get());
    missing.ifPresentOrElse(
        reason -> assertThat(run.outcome(command.get()).explanation()).isEqualTo(reason.of()),
        () -> run.eventually(command));
    return missing.isEmpty();
  }

  /** The fault must be seen to act, and the cluster must serve again after it. */
  private void inject(Supplier<Command> fault) {
    long before = run.facts.lastSequence();
    if (give(fault)) {
      Predicate<Fact> isVerified =
          fact -> fact instanceof Fact.FaultChanged f && f.phase() == FaultPhase.VERIFIED;
      assertThat(run.facts.pollAfter(before, isVerified, 20_000))
          .as("the effect of %s", fault.get())
          .isPresent();
      run.ok(new NemesisCommand.HealAll(""));
      run.ok(new NemesisCommand.RearmFaults());
      run.served();
    }
  }

  private void refuseValuesOutOfRange() {
    for (CommandType kind : CommandType.all()) {
      // A link effect cannot even be created with such a value.
      List<Parameter> parameters =
          kind.description().type() == NemesisCommand.DisturbLinks.class
              ? List.of()
              : kind.description().parameters();
      for (Parameter parameter : parameters) {
        Command command =
            kind.create(
                Arguments.NONE
                    .with(Arguments.NODE, NodeId.of(1))
                    .with(parameter.name(), (long) parameter.min() - 1));
        if (findWhyNotOffered(command).isEmpty()) {
          assertThat(run.outcome(command))
              .as("%s", command)
              .isInstanceOfSatisfying(
                  Outcome.Fail.class,
                  fail -> assertThat(fail.reason()).isEqualTo(FailReason.BAD_ARGUMENT));
        }
      }
    }
  }

  private void operate() {
    give(() -> new OperatorCommand.ClientRead("k", null));
    give(() -> new OperatorCommand.LocalRead(run.follower(), "k"));
    give(() -> new OperatorCommand.InspectLog(run.leader(), 1, 5));
    give(() -> new OperatorCommand.ScrubNode(run.leader()));
    give(() -> new OperatorCommand.TransferLeadership(run.follower()));
    give(() -> new OperatorCommand.RestartNode(run.leader(), 0));
    give(OperatorCommand.CompareReplicas::new);
    give(() -> new OperatorCommand.FindKeys("k"));
    give(OperatorCommand.BackUp::new);
    give(() -> new OperatorCommand.RestoreBackup("latest", null));
    give(() -> new SwitchCommand.ChooseLevel(ServiceLevel.NORMAL, "test", "", null, false));
    give(() -> new SwitchCommand.SetSwitch(SwitchName.VOTE_GUARD, true));
  }

  private void disturb() {
    inject(() -> new NemesisCommand.KillNode(run.follower(), 0));
    inject(() -> new NemesisCommand.FreezeNode(run.follower(), 0));
    inject(() ->
        new NemesisCommand.HoldMessages(
            Set.of(new Link(run.leader(), run.follower())), EnumSet.allOf(MessageKind.class), 0));
    inject(() ->
        new NemesisCommand.CatchMessage(
            run.leader(), run.follower(), MessageKind.APPEND, MessageAction.DUPLICATE, 0));
    // After the faults on the leader's links: those are never verified if the leader changes.
    inject(() -> new NemesisCommand.IsolateNode(run.leader(), 0));
    inject(() -> new NemesisCommand.StepDown(run.leader()));
    inject(() -> new NemesisCommand.ForceElection(run.follower()));
    inject(() -> new NemesisCommand.SlowClient(50, 0, 0));
    inject(() -> new NemesisCommand.LoadBurst(500, 0));
    inject(() -> new NemesisCommand.Overload(2, 0));
  }

  private void damage() {
    NodeId node = run.follower();
    inject(() -> new NemesisCommand.ChangeState(node, "k", false, null));
    run.outcome(new OperatorCommand.CompareReplicas());
    run.facts.await(Fact.DamageFound.class, f -> f.node().equals(node));
    give(() -> new OperatorCommand.RebuildNode(node));
    give(() -> new OperatorCommand.CompactLog(run.leader()));
  }

  private void secure() {
    give(() -> new SwitchCommand.SetTolerance(ToleranceLevel.HIGH));
    // Refused connections show only after a restart: see RefusedConnectionsTest.
    for (String word :
        List.of(
            "lose-host",
            "exhaust-memory",
            "fill-disk",
            "skew-clock",
            "expire-certificate",
            "replace-key",
            "stranger",
            "small-quota",
            "corrupt-store")) {
      inject(() -> Faults.named(word).orElseThrow().createUsual(run.follower(), 0));
    }
    give(OperatorCommand.RenewCertificates::new);
  }

  private void changeMembers() {
    give(() -> new OperatorCommand.AddNode(NodeId.of(4)));
    give(() -> new OperatorCommand.RemoveNode(NodeId.of(4)));
  }
}
