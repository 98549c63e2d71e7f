package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.training.demo.PlayedDemo.Given;
import io.lifeboat.console.application.training.demo.PlayedDemo.Played;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Every demonstration that ships runs to its end, and all that its captions speak of happens. */
@Tag("slow")
@Timeout(300)
class ShippedDemosTest {
  static final List<String> NAMES = BuiltInDemos.NAMES;

  private static final long SEED = 7;
  private static final Duration PRESENTED_LIMIT = Duration.ofMinutes(8);
  private static final Duration AUTOMATIC_LIMIT = Duration.ofMinutes(20);
  private static final Duration CALM = Duration.ofMinutes(1);

  /** Of the minutes that are promised; what a part waits for comes when it comes. */
  private static final double LONGEST = 1.15;

  @ParameterizedTest(name = "{0}, seed " + SEED)
  @FieldSource("NAMES")
  void playsEveryPartToCompletion(String name) {
    Demo demo = BuiltInDemos.load(name).withAuto(false);
    try (PlayedDemo played = PlayedDemo.on(demo, SEED)) {
      played.play(PRESENTED_LIMIT, run -> run.number() > 0 && !run.isWaiting());
      assertEveryPartCompleted(demo, played);
    }
  }

  @ParameterizedTest(name = "{0}, seed " + SEED)
  @FieldSource("NAMES")
  void takesThePromisedMinutesWithoutPresenter(String name) {
    Demo demo = BuiltInDemos.load(name).withAuto(true);
    try (PlayedDemo played = PlayedDemo.on(demo, SEED)) {
      played.play(AUTOMATIC_LIMIT, _ -> false);
      assertEveryPartCompleted(demo, played);
      double minutes = played.parts().stream().mapToLong(Played::tookMs).sum() / 60_000.0;
      assertThat(minutes)
          .as("%s", played.parts())
          .isBetween(demo.minutes() - 0.5, demo.minutes() * LONGEST);
    }
  }

  /** A presenter who cannot wait leaves nothing broken behind. */
  @ParameterizedTest(name = "{0}, seed " + SEED)
  @FieldSource("NAMES")
  void repeatedContinueSkipsNoActions(String name) {
    try (PlayedDemo played = PlayedDemo.on(BuiltInDemos.load(name), SEED)) {
      played.play(PRESENTED_LIMIT, run -> run.number() > 0);
      assertEverythingWasDone(played);
      assertEndsHealthy(played);
    }
  }

  private static void assertEveryPartCompleted(Demo demo, PlayedDemo played) {
    assertThat(played.parts())
        .extracting(Played::number)
        .containsExactlyElementsOf(IntStream.rangeClosed(1, demo.parts().size()).boxed().toList());
    assertThat(played.parts()).as("what was waited for has come").noneMatch(Played::missed);
    assertEverythingWasDone(played);
    assertEndsHealthy(played);
  }

  private static void assertEverythingWasDone(PlayedDemo played) {
    assertThat(played.given()).isNotEmpty();
    played.await(
        "the last command", CALM, state -> played.given().stream().allMatch(Given::hasEnded));
    assertThat(played.given())
        .allSatisfy(each ->
            assertThat(each.outcome().join())
                .as("%s", each)
                .isInstanceOf(
                    isInterruptedWrite(each, played) ? Outcome.Info.class : Outcome.Ok.class));
    assertThat(
            played.given().stream().filter(one -> one.command() instanceof NemesisCommand.Inject))
        .isNotEmpty()
        .allMatch(played::hasInjected);
    assertThat(
            played.given().stream()
                .filter(one -> one.command() instanceof NemesisCommand.Inject)
                .map(Given::number)
                .distinct()
                .toList())
        .as("in every part that breaks something")
        .isEqualTo(played.breaking());
  }

  /** Whether its leader is killed before the clock runs again, so that no answer can come. */
  private static boolean isInterruptedWrite(Given one, PlayedDemo played) {
    return one.command() instanceof OperatorCommand.ClientWrite
        && played.given().stream()
            .dropWhile(each -> !each.equals(one))
            .map(Given::command)
            .filter(each ->
                each instanceof ClockCommand.Resume || each instanceof NemesisCommand.KillNode)
            .findFirst()
            .filter(NemesisCommand.KillNode.class::isInstance)
            .isPresent()
        && played.given().stream()
            .takeWhile(each -> !each.equals(one))
            .anyMatch(each -> each.command() instanceof ClockCommand.Pause);
  }

  private static void assertEndsHealthy(PlayedDemo played) {
    played.await(
        "all nodes run, and one leads",
        CALM,
        state ->
            state.remainingNodes().stream().allMatch(node -> node.status() == NodeStatus.RUNNING)
                && state.service().leaderReady()
                && state.service().status() == ServiceStatus.UP);
    played.await(
        "nothing is given up any more",
        CALM,
        state ->
            state.degradation().level() != null
                && state.degradation().level().level() == ServiceLevel.NORMAL);
    ConsoleState after = played.state();
    assertThat(after.faults()).isEmpty();
    assertThat(after.areFaultsLocked()).isFalse();
    assertThat(after.cutLinks()).isEmpty();
    assertThat(after.nodes()).noneMatch(node -> after.detection().isDamaged(node.node()));
  }
}
