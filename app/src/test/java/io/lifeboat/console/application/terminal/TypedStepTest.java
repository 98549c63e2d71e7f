package io.lifeboat.console.application.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedStepTest {
  private static final ConsoleState STATE = Facts.healthy(3).state();

  private static StepAction parse(String line) throws TypedStep.MistakeException {
    return TypedStep.parse(
        List.of(line.split(" ", -1)), Path.of(""), STATE, new KeyLimits(KeyLimits.MAX_BYTES));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Kill leader | 'do':'kill','target':'leader'
          kill n1 follower 500 | 'do':'kill','target':['n1','follower'],'durationMs':500
          isolate duration-ms=9 n2 | 'do':'isolate','target':'n2','durationMs':9
          partition n1,client n2,n3 | 'do':'partition','groups':[['n1','client'],['n2','n3']]
          partition leader | 'do':'partition','groups':['leader','rest']
          switch pre-vote off | 'do':'switch','name':'pre-vote','on':false
          force-switch pause-searches on | 'do':'force-switch','name':'pause-scans','position':'forced-on'
          force-switch read-only on | 'do':'force-switch','name':'read-only','position':'forced-on'
          client-write 007 value=a=b,c | 'do':'client-write','key':'007','value':'a=b,c'
          replace-node n2 n4 | 'do':'replace-node','node':'n2','with':'n4'
          overload 1.5 | 'do':'overload','factor':1.5
          overload 0.8 eager | 'do':'overload','factor':0.8,'retries':'eager'
          """,
      quoteCharacter = '"')
  void wordsMeanTheSameAsScenarioStep(String typed, String fields) throws Exception {
    Located json = Located.parse("", ("{'atMs':0," + fields + "}").replace('\'', '"'));
    assertThat(parse(typed))
        .isEqualTo(
            StepKinds.read("", json, new StepKinds.Context(3, 1_000, STATE.workload())).action());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kil n1 | Did you mean “kill”
          heal | Did you mean “heal-all”
          kill leder | leader
          kill | target
          kill n4 | n3
          kill n1 atMs=5 | kill target durationMs
          kill target=n1 target=n2 | target=n2
          rearm now | Unexpected “now”
          client-read k expectValue=1 | Unexpected
          activate-policy nowhere.lua | not a file, a shipped policy
          activate-policy previous | No other policy
          activate-policy | policy
          revert 1 | only in a scenario
          """)
  void mistakeIsExplained(String typed, String expected) {
    assertThatThrownBy(() -> parse(typed))
        .isInstanceOfSatisfying(
            TypedStep.MistakeException.class,
            e -> assertThat(Messages.strict(Language.ENGLISH).format(e.text())).contains(expected));
  }

  @Test
  void policyIsShippedOrFileOrPrevious(@TempDir Path folder) throws Exception {
    PolicySource shipped = BuiltInPolicies.source("cost-first", PolicyLanguage.PYTHON);
    PolicySource mine = PolicySource.of("mine", PolicyLanguage.LUA, "-- mine\n");
    Files.writeString(folder.resolve("mine.lua"), mine.text());
    Facts facts = Facts.healthy(3);
    List.of(shipped, mine, mine).forEach(each -> facts.add(new Fact.PolicyActivated(each, "a", 1)));

    for (String name : List.of("cost-first.py", "mine.lua", "previous")) {
      assertThat(
              TypedStep.parse(
                  List.of("activate-policy", name),
                  folder,
                  facts.state(),
                  new KeyLimits(KeyLimits.MAX_BYTES)))
          .isEqualTo(
              new StepAction.Fixed(
                  new SwitchCommand.ActivatePolicy(
                      name.equals("mine.lua") ? mine : shipped, OperatorName.current())));
    }
  }

  @Test
  void policyStepOfFileHasLinesOrShippedName() throws Exception {
    assertThat(policyOf("'a.py','lines':['x','','y']"))
        .isEqualTo(PolicySource.of("a", PolicyLanguage.PYTHON, "x\n\ny\n"));
    assertThat(policyOf("'conservative.lua'"))
        .isEqualTo(BuiltInPolicies.source("conservative", PolicyLanguage.LUA));
    assertThatThrownBy(() -> policyOf("'a.lua'")).hasMessageContaining("not a shipped policy");
    assertThatThrownBy(() -> policyOf("'../a.lua'")).hasMessageContaining(".lua or .py");
    assertThatThrownBy(() -> policyOf("'a.lua','lines':[1]")).hasMessageContaining("lines");
    assertThatThrownBy(
            () -> policyOf("'a.lua','lines':['" + "x".repeat(PolicySource.MAX_BYTES) + "']"))
        .hasMessageContaining("bytes");
  }

  private static PolicySource policyOf(String fields) throws Exception {
    Located json =
        Located.parse("", ("{'do':'activate-policy','policy':" + fields + "}").replace('\'', '"'));
    Step step = StepKinds.read("", json, new StepKinds.Context(3, 1_000, STATE.workload()));
    return ((SwitchCommand.ActivatePolicy) step.action().sampleCommand().orElseThrow()).policy();
  }

  @Test
  void revertTakesIdOfFault() throws Exception {
    assertThat(parse("revert f3"))
        .isEqualTo(new StepAction.Fixed(new NemesisCommand.RevertFault("f3")));
  }
}
