package io.lifeboat.console.application.training.drill.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.PlayedCluster;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.BlindDrill;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class DrillControllerTest {
  @TempDir Path directory;
  private final List<String> opened = new ArrayList<>();
  private final ConcurrentLinkedQueue<Runnable> home = new ConcurrentLinkedQueue<>();
  private DrillController drills;

  @BeforeEach
  void make() {
    drills =
        new DrillController(
            (drill, seed) -> opened.add(drill.id() + " " + seed),
            new DrillFiles(directory.resolve("own")),
            new DrillHistory(directory.resolve("drills.jsonl")),
            Runnable::run,
            home::add);
  }

  private void work() {
    for (Runnable task = home.poll(); task != null; task = home.poll()) {
      task.run();
    }
  }

  @Test
  void offersShippedAndUserDrills() throws Exception {
    Files.createDirectories(directory.resolve("own"));
    Files.writeString(
        directory.resolve("own").resolve("mine.json"),
        DrillRun.text().replace("\"the-leader-dies\"", "\"mine\""));
    drills.refresh();
    work();
    assertThat(drills.entries()).hasSize(BuiltInDrills.ALL.size() + 1);
    assertThat(drills.entries().getLast().own()).isTrue();
    assertThat(drills.entries().getFirst().results().best()).isEmpty();
    drills.start(drills.entries().getLast().drill(), 9);
    drills.choose(BlindDrill.drill(), 4);
    assertThat(opened).containsExactly("mine 9", "blind 4");
  }

  @Test
  void passOnCallCountsForTheDrawnDrill() throws Exception {
    new DrillHistory(directory.resolve("drills.jsonl"))
        .add(
            new DrillHistory.Attempt(
                "2026-01-01T00:00:00Z",
                "on-call-the-leader-dies",
                1,
                50,
                50,
                "done",
                null,
                null,
                null,
                "Ada",
                true,
                null));
    drills.refresh();
    work();
    assertThat(drills.entries())
        .filteredOn(DrillController.ListEntry::isPassed)
        .extracting(entry -> entry.drill().id())
        .containsExactly("the-leader-dies");
  }

  @Test
  void firstUserKeepsResultsWithoutName() throws Exception {
    DrillHistory history = new DrillHistory(directory.resolve("drills.jsonl"));
    history.add(DrillHistory.Attempt.of(DrillRun.model().score(), false, Instant.EPOCH, null));
    drills.refresh();
    work();
    for (String typed : List.of("A", "Ad", "Ada")) {
      drills.setName(typed);
      assertThat(drills.entries().getFirst().isPassed()).isTrue();
    }
    drills.confirmName();
    work();

    drills.setName("Bo");
    assertThat(drills.entries().getFirst().results().best()).isEmpty();
    assertThat(drills.next().orElseThrow().id()).isEqualTo("the-leader-dies");
    history.add(DrillHistory.Attempt.of(DrillRun.model().score(), false, Instant.EPOCH, "Bo"));
    drills.confirmName();
    work();

    drills.setName("ada");
    assertThat(drills.results().done()).singleElement().matches(each -> each.name() == null);
  }

  @Test
  void rejectsDrillWithUnknownPolicy() throws Exception {
    String text =
        DrillRun.text()
            .replaceFirst("\"cluster\": *\\{", "\"cluster\": {\"policy\": \"mine.lua\", ");
    drills.start(DrillParser.parse("drill", text), 9);
    assertThat(opened).isEmpty();
    assertThat(Messages.of(Language.ENGLISH).format(Objects.requireNonNull(drills.statusMessage())))
        .contains("mine.lua");
  }

  @Test
  void finishedDrillIsDebriefedAndSavedOnce() {
    AtomicLong nanos = new AtomicLong(1);
    PlayedCluster cluster = new PlayedCluster(() -> nanos.get() / 1_000);
    drills.setName("Ada");
    try (DrillSession session =
        DrillSession.of(cluster, BuiltInDrills.load("the-leader-dies"), 7, nanos::get, false)) {
      drills.attach(session);
      cluster.start();
      await().until(() -> session.status().phase() == DrillStatus.Phase.PREPARING);
      nanos.addAndGet(2_000_000_000L);
      cluster.beat();
      await().until(() -> session.status().phase() == DrillStatus.Phase.RUNNING);
      assertThat(drills.debrief()).isNull();
      drills.setName("Bo");
      drills.giveUp();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            work();
            return drills.debrief() != null;
          });
      drills.setName("Ada");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            work();
            return drills.results().done().size() == 1;
          });
    }
    assertThat(drills.debrief().score().end()).isEqualTo(DrillEnd.GIVEN_UP);
    assertThat(drills.results().done().getFirst().name()).isEqualTo("Ada");
    assertThat(drills.entries().getFirst().results().best()).as("ended early").isEmpty();
    assertThat(drills.entries().getFirst().isPassed()).isFalse();
    drills.repeat(true);
    assertThat(opened).containsExactly("the-leader-dies 7");
    assertThat(drills.next().orElseThrow().id()).isEqualTo(BuiltInDrills.NAMES.get(1));
    drills.leave();
    assertThat(drills.next().orElseThrow().id())
        .as("still not completed")
        .isEqualTo("the-leader-dies");
  }

  @Test
  void asksForNameOnlyOnce() throws Exception {
    TraineeName names = new TraineeName(directory.resolve("data").resolve("name.txt"));
    drills.useName(names.load(), names::save);
    assertThat(drills.needsName()).isTrue();

    drills.answerName("");
    drills.useName(names.load(), names::save);
    assertThat(drills.needsName()).isFalse();

    drills.answerName(" 李\n雷 ");
    assertThat(names.load()).isEqualTo("李 雷");

    drills.setHostingGuest(true);
    assertThat(drills.name()).isEmpty();
    drills.answerName("Guest");
    drills.setHostingGuest(false);
    assertThat(List.of(drills.name(), names.load())).containsOnly("李 雷");
  }

  @Test
  void savesDrillTextOnlyWhenValid() {
    drills.save(DrillRun.text().replace("\"the-leader-dies\"", "\"mine\""), null, drill -> {});
    work();
    assertThat(Messages.strict(Language.ENGLISH).format(drills.statusMessage()))
        .isEqualTo("Saved as mine.drill.json.");
    assertThat(drills.entries()).extracting(each -> each.drill().id()).contains("mine");
    drills.save(DrillRun.text().replace("\"basic\"", "\"easy\""), null, drill -> {});
    work();
    assertThat(Messages.strict(Language.ENGLISH).format(drills.statusMessage()))
        .isEqualTo("Not saved: there is an error at line 3, column 12.");
  }

  @Test
  void traineesKillDoesNotProlongTheMalfunction() {
    List<NodeId> nodes = List.of(NodeId.of(3));
    DrillRun run =
        DrillRun.begun()
            .script(new LogbookCommand.BeginMalfunction("node-frozen", nodes))
            .fault(3, FaultPhase.INJECTING)
            .pause(2_000);
    String kill = run.give(new NemesisCommand.KillNode(nodes.getFirst(), 0), Actor.OPERATOR);
    run.tell(
        new Fact.FaultChanged(
            "f10", FaultKind.KILL, nodes, FaultPhase.INJECTING, null, Phrase.EMPTY),
        kill);
    long killedMicros = run.fault(3, FaultPhase.COMPLETED).records().getLast().atMicros();

    DrillReducer reducer = run.calm(10).end(DrillEnd.GIVEN_UP).fold();

    assertThat(Debrief.of(reducer, reducer.progress()).truth())
        .filteredOn(span -> span.lane() == Debrief.Lane.BROKEN)
        .extracting(Debrief.Span::toMicros)
        .containsExactly(killedMicros);
  }

  @Test
  void debriefComparesObservedAndActualEvents() {
    DrillReducer reducer = DrillRun.model().fold();
    Debrief debrief = Debrief.of(reducer, reducer.progress());
    assertThat(debrief.seen())
        .extracting(Debrief.Mark::kind)
        .containsExactly(
            Debrief.Seen.ALARM,
            Debrief.Seen.ALARM,
            Debrief.Seen.CUE,
            Debrief.Seen.ACKNOWLEDGEMENT,
            Debrief.Seen.ACKNOWLEDGEMENT,
            Debrief.Seen.CUE,
            Debrief.Seen.DIAGNOSIS,
            Debrief.Seen.CUE,
            Debrief.Seen.ACTION);
    assertThat(debrief.truth())
        .filteredOn(span -> span.lane() == Debrief.Lane.BROKEN)
        .hasSize(1)
        .allMatch(span -> span.fromMicros() < span.toMicros());
    assertThat(debrief.truth())
        .filteredOn(span -> span.lane() == Debrief.Lane.LEADER)
        .hasSizeGreaterThanOrEqualTo(3);
    assertThat(debrief.tasks())
        .extracting(TaskState::stage)
        .doesNotContain(TaskState.Stage.MISSED, TaskState.Stage.LATE);
    assertThat(debrief.effects()).hasSize(1);
    Messages words = Messages.strict(Language.ENGLISH);
    assertThat(debrief.effects().getFirst().consequences().stream().map(words::format))
        .anyMatch(line -> line.contains("n1"));
    assertThat(words.format(debrief.effects().getFirst().words())).isEqualTo("Start n1");
  }

  @Test
  void blindDrillDrawsManyMalfunctionKinds() {
    Drill blind = BlindDrill.drill();
    assertThat(blind.isDrawn()).isTrue();
    assertThat(
            java.util.stream.LongStream.range(0, 60)
                .mapToObj(blind::selectMalfunctions)
                .flatMap(List::stream)
                .map(Malfunction::kind)
                .distinct())
        .hasSizeGreaterThanOrEqualTo(7);
  }
}
