package io.lifeboat.console.ui.side.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.ApplyWrongly;
import io.lifeboat.cluster.command.NemesisCommand.ChangeState;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.HoldMessages;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.NemesisCommand.WipeDisk;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TargetRole;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.command.NumberInput;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.side.faults.LedgerViewModel.Entry;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** What a form becomes, and the ledger of active faults. */
class NemesisViewModelsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private static FaultPlan plan(FaultForm form, ConsoleState state) {
    return FaultPlan.of(form, state, 5_000);
  }

  private static NumberInput input(String name) {
    return FaultType.ALL.stream()
        .filter(type -> type.kind().description().family() != Description.Family.PROCESSES)
        .flatMap(type -> type.parameters().stream())
        .filter(parameter -> parameter.name().equals(name))
        .map(NumberInput::new)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void splitNetworkPutsLearnerWithMajority() {
    NodeId n3 = NodeId.of(3);
    NodeId n4 = NodeId.of(4);
    List<Member> members =
        List.of(
            new Member(N1, MemberType.VOTER),
            new Member(N2, MemberType.PROMOTABLE),
            new Member(n3, MemberType.VOTER),
            new Member(n4, MemberType.VOTER));
    ConsoleState state =
        Facts.healthy(4).add(new Fact.ConfigurationChanged(N1, 50, 1, members)).state();

    assertThat(QuickFault.SPLIT_NETWORK.command(state, 0))
        .contains(new PartitionNodes(Set.of(N1), Set.of(N2, n3, n4), 0));
  }

  @Test
  void rejectsEmptyGroup() {
    ConsoleState state = Facts.healthy(3).state();
    FaultForm one = FaultForm.of(NemesisCommand.PartitionNodes.class).withEndpointInSideA(N1, true);

    assertThat(plan(one, state).problem()).isNotNull();
    assertThat(plan(one.withEndpointInSideB(N2, true), state).commands())
        .containsExactly(new PartitionNodes(Set.of(N1), Set.of(N2), 5_000));
    assertThat(
            plan(one.withEndpointInSideB(N2, true).withEndpointInSideB(N1, true), state).commands())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 2", "4, 1, 3", "5, 2, 3", "9, 4, 5"})
  void splitsIntoLargestMinorityAndRest(int nodes, int minority, int majority) {
    ConsoleState state = Facts.healthy(nodes).state();

    FaultForm minor = Preset.LEADER_IN_MINORITY.form(state);
    FaultForm major = Preset.LEADER_IN_MAJORITY.form(state);

    assertThat(minor.sideA()).hasSize(minority).contains(N1);
    assertThat(minor.sideB()).hasSize(majority).doesNotContain(N1);
    assertThat(major.sideA()).hasSize(majority).contains(N1);
    assertThat(major.sideB()).hasSize(minority);
  }

  @ParameterizedTest
  @EnumSource(Preset.class)
  void everyPresetIsCompleteInHealthyCluster(Preset preset) {
    ConsoleState state = Facts.healthy(5).state();

    assertThat(plan(preset.form(state), state).commands()).isNotEmpty();
  }

  @ParameterizedTest
  @FieldSource("io.lifeboat.console.ui.side.faults.FaultType#ALL")
  void everyFaultYieldsCommandsWithDefaultValues(FaultType type) {
    ConsoleState state = Facts.healthy(5).state();
    FaultForm form =
        FaultForm.of(type)
            .withTargets(TargetChoice.named(Set.of(N2)))
            .withSides(Set.of(N1), Set.of(N2));

    FaultPlan plan = plan(form, state);

    assertThat(plan.problem()).isNull();
    assertThat(plan.commands()).hasSize(1);
    boolean lasts =
        plan.commands().getFirst() instanceof NemesisCommand.Inject inject
            && inject.durationMs() == 5_000;
    assertThat(lasts).isEqualTo(type.kind().description().hasDuration());
  }

  @Test
  void resolvesRoleAmongEligibleNodes() {
    ConsoleState state = Facts.healthy(5).killed(4).state();
    FaultForm start =
        FaultForm.of(OperatorCommand.StartNode.class)
            .withTargets(TargetChoice.of(TargetRole.ALL, 0));
    FaultForm kill =
        FaultForm.of(NemesisCommand.KillNode.class)
            .withTargets(TargetChoice.of(TargetRole.LEADER, 0));

    assertThat(plan(start, state).commands()).containsExactly(new StartNode(NodeId.of(4)));
    assertThat(plan(kill, state).commands()).containsExactly(new KillNode(N1, 5_000));
  }

  @ParameterizedTest
  @CsvSource({
    "THERE, n1→n2 n1→n3 n1→client",
    "BACK, n2→n1 n3→n1 client→n1",
    "BOTH, n1→n2 n1→n3 n1→client n2→n1 n3→n1 client→n1"
  })
  void nodeLinksCoverAllPeers(FaultForm.Direction direction, String links) {
    FaultForm form =
        FaultForm.of(FaultType.CUT).withSides(Set.of(N1), Set.of()).withDirection(direction);

    assertThat(FaultPlan.links(form, Facts.healthy(3).state()).stream().map(Link::toString))
        .containsExactlyInAnyOrder(links.split(" "));
  }

  @Test
  void pickedLinksOverrideSides() {
    Set<Link> picked = Set.of(new Link(N2, N1));
    FaultForm form =
        FaultForm.of(FaultType.CUT).withSides(Set.of(N1), Set.of()).withSelectedLinks(picked);

    assertThat(FaultPlan.links(form, Facts.healthy(3).state())).isEqualTo(picked);
  }

  @ParameterizedTest
  @CsvSource({
    "delayMs, 200, true",
    "delayMs, 60000, true",
    "delayMs, 60001, false",
    "delayMs, -1, false",
    "delayMs, 1.5, false",
    "delayMs, '', false",
    "lossPercent, 0.5, true",
    "lossPercent, '12,5', true",
    "lossPercent, 100.1, false",
    "lossPercent, 1e2, false",
    "reorderMs, 0, false",
    "percent, 0, false",
    "operationsPerSecond, 5000, true",
    "bytesPerSecond, 0.5, true"
  })
  void validatesNumbersWhileTyping(String parameter, String typed, boolean good) {
    assertThat(input(parameter).parse(typed).isPresent()).isEqualTo(good);
  }

  @ParameterizedTest
  @CsvSource({
    "delayMs, 200, 1, 500", "delayMs, 500, 1, 1000", "delayMs, 0, 1, 1", "delayMs, 200, -1, 100",
    "delayMs, 100, -1, 50", "delayMs, 1, -1, 0", "delayMs, 60000, 1, 60000",
        "lossPercent, 0, 1, 0.1",
    "lossPercent, 0.2, 1, 0.5", "lossPercent, 100, 1, 100", "lossPercent, 37, -1, 20",
        "bytesPerSecond, 16000, 1, 20000"
  })
  void upAndDownStepToNextRoundNumber(String parameter, double from, int direction, double to) {
    assertThat(input(parameter).step(from, direction)).isEqualTo(to);
  }

  @Test
  void namesFaultFromCommandParameters() {
    HoldMessages command = new HoldMessages(Set.of(new Link(N1, N2)), Set.of(MessageKind.VOTE), 0);
    ConsoleState state =
        Facts.healthy(3)
            .requested("c1", command)
            .add(
                new Fact.FaultChanged(
                    "f1", FaultKind.HOLD, List.of(N1), FaultPhase.RUNNING, null, Phrase.EMPTY),
                "c1")
            .state();

    assertThat(LedgerViewModel.of(state).entries().getFirst().name().key())
        .isEqualTo(NemesisMsg.LEDGER_SOME_MESSAGES);
  }

  @Test
  void chipNamesLinksBrieflyAndTheirEffect() {
    Set<Link> links = LinkShapes.between(List.of(N2), List.of(N1, NodeId.of(3), NodeId.CLIENT));
    LinkEffect delay = LinkEffect.NONE.withDelay(200, 0, DelayShape.UNIFORM);

    assertThat(chip(new DisturbLinks(links, Set.of(), delay, 0)))
        .isEqualTo("links of n2: 200 ms delay");
    assertThat(chip(new DisturbLinks(links, Set.of(), LinkEffect.NONE.withLoss(20), 0)))
        .isEqualTo("links of n2: 20 % lost");
    assertThat(chip(new HoldMessages(Set.of(new Link(N1, N2)), Set.of(), 0)))
        .isEqualTo("n1 → n2: held");
  }

  @Test
  void loadWithinCapacityIsNotCalledOverload() {
    assertThat(chip(new Overload(1, 0, null, null))).isEqualTo("Load: 1 × capacity");
    assertThat(Stream.of(1.0, 1.5))
        .map(factor -> CommandText.of(new Overload(factor, 0, null, null)).name())
        .map(Messages.strict(Language.ENGLISH)::format)
        .containsExactly("Load (1 × capacity)", "Overload (1.5 × capacity)");
  }

  private static String chip(Command command) {
    Fact running =
        new Fact.FaultChanged(
            "f1", FaultKind.LINKS, List.of(N1), FaultPhase.RUNNING, null, Phrase.EMPTY);
    ConsoleState state = Facts.healthy(3).requested("c1", command).add(running, "c1").state();
    return Messages.strict(Language.ENGLISH)
        .format(FaultNames.brief(state.faults().getFirst(), state));
  }

  @Test
  void ledgerShowsPhaseTimeLeftAndRevertCommand() {
    ConsoleState state =
        Facts.healthy(3).fault("f1", FaultKind.KILL, 2, FaultPhase.RUNNING, 4_200L).state();
    Entry entry = LedgerViewModel.of(state).entries().getFirst();

    assertThat(entry.phase().key()).isEqualTo(UiMsg.PHASE_RUNNING);
    assertThat(entry.timeLeft().arguments()).containsExactly(5L);
    assertThat(entry.verified()).isFalse();
    assertThat(entry.revert()).isEqualTo(new RevertFault(entry.id()));
  }

  @Test
  void ledgerListsEachDamagedNodeOnceAfterItsFaultsHaveEnded() {
    Facts facts = Facts.healthy(3);
    for (String id : List.of("f1", "f2")) {
      facts.fault(id, FaultKind.FILES, 2, FaultPhase.VERIFIED, null, "1 bit", "c1");
      facts.fault(id, FaultKind.FILES, 2, FaultPhase.COMPLETED, null);
    }

    assertThat(LedgerViewModel.of(facts.state()).entries())
        .extracting(Entry::revert)
        .containsExactly(new RebuildNode(NodeId.of(2)));
  }

  @Test
  void ledgerTranslatesEvidenceAndDoesNotPresentItAsCurrent() {
    Facts facts = Facts.healthy(3);
    Phrase seen = Explanation.MESSAGES_DISTURBED.of(List.of(Explanation.COUNT_DELAYED.of(4)));
    facts.add(
        new Fact.FaultChanged(
            "f1", FaultKind.PARTITION, List.of(N2), FaultPhase.VERIFIED, null, seen));

    assertThat(LedgerViewModel.of(facts.state()).entries())
        .map(Entry::evidence)
        .map(Messages.of(Language.CHINESE)::format)
        .containsExactly("此前观察到：消息：延迟 4 条");
  }

  @Test
  void revertsPartitionIndividually() {
    ConsoleState state =
        Facts.healthy(3).fault("f1", FaultKind.PARTITION, 2, FaultPhase.VERIFIED, null).state();

    assertThat(LedgerViewModel.of(state).entries().getFirst().revert())
        .isInstanceOf(RevertFault.class);
  }

  @Test
  void timeLeftIsNeverNegative() {
    assertThat(LedgerViewModel.secondsLeft(1_000, 9_000_000)).isZero();
    assertThat(LedgerViewModel.secondsLeft(9_000_001, 8_000_000)).isEqualTo(2);
  }

  @Test
  void everyDataDamageYieldsCommand() {
    ConsoleState state = Facts.healthy(3).state();
    Set<Command> commands =
        FaultType.ALL.stream()
            .filter(each -> each.family() == Description.Family.DATA)
            .map(type -> FaultForm.of(type).withTargets(TargetChoice.named(Set.of(N2))))
            .flatMap(form -> plan(form, state).commands().stream())
            .collect(Collectors.toSet());

    assertThat(commands).hasSize(FileDamage.values().length + 3).contains(new WipeDisk(N2, false));
    for (FileDamage damage : FileDamage.values()) {
      assertThat(commands).contains(new DamageFiles(N2, damage, 0, 1, false));
    }
    assertThat(commands)
        .contains(ChangeState.ofPrice(N2, false), new ApplyWrongly(N2, false, null));
  }

  @Test
  void passesBitsIndexAndLastMajorityOverrideToCommand() {
    ConsoleState state = Facts.healthy(3).state();
    FaultForm form =
        FaultForm.of(FaultType.of(FileDamage.FLIP_BITS))
            .withTargets(TargetChoice.named(Set.of(N1)))
            .withParameterText(input("index").parameter(), "412")
            .withParameterText(input("bits").parameter(), "3")
            .withLastCopyOverride(true);

    assertThat(plan(form, state).commands())
        .containsExactly(new DamageFiles(N1, FileDamage.FLIP_BITS, 412, 3, true));
    assertThat(plan(form.withParameterText(input("bits").parameter(), "65"), state).problem())
        .isEqualTo(
            Text.of(CommandMsg.WRONG_WHOLE_NUMBER, Text.of(CommandMsg.PARAMETER_BITS), 0.0, 64.0));
    assertThat(form.withType(FaultType.of(FileDamage.ZERO_PAGE)).evenIfLast()).isFalse();
  }
}
