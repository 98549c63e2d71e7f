package io.lifeboat.cluster.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fault.FaultDefinition;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.refusal.Refusals;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepOrder;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What must hold for every fault in the registry. */
public class FaultsTest {
  private static final NodeId N2 = NodeId.of(2);

  static Stream<Named<FaultDefinition<?>>> faults() {
    return Faults.ALL.stream().map(fault -> Named.of(fault.word(), fault));
  }

  /** A command of each fault, with the usual values. */
  public static Stream<Command> commands() {
    return Faults.ALL.stream().map(FaultsTest::usualCommand);
  }

  private static Command usualCommand(FaultDefinition<?> fault) {
    Arguments arguments =
        new Arguments(
                Map.of(
                    "groupA",
                    Set.of(NodeId.of(1)),
                    "groupB",
                    Set.of(N2),
                    "links",
                    Set.of(new Link(NodeId.of(1), N2)),
                    "kinds",
                    Set.of(),
                    "from",
                    NodeId.of(1),
                    "to",
                    N2,
                    "kind",
                    MessageKind.APPEND,
                    "action",
                    MessageAction.DROP,
                    "damage",
                    FileDamage.FLIP_BITS,
                    "key",
                    "k"))
            .with("shape", DelayShape.UNIFORM)
            .with(Arguments.SITE, "Paris")
            .with(Arguments.WORKER, WorkerTarget.ACTIVE)
            .with(Arguments.NODE, fault.description().targets().isNode() ? N2 : null);
    for (Parameter parameter : fault.description().parameters()) {
      arguments = arguments.with(parameter.name(), parameter.usual());
    }
    return fault.create(arguments);
  }

  @Test
  void registryListsEveryFaultClass() throws IOException {
    List<String> classes =
        ClassPath.from(Fault.class.getClassLoader())
            .getTopLevelClassesRecursive(Fault.class.getPackageName())
            .stream()
            .map(ClassPath.ClassInfo::load)
            .filter(type ->
                Fault.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers()))
            .map(Class::getName)
            .toList();

    assertThat(Faults.ALL.stream().map(fault -> fault.getClass().getName()))
        .as("META-INF/services/" + CommandType.class.getName())
        .containsExactlyInAnyOrderElementsOf(classes);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void commandLeadsBackToItsFaultAfterItWasRecorded(FaultDefinition<?> fault) {
    Command command = usualCommand(fault);
    FactRecord record =
        new FactRecord(
            1,
            1,
            FactRecord.CONDUCTOR,
            null,
            new Fact.CommandRequested(new CommandId("c1"), command, null, null));

    assertThat(FactJson.read(FactJson.toLine(record), FactRecord.class)).isEqualTo(record);
    assertThat(Faults.of(command).orElseThrow()).isSameAs(fault);
    assertThat(fault.create(Arguments.of(command))).isEqualTo(command);
    assertThat(CommandKind.findOutOfRange(command)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void onlyAnInstructorInjectsItUnlessItIsAKill(FaultDefinition<?> fault) {
    assertThat(usualCommand(fault).requiredRole())
        .isEqualTo(
            Set.of("kill", "kill-worker").contains(fault.word())
                ? AccessRole.OPERATOR
                : AccessRole.INSTRUCTOR);
  }

  /** The plan knows an active fault only by what facts say of it. */
  @ParameterizedTest
  @MethodSource("faults")
  void faultsThatFactsNameAlikeHaveTheSameRemedy(FaultDefinition<?> fault) {
    FaultDescription own = fault.described();
    FaultDescription first = Faults.describeActive(own.kind());

    assertThat(first.kind()).isEqualTo(own.kind());
    assertThat(first.harm()).isEqualTo(own.harm());
    assertThat(first.undo()).isEqualTo(own.undo());
  }

  @ParameterizedTest
  @EnumSource
  void everyKindHasAFault(FaultKind kind) {
    assertThat(Faults.describeActive(kind).kind()).isEqualTo(kind);
  }

  @Test
  void damageIsWhatLeavesAReplicaWrong() {
    assertThat(commands().filter(command -> CommandType.of(command).causes(FaultKind::isDamage)))
        .map(command ->
            CommandType.of(command).word() + " " + Faults.describe(command).orElseThrow().defect())
        .containsExactlyInAnyOrder(
            "damage-files FILES",
            "delete-wal FILES",
            "wipe-disk STORE",
            "corrupt-store STORE",
            "tear-store STORE",
            "change-state MEMORY",
            "apply-wrongly MEMORY");
  }

  @ParameterizedTest
  @MethodSource("faults")
  void faultThatCutsLinksNamesThem(FaultDefinition<?> fault) {
    Set<NodeId> members = Set.of(NodeId.of(1), N2, NodeId.of(3), NodeId.of(4), NodeId.of(5));
    Command command = usualCommand(fault);

    assertThat(command.affectedLinks(members)).containsAll(command.cutLinks(members));
    if (fault.description().effect() == Description.Effect.CUTS_LINKS) {
      assertThat(command.affectedLinks(members)).isNotEmpty();
    }
  }

  @Test
  void enginesOfferAFaultByTheCapabilitiesThatItNeeds() {
    Command command = new NemesisCommand.ApplyWrongly(N2, false, null);

    assertThat(NotOffered.by(EngineKind.ATOMIX, command)).isEmpty();
    assertThat(NotOffered.by(EngineKind.PAXOS, command)).isEmpty();
    assertThat(NotOffered.by(EngineKind.ETCD, command)).contains(Explanation.ETCD_OWN_PROCESS);
  }

  @Test
  void preconditionsRefuseAFaultWithoutRulesOfItsOwn() {
    ClusterState notStarted = ClusterState.of(Algorithm.RAFT, List.of(N2));
    ClusterState started = notStarted.next(new Fact.NodeStarted(N2, 0, 0), 1);
    Command command = new NemesisCommand.SlowDisk(N2, 20, 0);

    assertThat(Refusals.of(command, notStarted).map(Outcome.Fail::reason))
        .contains(FailReason.WRONG_STATE);
    assertThat(Refusals.of(command, started)).isEmpty();
  }

  @Test
  void scenarioStepFollowsFromTheDescription() throws BadScenarioException {
    String json =
        """
        {"name": "x", "durationMs": 900, "checks": [{"name": "recovers"}],
         "steps": [{"do": "slow-disk", "target": "n2", "delayMs": 7, "durationMs": 500}]}
        """;
    StepAction action = ScenarioParser.parse("x.json", json).steps().getFirst().action();

    assertThat(StepOrder.of(action, (_, _) -> List.of(N2)).commands())
        .containsExactly(new NemesisCommand.SlowDisk(N2, 7, 500));
  }
}
