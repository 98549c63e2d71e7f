package io.lifeboat.console.application.training.form;

import static io.lifeboat.console.application.text.Language.CHINESE;
import static io.lifeboat.console.application.text.Language.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.file.RecordingToDrillConverter;
import io.lifeboat.console.application.training.drill.file.Standard;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;

class DrillDraftTest {
  private static final List<String> BUILT_IN = BuiltInDrills.NAMES;

  private final DrillDraft draft = new DrillDraft(BuiltInDrills.load("the-leader-dies").text());

  private static Drill saved(DrillDraft draft) throws BadScenarioException {
    assertThat(draft.refusalReason()).isNull();
    return DrillParser.parse("drill", draft.text());
  }

  private static String words(Text text) {
    return text == null ? "" : Messages.strict(ENGLISH).format(text);
  }

  private static JsonNode withoutId(String text) {
    return JsonMappers.ONE_LINE.readTree(text).asObject().without("id");
  }

  @ParameterizedTest
  @FieldSource("BUILT_IN")
  void untouchedDrillChangesOnlyItsId(String name) throws Exception {
    String text = BuiltInDrills.load(name).text();
    DrillDraft opened = new DrillDraft(text);

    assertThat(withoutId(opened.text())).isEqualTo(withoutId(text));
    assertThat(saved(opened).id()).isNotIn(BUILT_IN);
    for (Language language : Language.values()) {
      Messages messages = Messages.strict(language);
      opened
          .malfunctions()
          .forEach(each -> assertThat(messages.format(each.description())).isNotBlank());
      opened.tasks().forEach(each -> assertThat(messages.format(each.heading())).isNotBlank());
      opened.tasks().forEach(each -> assertThat(messages.format(each.start())).isNotBlank());
    }
  }

  @Test
  void onlyChangedTextsBecomePlain() throws Exception {
    draft.title().enter("夜班", CHINESE);
    draft.tasks().getFirst().cue().enter("看告警。", CHINESE);
    String story = draft.story().value(CHINESE);
    draft.story().enter("改过", CHINESE);
    draft.story().enter(story, CHINESE);

    JsonNode json = withoutId(draft.text());
    assertThat(json.path("title").stringValue()).isEqualTo("夜班");
    assertThat(json.at("/tasks/0/cue").propertyNames()).containsExactly("alarms", "text");
    assertThat(saved(draft).story().english()).startsWith("You look after");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Night shift, part 2 | night-shift-part-2
          The café’s outage   | the-cafes-outage
          ../../Ｂackup       | backup
          夜班                | drill-[0-9a-f]{8}
          Raft 夜班           | raft-[0-9a-f]{8}
          🚒                  | drill-[0-9a-f]{8}
          The storm           | the-storm-[0-9a-f]{8}
          NUL                 | nul-[0-9a-f]{8}
          A very long title that goes on and on and on and on and on | a-very-.{41}-[0-9a-f]{8}
          """)
  void idFollowsFromTitle(String title, String id) throws Exception {
    draft.title().enter(title, ENGLISH);
    assertThat(saved(draft).id()).matches(id).isNotEqualTo(DrillIds.of(title + "二"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ' 12.5 ' | 12500 | ''
          １２。５ | 12500 | ''
          0        | 0     | ''
          181      |       | The drill must last at least 181 s.
          soon     |       | Enter 0 to 3600 seconds.
          -1       |       | Enter 0 to 3600 seconds.
          1.0001   |       | Enter 0 to 3600 seconds.
          1e999999 |       | Enter 0 to 3600 seconds.
          ''       |       | Enter 0 to 3600 seconds.
          """)
  void startTimeIsSavedOrMarked(String typed, Long ms, String mistake) throws Exception {
    NumberEntry start = draft.malfunctions().getFirst().start();
    start.enter(typed, ENGLISH);

    assertThat(words(start.mistake())).isEqualTo(mistake);
    assertThat(draft.timeLimit().mistake()).isNull();
    if (ms == null) {
      assertThat(words(draft.refusalReason())).contains("correct the marked fields");
      assertThat(DrillFiles.check(draft.text())).isNotNull();
    } else {
      assertThat(saved(draft).selectMalfunctions(1).getFirst().atMs()).isEqualTo(ms);
    }
  }

  @Test
  void jsonKeepsWhatIsInvalid() {
    draft.timeLimit().enter("three minutes", ENGLISH);
    draft.malfunctions().getFirst().start().enter("soon", ENGLISH);
    draft.story().enter("x".repeat(2_001), ENGLISH);

    assertThat(draft.text()).contains("three minutes", "soon", "x".repeat(2_001));
  }

  @Test
  void shortLimitAndMissingPointsAreMarked() {
    draft.timeLimit().enter("45", ENGLISH);
    assertThat(draft.tasks().subList(0, 2))
        .map(task -> words(task.time().mistake()))
        .containsExactly("", "The drill must last at least 60 s.");

    draft.tasks().forEach(task -> task.points().enter("0", ENGLISH));
    assertThat(words(draft.tasks().getFirst().points().mistake())).contains("worth points");
  }

  @Test
  void taskAfterRemovedTaskStartsInItsPlace() throws Exception {
    TaskDraft diagnose = draft.tasks().get(1);
    diagnose.cue().enter("", ENGLISH);
    diagnose.setRemoved(true);
    assertThat(saved(draft).tasks().get(1).cue().when()).isEqualTo(new Cue.Broken(3_000));

    diagnose.setRemoved(false);
    assertThat(words(draft.tasks().get(2).start())).isEqualTo("Starts after task 2.");
    assertThat(draft.refusalReason()).isNotNull();
  }

  @Test
  void diagnosisOfRemovedMalfunctionAsksForTheOthers() throws Exception {
    MalfunctionDraft first = draft.malfunctions().getFirst();
    assertThat(draft.canRemove(first)).isFalse();
    draft.addMalfunction(MalfunctionKind.NODE_FROZEN);
    assertThat(draft.canRemove(first)).isTrue();
    first.setRemoved(true);

    Drill drill = saved(draft);
    assertThat(drill.tasks().get(1).standard()).isEqualTo(new Standard.Diagnose(null));
    assertThat(drill.actions())
        .map(Drill.ExpectedAction::command)
        .contains("start", "kill")
        .doesNotHaveDuplicates();
  }

  @Test
  void diagnosisFollowsLastMalfunction() throws Exception {
    DrillDraft fresh = new DrillDraft(RecordingToDrillConverter.template());
    DrillDraft.ADDABLE.forEach(fresh::addMalfunction);
    fresh.malfunctions().getLast().start().enter("65", ENGLISH);

    Drill drill = saved(fresh);
    assertThat(drill.selectMalfunctions(1))
        .map(Malfunction::atMs)
        .containsExactly(5_000L, 15_000L, 25_000L, 35_000L, 65_000L);
    assertThat(drill.tasks().getFirst().cue().when()).isEqualTo(new Cue.Broken(63_000));

    fresh.timeLimit().enter("66", ENGLISH);
    assertThat(words(fresh.timeLimit().mistake())).startsWith("The drill must last at least 68 s");
  }

  @Test
  void refusesDrillTooLargeToLoad() {
    DrillDraft large = new DrillDraft(BuiltInDrills.load("the-storm").text());
    for (TaskDraft task : large.tasks()) {
      while (task.canAddHint()) {
        task.addHint();
      }
      // A control character takes six bytes in the file.
      task.hints().forEach(hint -> hint.text().enter("\u0001".repeat(2_000), ENGLISH));
    }
    assertThat(words(large.refusalReason())).contains("256 KiB");
  }
}
