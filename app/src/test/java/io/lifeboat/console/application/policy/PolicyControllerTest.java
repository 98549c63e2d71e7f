package io.lifeboat.console.application.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.policy.PolicyEditor.CheckState;
import io.lifeboat.console.application.state.DegradationState.HealthSnapshot;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The controller with a clock and threads of the test's own: nothing runs unless the test lets it.
 */
class PolicyControllerTest {
  private static final RequestClass WRITE =
      new RequestClass(RequestKind.WRITE, RequestPriority.NORMAL);
  private static final Instant AT = Instant.parse("2026-11-23T10:15:30Z");
  private static final String SHED_ALL = "function decide(r, h) return \"SHED\" end\n";

  private record Alarm(long atNanos, Runnable task) {}

  @TempDir Path folder;
  private final Queue<Runnable> away = new ArrayDeque<>();
  private final Queue<Runnable> home = new ArrayDeque<>();
  private final List<Alarm> alarms = new ArrayList<>();
  private final CompletableFuture<Boolean> python = new CompletableFuture<>();
  private final List<String> checked = new ArrayList<>();
  private final List<PolicySource> activated = new ArrayList<>();
  private final List<HealthSnapshot> recorded = new ArrayList<>();
  private Optional<Health> now = Optional.empty();
  private Optional<PolicyVersion> active = Optional.empty();
  private long nanos;

  private final ScriptEngines engines = new ScriptEngines();

  /** Counts what is checked; the verdicts are the real engine's. */
  private final PolicyEngine engine =
      new PolicyEngine() {
        @Override
        public List<PolicyFault> check(PolicySource source) {
          checked.add(source.text());
          return source.language() == PolicyLanguage.PYTHON ? List.of() : engines.check(source);
        }

        @Override
        public Policy load(PolicySource source) throws PolicyFaultException {
          return engines.load(source);
        }
      };

  private PolicyController createController() {
    Measurements measurements =
        new Measurements() {
          @Override
          public Optional<Health> current() {
            return now;
          }

          @Override
          public List<HealthSnapshot> recorded() {
            return recorded;
          }
        };
    PolicyThreads threads =
        new PolicyThreads(
            away::add,
            home::add,
            () -> nanos,
            (ms, task) -> alarms.add(new Alarm(nanos + TimeUnit.MILLISECONDS.toNanos(ms), task)));
    return new PolicyController(
        engine,
        () -> python,
        threads,
        new PolicyHistoryStore(folder.resolve("policies.json")),
        new DraftStore(folder.resolve("unsaved.json")),
        measurements,
        () -> active,
        activated::add,
        PolicyEvaluator::close);
  }

  private void work() {
    while (!away.isEmpty() || !home.isEmpty()) {
      while (!away.isEmpty()) {
        away.remove().run();
      }
      while (!home.isEmpty()) {
        home.remove().run();
      }
    }
  }

  private void pass(long ms) {
    nanos += TimeUnit.MILLISECONDS.toNanos(ms);
    List<Alarm> due = alarms.stream().filter(alarm -> alarm.atNanos() <= nanos).toList();
    alarms.removeAll(due);
    due.forEach(alarm -> alarm.task().run());
  }

  private static PolicyVersion activeOf(Draft draft) {
    return new PolicyVersion(draft, AT, "alice");
  }

  @Test
  void editorFollowsActivePolicyUntilTheUserTypes() {
    PolicyController controller = createController();
    Draft lastNight = new Draft("last-night", PolicyLanguage.LUA, "-- new");
    active = Optional.of(activeOf(lastNight));
    controller.refresh();
    assertThat(controller.editor().draft()).isEqualTo(lastNight);

    controller.editor().onTextEdited("-- mine");
    active = Optional.of(activeOf(lastNight.withText("-- newer")));
    controller.refresh();
    assertThat(controller.editor().draft().text()).isEqualTo("-- mine");
    assertThat(controller.editor().pending()).isNull();
  }

  @Test
  void checksDraftAfterTypingPauses() {
    PolicyEditor editor = createController().editor();
    editor.onTextEdited("a");
    pass(200);
    editor.onTextEdited("ab");
    pass(200);
    assertThat(checked).isEmpty();
    assertThat(alarms).as("one timer to check and one to keep, however much is typed").hasSize(2);
    pass(99);
    assertThat(editor.state()).isEqualTo(CheckState.WAITING);
    pass(1);
    work();
    assertThat(checked).containsExactly("ab");
    assertThat(editor.state()).isEqualTo(CheckState.FAULTY);
    assertThat(editor.faults().getFirst().line()).isEqualTo(1);
  }

  @Test
  void serializesChecksAndSkipsStaleDrafts() {
    PolicyEditor editor = createController().editor();
    for (String text : List.of("first", "second", "third")) {
      editor.onTextEdited(text);
      pass(300);
    }
    assertThat(away).hasSize(1);
    away.remove().run();
    home.remove().run();
    assertThat(editor.state()).isEqualTo(CheckState.WAITING);
    work();
    assertThat(checked).containsExactly("first", "third");
    assertThat(editor.state()).isEqualTo(CheckState.FAULTY);
  }

  @Test
  void pythonStartupDoesNotBlockEditor() {
    PolicyController policies = createController();
    PolicyEditor editor = policies.editor();
    editor.open(Draft.empty(PolicyLanguage.PYTHON), null);
    work();
    assertThat(editor.state()).isEqualTo(CheckState.PYTHON_STARTS);
    assertThat(checked).isEmpty();
    editor.open(Draft.empty(PolicyLanguage.LUA), null);
    work();
    assertThat(editor.state()).isEqualTo(CheckState.VALID);
    editor.setLanguage(PolicyLanguage.PYTHON);
    work();
    assertThat(editor.state()).isEqualTo(CheckState.PYTHON_STARTS);
    python.complete(true);
    work();
    assertThat(editor.state()).isEqualTo(CheckState.VALID);
  }

  @Test
  void asksBeforeReplacingModifiedDraft() {
    PolicyEditor editor = createController().editor();
    List<Draft> shown = new ArrayList<>();
    editor.setOnReplaced(shown::add);
    editor.onTextEdited("mine");
    Draft other = Draft.builtIn("cost-first", PolicyLanguage.LUA);
    editor.open(other, null);
    assertThat(editor.pending()).isEqualTo(other);
    assertThat(shown).isEmpty();
    editor.keepCurrent();
    assertThat(editor.draft().text()).isEqualTo("mine");
    editor.open(other, null);
    editor.discard();
    assertThat(shown).containsExactly(other);
    assertThat(editor.isChanged()).isFalse();
  }

  @Test
  void languageSwitchSwapsExampleButKeepsEditedDraft() {
    PolicyEditor editor = createController().editor();
    editor.setLanguage(PolicyLanguage.PYTHON);
    assertThat(editor.draft()).isEqualTo(Draft.builtIn("conservative", PolicyLanguage.PYTHON));
    editor.onTextEdited("mine");
    editor.setLanguage(PolicyLanguage.LUA);
    assertThat(editor.draft()).isEqualTo(new Draft("conservative", PolicyLanguage.LUA, "mine"));
    assertThat(editor.isChanged()).isTrue();
  }

  @Test
  void savesDraftThenOpensPendingOne() throws Exception {
    PolicyController policies = createController();
    policies.editor().onTextEdited(SHED_ALL);
    policies.editor().open(Draft.empty(PolicyLanguage.LUA), null);
    policies.files().save(folder.resolve("mine.lua"));
    work();
    assertThat(Files.readString(folder.resolve("mine.lua"))).isEqualTo(SHED_ALL);
    assertThat(policies.editor().draft()).isEqualTo(Draft.empty(PolicyLanguage.LUA));
    policies.files().open(folder.resolve("none.lua"));
    work();
    assertThat(policies.files().refusal()).isNotNull();
    policies.files().open(folder.resolve("mine.lua"));
    work();
    assertThat(policies.files().refusal()).isNull();
    assertThat(policies.editor().draft().name()).isEqualTo("mine");
  }

  @Test
  void dryRunComparesDraftWithActivePolicy() {
    PolicyController policies = createController();
    active = Optional.of(activeOf(Draft.builtIn("availability-first", PolicyLanguage.LUA)));
    policies.refresh();
    work();
    PolicyComparison found = policies.dryRun().comparison();
    assertThat(found.mine().treatment(WRITE)).isEqualTo(Treatment.READ_ONLY);
    assertThat(found.differences()).isNotEmpty();
    assertThat(policies.dryRun().isPossible(DryRunController.Choice.NOW)).isFalse();

    now = Optional.of(HealthSample.HEALTHY.health());
    policies.dryRun().choose(DryRunController.Choice.NOW);
    work();
    assertThat(policies.dryRun().comparison().mine().treatment(WRITE)).isEqualTo(Treatment.FULL);
    policies.editor().onTextEdited("broken");
    assertThat(policies.dryRun().comparison()).isNull();
  }

  @Test
  void dryRunStepsThroughRecordedMeasurements() {
    PolicyController policies = createController();
    for (int i = 0; i < 700; i++) {
      HealthSample sample =
          i == 300 || i == 500 ? HealthSample.WITHOUT_QUORUM : HealthSample.HEALTHY;
      recorded.add(new HealthSnapshot(i, sample.health()));
    }
    policies.refresh();
    work();
    DryRunController dryRun = policies.dryRun();
    dryRun.choose(DryRunController.Choice.RECORDED);
    work();
    assertThat(dryRun.ticks()).isEmpty();
    dryRun.compareWith("availability-first");
    work();
    assertThat(dryRun.ticks()).hasSize(Measurements.MOST_RECORDED);
    assertThat(dryRun.differenceCount()).isEqualTo(2);
    assertThat(dryRun.ticks().get(dryRun.selectedTick()).atMicros()).isEqualTo(300);
    dryRun.showTick(dryRun.nextDifference(1));
    assertThat(dryRun.ticks().get(dryRun.selectedTick()).atMicros()).isEqualTo(500);
    assertThat(dryRun.nextDifference(1)).isEqualTo(-1);
    assertThat(dryRun.nextDifference(-1)).isEqualTo(200);
  }

  @Test
  void truncatesSlowDryRunAndReportsFault() {
    PolicyEngine slow =
        new PolicyEngine() {
          @Override
          public List<PolicyFault> check(PolicySource source) {
            return List.of();
          }

          @Override
          public Policy load(PolicySource source) throws PolicyFaultException {
            nanos += TimeUnit.SECONDS.toNanos(1);
            throw new PolicyFaultException(
                PolicyFault.of(source, 2, PolicyFault.Kind.TIME, "stopped"));
          }
        };
    PolicyEvaluator evaluator = new PolicyEvaluator(slow, () -> nanos);
    for (int i = 0; i < 10; i++) {
      Health health = HealthSample.values()[i % HealthSample.values().length].health();
      recorded.add(new HealthSnapshot(i, health));
    }
    Draft draft = Draft.empty(PolicyLanguage.LUA);
    List<RecordedTick> ticks =
        evaluator.compare(new PolicyEvaluator.BatchRequest(draft, draft, recorded));
    assertThat(ticks).hasSize(3);
    assertThat(ticks.getFirst().comparison().mine().fault().line()).isEqualTo(2);
    assertThat(ticks.getFirst().comparison().hasDifferences()).isFalse();
  }

  @Test
  void describesEveryHealthField() {
    String text = HealthFormatter.of(HealthSample.WITHOUT_LEADER.health());
    for (RecordComponent field : Health.class.getRecordComponents()) {
      assertThat(text).contains(field.getName());
    }
    assertThat(text).contains("errorRate 0.4 ").contains("p99Millis 900 ");
  }

  @Test
  void activationWaitsForDifferencePreview() {
    PolicyController policies = createController();
    active = Optional.of(activeOf(Draft.builtIn("conservative", PolicyLanguage.LUA)));
    now = Optional.of(HealthSample.OVERLOADED.health());
    ActivationController activation = policies.activation();
    Draft wanted = Draft.builtIn("cost-first", PolicyLanguage.LUA);
    activation.open(wanted);
    activation.confirm();
    assertThat(activated).isEmpty();
    work();
    ActivationController.Preview preview = activation.preview();
    assertThat(preview.rows()).hasSize(HealthSample.values().length + 1);
    assertThat(preview.rows().getLast().sample()).isNull();
    assertThat(preview.differenceCount()).isPositive();
    activation.confirm();
    assertThat(activated).containsExactly(wanted.source());
    assertThat(activation.pendingDraft()).isNull();
  }

  @Test
  void doesNotActivateInvalidDraft() {
    ActivationController activation = createController().activation();
    activation.open(new Draft("bad", PolicyLanguage.LUA, "decide = 1"));
    work();
    assertThat(activation.isReady()).isFalse();
    assertThat(activation.preview().faults()).isNotEmpty();
    activation.confirm();
    assertThat(activated).isEmpty();
  }

  @Test
  void persistsActivatedPolicyVersions() {
    Draft first = Draft.builtIn("conservative", PolicyLanguage.LUA);
    Draft second = Draft.builtIn("cost-first", PolicyLanguage.LUA);
    PolicyController policies = createController();
    active = Optional.of(activeOf(first));
    policies.recordActivePolicy();
    work();
    policies.recordActivePolicy();
    active = Optional.of(activeOf(second));
    policies.recordActivePolicy();
    policies.recordActivePolicy();
    work();
    assertThat(policies.versions().versions())
        .extracting(PolicyVersion::draft)
        .containsExactly(second, first);
    assertThat(policies.versions().versions())
        .map(policies.versions()::isActive)
        .containsExactly(true, false);

    PolicyController next = createController();
    next.recordActivePolicy();
    work();
    next.recordActivePolicy();
    assertThat(next.versions().versions()).isEqualTo(policies.versions().versions());
  }

  @Test
  void restoresUnsavedDraftAfterRestart() throws Exception {
    PolicyController policies = createController();
    policies.refresh();
    work();
    policies.editor().onTextEdited(SHED_ALL);
    policies.saveDraft();
    work();
    PolicyController next = createController();
    next.refresh();
    work();
    assertThat(next.editor().draft().text()).isEqualTo(SHED_ALL);
    assertThat(next.editor().isChanged()).isTrue();
    assertThat(next.editor().state()).isEqualTo(CheckState.VALID);

    next.files().save(folder.resolve("mine.lua"));
    work();
    pass(300);
    work();
    assertThat(folder.resolve("unsaved.json")).doesNotExist();
    Files.writeString(folder.resolve("unsaved.json"), "{ \"name\": 1");
    PolicyController last = createController();
    last.refresh();
    work();
    assertThat(last.editor().isChanged()).isFalse();
    assertThat(last.files().refusal()).isNotNull();
    assertThat(folder.resolve("unsaved.json.refused")).exists();
  }

  @Test
  void keepsCallingEngineAfterFailure() {
    List<String> asked = new ArrayList<>();
    List<String> told = new ArrayList<>();
    LatestOnlyExecutor<String, String> newest =
        new LatestOnlyExecutor<>(
            question -> {
              asked.add(question);
              if (question.equals("breaks")) {
                throw new IllegalStateException("as the test wants it");
              }
              return question;
            },
            task -> {
              try {
                task.run();
              } catch (IllegalStateException e) {
                told.add(e.getMessage());
              }
            },
            Runnable::run,
            (question, answer) -> told.add(answer));
    newest.submit("breaks");
    newest.submit("works");
    assertThat(asked).containsExactly("breaks", "works");
    assertThat(told).containsExactly("as the test wants it", "works");
  }
}
