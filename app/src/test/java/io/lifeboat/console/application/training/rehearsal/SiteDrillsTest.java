package io.lifeboat.console.application.training.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wrong ways through the drills on sites. Their solutions are played with all others. */
@Tag("slow")
@Timeout(300)
class SiteDrillsTest {
  private static final Drill DARK = BuiltInDrills.load("a-site-goes-dark");
  private static final Command FENCE = new OperatorCommand.FenceSite("Frankfurt");
  private static final Command FORCE = new OperatorCommand.RecoverQuorum(NodeId.of(1));

  private static long seedOf(boolean isCut) {
    return LongStream.range(1, 100)
        .filter(seed -> isCut == DARK.selectMalfunctions(seed).getFirst().repairedAfterMs() > 0)
        .findFirst()
        .orElseThrow();
  }

  private static String play(Drill drill, long seed, Map<Long, Command> commands) {
    return ComparedPlay.describe(
        new ComparedPlay(drill, seed, List.of(), 0, new TreeMap<>(commands)).play());
  }

  private static String takeOver(boolean isCut, Command first) {
    return play(
        DARK,
        seedOf(isCut),
        Map.of(
            18_000L,
            first,
            20_000L,
            FORCE,
            30_000L,
            new OperatorCommand.AddNode(NodeId.of(6)),
            36_000L,
            new OperatorCommand.AddNode(NodeId.of(7))));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void forcingWithoutFencingFails(boolean isCut) {
    assertThat(takeOver(isCut, new OperatorCommand.ClientRead("price", null)))
        .startsWith("Not passed: you forced a quorum while Frankfurt was not fenced");
  }

  @Test
  void takingOverPassesOnlyIfSiteIsLost() {
    assertThat(takeOver(false, FENCE)).startsWith("Passed");
    assertThat(takeOver(true, FENCE)).startsWith("Not passed: you forced a quorum and retired");
  }

  @Test
  void sixthMemberIsNotEnough() {
    Drill drill = BuiltInDrills.load("move-to-three-sites");
    long seed =
        LongStream.range(1, 100)
            .filter(each -> drill.selectMalfunctions(each).isEmpty())
            .findFirst()
            .orElseThrow();

    assertThat(play(drill, seed, Map.of(10_000L, new OperatorCommand.AddNode(NodeId.of(6)))))
        .startsWith("Not passed");
  }
}
