package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the instructor's console accepts, from trainees that do not follow the rules. */
@Timeout(120)
@Tag("integration")
class ClassServerTest {
  private static final Duration PACE = Duration.ofMillis(20);
  private static final ClassLimits SMALL =
      new ClassLimits(3, 4, 4, 100, 2, Duration.ofMillis(200), PACE, Duration.ofSeconds(30));

  @TempDir Path folder;

  private ClassServer server;

  @BeforeEach
  void open() throws IOException {
    server = ClassServer.open(InetAddress.getLoopbackAddress(), 0, folder, SMALL);
    server.roster().start(BuiltInDrills.load("the-leader-dies"), 7);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private ScriptedSeat seat(String ticket, String name) throws IOException {
    return ScriptedSeat.of(server.line(), ticket, name);
  }

  private static TraineeProgress running(int points) {
    return new TraineeProgress(
        1,
        TraineeProgress.Stage.RUNNING,
        "diagnose",
        12,
        points,
        70,
        0,
        TraineeProgress.Stuck.NO,
        Set.of());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !file.getParent().endsWith(".state"))
          .sorted()
          .toList();
    }
  }

  @Test
  void refusesWrongSecretAfterPenalty() throws IOException {
    try (ScriptedSeat guesser = new ScriptedSeat(server.line())) {
      guesser.channel.serverFingerprint();
      long asked = System.nanoTime();

      assertThat(guesser.ask(new ClassMessage.Hello(ClassMessage.VERSION, "WRONG", "t", "Eve")))
          .isEqualTo(new ClassMessage.Refused(ClassStatus.WRONG_SECRET));

      assertThat(Duration.ofNanos(System.nanoTime() - asked)).isGreaterThan(SMALL.penalty());
      assertThatThrownBy(() -> guesser.report(running(1))).isInstanceOf(IOException.class);
    }
    assertThat(server.roster().rows()).isEmpty();
    assertThat(server.wrongSecrets()).isEqualTo(1);
  }

  @Test
  void acceptsNothingBeforeSecret() throws IOException {
    try (ScriptedSeat stranger = new ScriptedSeat(server.line())) {
      assertThatThrownBy(() -> stranger.upload("a", 0, bytes("x"))).isInstanceOf(IOException.class);
    }
    assertThat(server.roster().rows()).isEmpty();
    assertThat(files()).isEmpty();
  }

  @Test
  void refusesOtherVersion() throws IOException {
    try (ScriptedSeat newer = new ScriptedSeat(server.line())) {
      assertThat(newer.ask(new ClassMessage.Hello(99, server.line().secret(), "t", "Ada")))
          .isEqualTo(new ClassMessage.Refused(ClassStatus.OTHER_VERSION));
    }
  }

  static Stream<String> malformedReports() {
    String report = "{\"is\":\"Report\",\"round\":1,\"uploaded\":true,%s}";
    String progress =
        "\"progress\":[{\"round\":%d,\"stage\":\"RUNNING\",\"task\":\"%s\",\"seconds\":1,"
            + "\"points\":%d,\"of\":70,\"hints\":0,\"stuck\":\"NO\",\"wrong\":[]}]";
    String chunk =
        "\"progress\":[],\"chunk\":{\"run\":\"a\",\"round\":%d,\"offset\":0,\"base64\":\"%s\"}";
    return Stream.of(
        "null",
        "not JSON",
        "[".repeat(1_000),
        "{\"is\":\"Orders\"}",
        " ".repeat(200_000) + report.formatted(chunk.formatted(1, "")),
        report.formatted("\"progress\":[],\"name\":\"Bob\""),
        report.formatted("\"progress\":[null]"),
        report.formatted(progress.formatted(1, "diagnose", 1).replace("[]", "[null]")),
        report.formatted(progress.formatted(1, "diagnose", 1).replace("[]", "[\"any text\"]")),
        report.formatted(progress.formatted(2, "diagnose", 1)),
        report.formatted(progress.formatted(1, "any text", 1)),
        report.formatted(progress.formatted(1, "diagnose", 71)),
        report.formatted(chunk.formatted(2, "")),
        report.formatted(chunk.formatted(1, "?")),
        report.formatted(chunk.formatted(1, "A".repeat(100_000))));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("malformedReports")
  void dropsOnlyTheSenderOfMalformedReport(String line) throws IOException {
    try (ScriptedSeat ada = seat("a", "Ada");
        ScriptedSeat eve = seat("e", "Eve")) {
      assertThatThrownBy(
              () -> {
                eve.channel.sendLine(line);
                eve.channel.receive(ClassChannel.MAX_BYTES);
              })
          .isInstanceOf(IOException.class);

      assertThat(ada.report(running(5))).isInstanceOf(ClassMessage.Orders.class);
    }
    assertThat(server.roster().rows().getLast().progress()).isNull();
    assertThat(files()).isEmpty();
  }

  @Test
  void traineeCannotWriteToAnotherSeatOrFolder() throws IOException {
    try (ScriptedSeat ada = seat("a", "Ada");
        ScriptedSeat twin = seat("b", "ada");
        ScriptedSeat eve = seat("e", "../../\u001b[2JCON")) {
      ada.report(running(5));
      ada.upload("run", 0, bytes("Ada's"));
      twin.report(running(60));
      twin.upload("run", 0, bytes("other"));
      eve.upload("../../../run", 0, bytes("Eve's"));
    }

    assertThat(server.roster().rows())
        .extracting(ClassRow::name)
        .containsExactly("Ada", "ada (2)", "../../␛[2JCON");
    assertThat(server.roster().rows().getFirst().progress()).isEqualTo(running(5));
    assertThat(files())
        .containsExactly(
            server.folder().resolve("01-Ada_1_the-leader-dies.lifeboat"),
            server.folder().resolve("02-ada-2_1_the-leader-dies.lifeboat"),
            server.folder().resolve("03-2JCON_1_the-leader-dies.lifeboat"));
    assertThat(files().getFirst()).hasContent("Ada's");
  }

  @Test
  void storesEachByteOnceAndWithinQuota() throws IOException {
    try (ScriptedSeat ada = seat("a", "Ada")) {
      assertThat(ada.upload("one", 0, bytes("abc"))).isEqualTo(3);
      assertThat(ada.upload("one", 0, bytes("xyz"))).as("a repetition").isEqualTo(3);
      assertThat(ada.upload("one", 1L << 40, bytes("xyz"))).as("a gap").isEqualTo(3);
      assertThat(ada.upload("one", 3, bytes("d"))).isEqualTo(4);
      assertThat(server.roster().rows().getFirst().upload()).isEqualTo(ClassRow.Upload.PENDING);

      assertThat(ada.upload("one", 4, new byte[97])).isEqualTo(ClassMessage.Orders.NO_MORE);
      assertThat(ada.upload("two", 0, bytes("e"))).isEqualTo(1);
      assertThat(ada.upload("three", 0, bytes("f"))).isEqualTo(ClassMessage.Orders.NO_MORE);
    }
    assertThat(files()).hasSize(2).first().satisfies(file -> assertThat(file).hasContent("abcd"));
    assertThat(server.roster().rows().getFirst().upload()).isEqualTo(ClassRow.Upload.CUT_OFF);
  }

  @Test
  void pacesReports() throws IOException {
    try (ScriptedSeat ada = seat("a", "Ada")) {
      ada.report(null);
      long started = System.nanoTime();
      for (int i = 0; i < 11; i++) {
        ada.report(null);
      }
      assertThat(Duration.ofNanos(System.nanoTime() - started))
          .isGreaterThan(PACE.multipliedBy(10));
    }
  }

  @Test
  void fullClassStillAdmitsItsOwnTrainees() throws IOException {
    try (ScriptedSeat first = seat("a", "Ada");
        var _ = seat("b", "Bob");
        var _ = seat("c", "Cem");
        ScriptedSeat fourth = new ScriptedSeat(server.line());
        ScriptedSeat again = seat("a", "Ada")) {
      assertThat(
              fourth.ask(
                  new ClassMessage.Hello(ClassMessage.VERSION, server.line().secret(), "d", "Di")))
          .isEqualTo(new ClassMessage.Refused(ClassStatus.FULL));
      assertThat(first.report(running(1)))
          .isEqualTo(new ClassMessage.Refused(ClassStatus.REPLACED));
      assertThat(again.report(running(2))).isInstanceOf(ClassMessage.Orders.class);
      assertThat(server.roster().rows()).hasSize(3).allMatch(ClassRow::connected);
    }
  }

  @Test
  void silentStrangersAreLimitedAndDoNotDisturbTrainees() throws IOException {
    List<Socket> silent = new ArrayList<>();
    try (ScriptedSeat ada = seat("a", "Ada")) {
      for (int i = 0; i <= SMALL.strangers(); i++) {
        silent.add(new Socket(server.line().host(), server.line().port()));
      }
      assertThat(silent.getLast().getInputStream().read()).isEqualTo(-1);
      assertThat(ada.report(running(1))).isInstanceOf(ClassMessage.Orders.class);
    } finally {
      silent.forEach(ClassChannel::close);
    }
  }

  @Test
  void dropsStrangerWhoNeverSpeaks() throws IOException {
    ClassLimits impatient = new ClassLimits(1, 1, 1, 1, 1, PACE, PACE, PACE);
    try (ClassServer other =
            ClassServer.open(InetAddress.getLoopbackAddress(), 0, folder, impatient);
        Socket silent = new Socket(other.line().host(), other.line().port())) {
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void messageReachesOnlyItsTrainee() throws IOException {
    try (ScriptedSeat ada = seat("a", "Ada");
        ScriptedSeat bob = seat("b", "Bob")) {
      server.roster().send("Look at n2.", seat -> seat == 2);

      assertThat(((ClassMessage.Orders) ada.report(null)).notice().text()).isEmpty();
      assertThat(((ClassMessage.Orders) bob.report(null)).notice().text()).isEqualTo("Look at n2.");
    }
  }

  @Test
  void stopsListeningWhenClassEnds() throws IOException {
    server.end();

    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> new ScriptedSeat(server.line()).close())
                .isInstanceOf(IOException.class));
  }
}
