package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.classroom.ClassClient;
import io.lifeboat.console.application.classroom.ClassPlan;
import io.lifeboat.console.application.classroom.ClassServer;
import io.lifeboat.console.application.classroom.ClassStatus;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.classroom.Roster;
import io.lifeboat.console.application.classroom.TraineeProgress;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.bootstrap.ConsoleApplication;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.WindowEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each end of a class in the window, with the other end driven by the test. */
@Timeout(300)
@Tag("integration")
class ClassByClicksTest extends ClassConsoleTest {
  private final List<Object> orders = new CopyOnWriteArrayList<>();

  @Test
  void instructorOpensStartsHoldsAndEndsClass() throws Exception {
    JoinLine line = openClass();
    assertThat(line.host()).isEqualTo("127.0.0.1");
    try (ClassClient ada = trainee(line, "=Ada")) {
      await("the name", () -> textOf("class-names").equals("=Ada"));
      click("show-class-progress");
      await("the row", () -> cells().contains("=Ada"));
      assertThat(find("class-watch").isDisabled()).isTrue();

      click("class-start");
      await("the drill", () -> orders.contains("the-leader-dies"));
      click("class-hold");
      await("the hold", () -> orders.contains(true));
      assertThat(textOf("class-state")).contains("Respond to your first alarm", "on hold");
      shot("class-instructor");

      click("class-end");
      await("the question", () -> isThere("class-question"));
      click("class-cancel");
      assertThat(ada.status()).isEqualTo(ClassStatus.CONNECTED);
      click("class-end");
      await("the question", () -> isThere("class-confirm"));
      click("class-confirm");
      await("the end", () -> ada.status() == ClassStatus.ENDED && orders.contains(false));
    }
    await("the list stays", () -> textOf("class-state").startsWith("The class has ended"));
    assertThat(cells()).contains("=Ada");
    click("class-back");
    await("the forms", () -> isThere("class-open") && isThere("class-past"));
    click("class-past-view");
    await("the past class", () -> cells().contains("=Ada"));
    assertThat(isThere("class-resume")).isFalse();
  }

  @Test
  void closingAsksFirstAndNextConsoleResumesClass() throws Exception {
    JoinLine line = openClass();
    try (ClassClient ada = trainee(line, "Ada")) {
      await("the name", () -> textOf("class-names").equals("Ada"));
      click("show-cluster");
      requestClose();
      press(KeyCode.ESCAPE);
      await("the window", () -> !isThere("window-question"));
      requestClose();
      click("window-confirm");
      assertThat(console.quit()).isEqualTo(ConsoleApplication.ENDED);
      await("the loss", () -> ada.status() == ClassStatus.LOST);

      openConsole();
      await("the offer", () -> isThere("class-resume") && !find("class-resume").isDisabled());
      await(
          "the focus", () -> find("class-new-address").equals(stage().getScene().getFocusOwner()));
      press(KeyCode.TAB);
      press(KeyCode.SPACE);

      await("the trainee", () -> textOf("class-summary").startsWith("1 of 1"));
      assertThat(JoinLine.parse(textOf("class-line"))).contains(line);
      await("the focus", () -> find("class-drill").equals(stage().getScene().getFocusOwner()));
    }
  }

  @Test
  void pageHidesTitlesWhileClassPlays() throws Exception {
    try (var _ = trainee(openClass(), "Ada")) {
      await("the name", () -> textOf("class-names").equals("Ada"));
      ComboBox<?> list = (ComboBox<?>) find("class-drill");
      await("the drills", () -> !list.getItems().isEmpty());
      onFx(() -> {
        list.getSelectionModel().selectLast();
        ((TextField) find("class-seed")).setText("42");
        return null;
      });
      click("class-start");
      await("the case", () -> orders.contains(OnCall.IN_CONSOLE.draw(42).id()));
      await(
          "the round",
          () -> isThere("class-state") && textOf("class-state").equals("On call · seed 42"));

      focus("class-drill");
      for (String cases :
          List.of(
              "On call with etcdctl",
              "Mixed case on Raft",
              "Mixed case on Paxos",
              "Mixed case on etcd")) {
        press(KeyCode.UP);
        await(cases, () -> list.getButtonCell().getText().equals(cases));
      }
      press(KeyCode.UP);
      await("the choice", () -> list.getButtonCell().getText().equals("A majority on one host"));
      click("class-start");
      await("no title", () -> list.getButtonCell().getText().equals("On call: a real incident"));
      assertThat(textOf("class-state")).startsWith("On call: a real incident");
    }
  }

  private void requestClose() throws Exception {
    onFx(() -> {
      stage().fireEvent(new WindowEvent(stage(), WindowEvent.WINDOW_CLOSE_REQUEST));
      return null;
    });
    await("the question", () -> isThere("window-question"));
  }

  @Test
  void instructorStartsForSelectedByKeyboardAndEndsForAll() throws Exception {
    JoinLine line = openClass();
    size(1280, 640);
    try (var _ = trainee(line, "Ada")) {
      await("the first", () -> textOf("class-names").equals("Ada"));
      try (var _ = trainee(line, "Bob")) {
        await("the second", () -> textOf("class-names").endsWith("Bob"));
        click("show-class-progress");
        await("the rows", () -> cells().contains("Bob"));
        assertThat(find("class-start-selected").isDisabled()).isTrue();
        focus("class-table");
        press(KeyCode.END);
        await("the selection", () -> !find("class-start-selected").isDisabled());
        focus("class-start-selected");
        press(KeyCode.SPACE);

        await("the drill", () -> orders.contains("the-leader-dies"));
        await("the round", () -> textOf("class-state").endsWith("for one trainee"));
        assertThat(textOf("class-state")).startsWith("1. Respond to your first alarm");
        assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
        click("class-end-drill");
        await("the end", () -> textOf("class-state").endsWith("ended"));
        assertThat(orders).containsExactly("the-leader-dies");
        click("show-class-scores");
        await("the scores", () -> textOf("class-legend").contains("Respond to your first alarm"));
        assertThat(textOf("class-legend")).contains("without a pause or a hint");
        shot("class-scores");
        click("show-class-board");
        await("the line alone", () -> isThere("class-line") && !isThere("class-state"));
        assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
      }
    }
  }

  private List<String> cells() {
    return find("class-table").lookupAll(".table-cell").stream()
        .map(cell -> String.valueOf(((Labeled) cell).getText()))
        .toList();
  }

  private ClassClient trainee(JoinLine line, String name) {
    ClassClient client =
        new ClassClient(
            line,
            name,
            folder.resolve("seats"),
            new ClassClient.Listener() {
              @Override
              public void onRound(ClassPlan.Round round) {
                orders.add(round.drill().id());
              }

              @Override
              public void onHold(boolean held) {
                orders.add(held);
              }
            });
    client.start();
    return client;
  }

  @Test
  void traineeJoinsPlaysAndKeepsDebriefAfterClass() throws Exception {
    openClassPage();
    try (ClassServer server =
        ClassServer.open(InetAddress.getLoopbackAddress(), 0, folder.resolve("classes"))) {
      Roster roster = server.roster();
      onFx(() -> {
        ((TextField) find("class-join-line")).setText(server.line().command());
        return null;
      });
      click("class-join");
      await("the missing name", () -> textOf("class-join-note").startsWith("Enter your name"));
      click("class-join-name");
      type("ada");
      press(KeyCode.ENTER);
      await("the seat", () -> textOf("class-join-note").startsWith("You are in the class as ada"));

      roster.start(BuiltInDrills.load("the-leader-dies"), 7);
      await("the briefing", () -> isThere("drill-begin"));
      await("the row", () -> roster.rows().getFirst().isPlaying());
      assertThat(roster.rows().getFirst().progress().stage())
          .isEqualTo(TraineeProgress.Stage.BRIEFING);
      reveal("drill-begin");
      click("drill-begin");
      await("the drill", () -> isThere("drill-finish"));
      assertThat(textOf("drill-recorded-name")).contains("ada");
      roster.send("Look at n2.", seat -> true);
      await("the message", () -> textOf("class-banner-words").endsWith("Look at n2."));
      shot("class-trainee");
      roster.hold(true);
      await("the cover", () -> isThere("held"));
      assertThat(textOf("held-words")).endsWith("Look at n2.");
      roster.hold(false);
      await("the window", () -> !isThere("held"));
      click("class-dismiss");
      // By keyboard, because a new task can move these buttons at any time.
      focus("drill-finish");
      press(KeyCode.SPACE);
      await("the question", () -> isThere("drill-finish-confirm"));
      focus("drill-finish-confirm");
      press(KeyCode.SPACE);
      await("the result", () -> roster.rows().getFirst().isDone());

      RecordedScore received = RecordedScore.of(roster.rows().getFirst().recording());
      assertThat(Files.readAllLines(roster.rows().getFirst().recording()).getLast())
          .contains("closed");
      assertThat(received.score().orElseThrow().attendance().trainees()).containsExactly("ada");
      server.end();
    }
    await("the end", () -> textOf("class-banner-words").startsWith("The class has ended"));
    assertThat(isThere("debrief-total")).isTrue();
  }
}
