package io.lifeboat.console.application.training.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.files.BuiltInFile;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.narration.SiteFormatter;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.trainee.TraineeFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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

  /** What the trainee reads when the site has been dark for a while. */
  private static List<String> evidence(String fault) {
    Drill drill =
        BuiltInFile.read(
            "drills",
            DARK.id() + BuiltInDrills.SUFFIX,
            (file, in) ->
                DrillParser.parse(
                    file, new String(in.readAllBytes(), UTF_8).replace("cut-site", fault)));
    List<List<FactRecord>> plays = new ArrayList<>();
    new ComparedPlay(drill, seedOf(true), List.of(), 0, new TreeMap<>())
        .play(cluster -> {
          plays.add(new ArrayList<>());
          cluster.subscribe(plays.getLast()::add);
        });
    ConsoleReducer reducer = ConsoleReducer.ofTrainee();
    TraineeFilter filter = TraineeFilter.START;
    for (FactRecord record : plays.getLast()) {
      TraineeFilter.Step step = filter.next(record);
      filter = step.filter();
      if (step.seen() != null && record.atMicros() < 25_000_000) {
        reducer = reducer.next(step.seen());
      }
    }
    ConsoleState state = reducer.state();
    Messages messages = Messages.strict(Language.ENGLISH).forSystem(state.system());
    return Stream.of(
            SiteFormatter.lines(state).stream().map(messages::format),
            state.nodes().stream().map(node -> node.status() + " " + node.contact()),
            state.events().stream()
                .filter(event -> event.category() == ClusterEvent.Category.ALARM)
                .map(event -> messages.format(event.title())),
            Stream.of(messages.format(Headline.of(state).sentence())))
        .flatMap(lines -> lines)
        .toList();
  }

  @Test
  void lostSiteLooksLikeOneThatIsCutOff() {
    assertThat(evidence("lose-site"))
        .containsExactlyInAnyOrderElementsOf(evidence("cut-site"))
        .anyMatch(line -> line.contains("Frankfurt does not answer"));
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
