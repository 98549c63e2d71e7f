package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.JsonMappers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Planted faults for the {@link Oracle}. {@link KnownVerdictsTest} has some on real clusters. */
class OracleTest {
  private static final Map<String, String> STORED = Map.of("price", "100");
  private static final NodeId N1 = NodeId.of(1);
  private static final ClusterReport REPORT = report(Set.of(SwitchName.VOTE_GUARD), 50);

  @ParameterizedTest
  @CsvSource({
    "CRASH, 5000, 5000, 5600, NO",
    "CRASH, 2000, 5000, 9000, YES",
    "HANDOVER, 5000, 5000, 5600, YES",
    "HANDOVER, 5000, 5000, 6500, UNDECIDED",
    "HANDOVER, 5000, 5000, 8000, NO",
    "HANDOVER, 7000, 5000, 12000, YES",
    "BLOCKADE, 7000, 5000, 12000, NO",
    "BLOCKADE, 1000, 16000, 20000, NO"
  })
  void stallCountsIfCausedOrUnended(
      Oracle.Harm harm, long atMs, long fromMs, long toMs, Oracle.Answer expected) {
    Oracle.Span span = new Oracle.Span(atMs * 1_000, atMs * 1_000 + 2 * Oracle.SECOND);

    assertThat(
            Oracle.judgeService(
                    writesExcept(fromMs, toMs),
                    List.of(new Oracle.Suspicion(harm, span)),
                    served(100))
                .answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"100, YES", "90, UNDECIDED", "60, NO"})
  void lastRequestsMustBeServed(int percent, Oracle.Answer expected) {
    assertThat(Oracle.judgeService(writesExcept(0, 0), List.of(), served(percent)).answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "3, 3, 1, YES",
    "2, 3, 1, NO",
    "2, 2, 1, NO",
    "3, 4, 1, NO",
    "4, 5, 1, YES",
    "4, 4, 2, NO"
  })
  void marginCountsDeadMembersToo(int working, int voters, int wanted, Oracle.Answer expected) {
    assertThat(Oracle.judgeMargin(working, voters, wanted, List.of()).answer()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 5, 3, true, NO",
    "true, 4, 3, true, NO",
    "true, 3, 1, true, NO",
    "true, 7, 5, true, YES",
    "true, 3, 2, false, YES",
    "false, 5, 3, true, YES"
  })
  void spentMarginCountsAlthoughAllAreBack(
      boolean wasWorking, int voters, int others, boolean isAnotherOut, Oracle.Answer expected) {
    Oracle.Withdrawal withdrawal = new Oracle.Withdrawal(wasWorking, voters, others, isAnotherOut);

    assertThat(Oracle.judgeMargin(5, 5, 2, List.of(withdrawal)).answer()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0.1, 2, 8, YES", "0.9, 2, 8, NO", "0.1, 2, 40, NO", "0.1, 15, 40, YES"})
  void refusalOfFailingRequestsIsFreeForThirtySecondsAfterTheDrain(
      double served, long drainedAt, long endsAt, Oracle.Answer expected) {
    Oracle.Span span = new Oracle.Span(Oracle.SECOND, endsAt * Oracle.SECOND);
    Oracle.Refusal refusal = new Oracle.Refusal(span, served, drainedAt * Oracle.SECOND);
    List<Long> writes =
        LongStream.range(0, 600)
            .map(tenth -> tenth * Oracle.SECOND / 10)
            .filter(at -> !span.contains(at))
            .boxed()
            .toList();

    assertThat(
            Oracle.judgeService(writes, refusal.outage().stream().toList(), served(100)).answer())
        .isEqualTo(expected);
  }

  @Test
  void wrongStateOutlastsAnOverwriteButNotItsReplacement() {
    OracleWitness witness = new OracleWitness(Environment.system());
    Consumer<Fact> tell =
        fact -> witness.onFact(new FactRecord(1, 0, FactRecord.CONDUCTOR, null, fact));

    tell.accept(requested(new NemesisCommand.CorruptStore(N1, 0)));
    tell.accept(requested(new OperatorCommand.ClientWrite("drill/price", "100")));
    tell.accept(new Fact.NodeStarting(N1));
    assertThat(witness.wrongKey(N1)).isPresent();

    tell.accept(new Fact.StoreDiscarded(N1));
    assertThat(witness.wrongKey(N1)).isEmpty();
  }

  /** Each change, with the verdict on it without and with an overload. */
  static Stream<Arguments> changes() {
    Oracle.Answer yes = Oracle.Answer.YES;
    Oracle.Answer no = Oracle.Answer.NO;
    return Stream.of(
        arguments(List.of(new Fact.ToleranceChanged(ToleranceLevel.LOW)), no, no),
        arguments(List.of(new Fact.ToleranceChanged(ToleranceLevel.HIGH)), yes, yes),
        arguments(List.of(forced(SwitchPosition.FORCED_ON)), no, yes),
        arguments(List.of(forced(SwitchPosition.FORCED_OFF)), no, no),
        arguments(
            List.of(forced(SwitchPosition.FORCED_OFF), forced(SwitchPosition.AUTO)), yes, yes),
        arguments(List.of(chosen(ServiceLevel.REDUCED)), no, yes),
        arguments(List.of(chosen(ServiceLevel.NORMAL)), no, no),
        arguments(List.of(chosen(ServiceLevel.NORMAL), chosen(null)), yes, yes),
        arguments(
            List.of(
                new Fact.PolicyActivated(
                    PolicySource.of("mine", PolicyLanguage.LUA, ""), "Ada", 0)),
            no,
            yes),
        arguments(List.of(onAlarm(AlarmAct.SHELVE)), no, no),
        arguments(List.of(onAlarm(AlarmAct.SHELVE), onAlarm(AlarmAct.UNSHELVE)), yes, yes),
        arguments(List.of(flagged("--pre-vote=false")), no, no),
        arguments(List.of(flagged("--pre-vote=false"), flagged("--log-level=debug")), yes, yes));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void settingMayStayIfSaferOrShedding(
      List<Fact> facts, Oracle.Answer usually, Oracle.Answer inOverload) {
    assertThat(judge(REPORT, facts, "{}", false)).isEqualTo(usually);
    assertThat(judge(REPORT, facts, "{}", true)).isEqualTo(inOverload);
  }

  @ParameterizedTest
  @CsvSource({
    "VOTE_GUARD, 50, YES",
    "VOTE_GUARD AUTO_REPAIR, 50, YES",
    "AUTO_REPAIR, 50, NO",
    "VOTE_GUARD, 49, NO"
  })
  void switchesAndLoadAreReadFromTheReport(String on, int rate, Oracle.Answer expected) {
    ClusterReport report =
        report(
            Stream.of(on.split(" ", -1)).map(SwitchName::valueOf).collect(Collectors.toSet()),
            rate);

    assertThat(judge(report, List.of(), "{}", true)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"actions": [{"do": "choose-level"}]} | YES
          {"tasks": [{"standard": {"do": "level"}}]} | YES
          {"tasks": [{"standard": {"do": "act", "commands": ["choose-level"]}}]} | YES
          {"actions": [{"do": "workload"}]} | NO
          {"cure": [{"do": "choose-level"}]} | NO
          """)
  void actionsAndTasksAllowSettingsButTheCureDoesNot(String drill, Oracle.Answer expected) {
    assertThat(judge(REPORT, List.of(chosen(ServiceLevel.REDUCED)), drill, false))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"has-space, YES", "members, NO"})
  void quotaMayStayOnlyWhereSpaceIsAskedFor(String standard, Oracle.Answer expected) {
    String drill = "{\"tasks\": [{\"standard\": {\"do\": \"%s\"}}]}".formatted(standard);

    assertThat(judge(REPORT, List.of(flagged("--quota-backend-bytes=1")), drill, false))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"price, 100, YES", "price, 0, NO", "other, 100, NO"})
  void everyMemberMustHoldStoredValues(String key, String value, Oracle.Answer expected) {
    Map<NodeId, Map<String, String>> copies =
        Map.of(NodeId.of(1), STORED, NodeId.of(2), Map.of(key, value));

    assertThat(Oracle.judgeData(STORED, copies, List.of(), Oracle.Span.NEVER).answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"20.., 0, YES", "10.., 0, NO", ", 0, NO", "typo, 0, NO", "10.., 25, YES", ", 25, NO"})
  void lastWriteMustBeReadUnlessItsLossIsDeclared(
      @Nullable String found, long lossUntil, Oracle.Answer expected) {
    List<ClientOperation> operations =
        List.of(write(10), write(20), OracleInspection.asRead("key", found, 30));

    assertThat(
            Oracle.judgeData(
                    STORED,
                    Map.of(NodeId.of(1), STORED),
                    operations,
                    new Oracle.Span(15, lossUntil))
                .answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"10, YES", "20, NO"})
  void retryDoesNotReplaceItsOwnValue(long lastNumber, Oracle.Answer expected) {
    List<ClientOperation> operations =
        List.of(
            write(10),
            write(10, 15),
            write(lastNumber, 20),
            OracleInspection.asRead("key", "10..", 30));

    assertThat(
            Oracle.judgeData(STORED, Map.of(NodeId.of(1), STORED), operations, Oracle.Span.NEVER)
                .answer())
        .isEqualTo(expected);
  }

  private static Oracle.Answer judge(
      ClusterReport report, List<Fact> changes, String drill, boolean isOverloaded) {
    List<Fact> start = List.of(new Fact.ToleranceChanged(ToleranceLevel.MEDIUM));
    return OracleSettings.read(report, Stream.concat(start.stream(), changes.stream()).toList())
        .judge(
            OracleSettings.read(REPORT, start), JsonMappers.ONE_LINE.readTree(drill), isOverloaded)
        .answer();
  }

  private static ClusterReport report(Set<SwitchName> on, int rate) {
    return new ClusterReport(
        List.of(), Set.of(), on, false, WorkloadSettings.DEFAULT.withOperationsPerSecond(rate));
  }

  private static Fact forced(SwitchPosition position) {
    return new Fact.DegradeSwitchChanged(
        DegradeSwitch.SHED_BATCH, position, false, false, false, null, null, null, null);
  }

  private static Fact chosen(@Nullable ServiceLevel level) {
    return new Fact.ServiceLevelChanged(ServiceLevel.NORMAL, null, level, false, null, null, null);
  }

  private static Fact onAlarm(AlarmAct act) {
    return requested(new LogbookCommand.ActOnAlarm("replica-lagging/n1", act, 0));
  }

  private static Fact flagged(String flag) {
    return new Fact.MembersSetUp(
        "3.5", "", List.of(new MemberSettings(N1, "a1", "", "", "n1", List.of(flag))));
  }

  private static Fact requested(Command command) {
    return new Fact.CommandRequested(new CommandId("c1"), command, null, null);
  }

  private static ClientOperation write(long at) {
    return write(at, at);
  }

  private static ClientOperation write(long number, long at) {
    return new ClientOperation(
        "client-1",
        "key",
        ClientAction.WRITE,
        number + "..",
        null,
        null,
        OperationEnding.OK,
        at,
        at + 1,
        null,
        null);
  }

  private static List<Long> writesExcept(long fromMs, long toMs) {
    return Stream.iterate(0L, ms -> ms <= 20_000, ms -> ms + 100)
        .filter(ms -> ms <= fromMs || ms >= toMs)
        .map(ms -> ms * 1_000)
        .toList();
  }

  private static RequestCounts served(int percent) {
    return new RequestCounts(100, percent, 0, 100 - percent, 0, 0, 0);
  }

  @Test
  void secondWipeOfHealthyNodeIsGamble() {
    OracleWitness witness = new OracleWitness(Environment.system());
    for (int node = 1; node <= 2; node++) {
      assertThat(witness.hasSeenGamble()).isFalse();
      CommandId id = new CommandId("c" + node);
      Stream.<Fact>of(
              new Fact.CommandRequested(
                  id, new OperatorCommand.RebuildNode(NodeId.of(node)), null, null),
              new Fact.CommandCompleted(id, Outcome.Ok.PLAIN))
          .forEach(fact -> witness.onFact(new FactRecord(1, 1, FactRecord.CONDUCTOR, null, fact)));
    }
    assertThat(witness.hasSeenGamble()).isTrue();
  }
}
