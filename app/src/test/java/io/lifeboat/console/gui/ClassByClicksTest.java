package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.classroom.ClassClient;
import io.lifeboat.console.application.training.classroom.ClassServer;
import io.lifeboat.console.application.training.classroom.ClassStatus;
import io.lifeboat.console.application.training.classroom.JoinLine;
import io.lifeboat.console.application.training.classroom.Roster;
import io.lifeboat.console.application.training.drill.BuiltInDrills;
import io.lifeboat.console.application.training.drill.RecordedScore;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each end of a class in the window, with the other end driven by the test. */
@Timeout(300)
class ClassByClicksTest extends ClassConsoleTest {
  private final List<Object> orders = new CopyOnWriteArrayList<>();

  @Test
  void instructorOpensStartsHoldsAndEndsClass() throws Exception {
    JoinLine line = openClass();
    assertThat(line.host()).isEqualTo("127.0.0.1");
    try (ClassClient ada = trainee(line, "=Ada")) {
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
    click("class-end");
    await("the forms", () -> isThere("class-open"));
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
              public void onRound(Roster.Round round) {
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
      onFx(
          () -> {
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
      await("the drill", () -> isThere("drill-give-up"));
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
      reveal("drill-give-up");
      click("drill-give-up");
      click("drill-give-up-confirm");
      await("the result", () -> roster.rows().getFirst().isDone());

      RecordedScore received = RecordedScore.of(roster.rows().getFirst().recording());
      assertThat(Files.readAllLines(roster.rows().getFirst().recording()).getLast())
          .contains("closed");
      assertThat(received.score().orElseThrow().attendance().trainees()).containsExactly("ada");
    }
    await("the end", () -> textOf("class-banner-words").startsWith("The class has ended"));
    assertThat(isThere("debrief-total")).isTrue();
  }
}
