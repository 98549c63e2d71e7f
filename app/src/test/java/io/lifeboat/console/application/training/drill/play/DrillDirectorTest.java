package io.lifeboat.console.application.training.drill.play;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.OtherTeam;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The link between the leader, n1, and one follower is cut. */
class DrillDirectorTest {
  private final Drill drill = BuiltInDrills.load("etcd-one-way-link");
  private final DrillRun run = DrillRun.begunOnEtcd(drill.text());
  private final List<Command> reverts = new ArrayList<>();
  private final DrillDirector director = new DrillDirector(drill, 7, this::submit);
  private int accepted;

  private CommandId submit(Command command) {
    String id = run.give(command, Actor.SCRIPT);
    if (command instanceof NemesisCommand.RevertFault) {
      reverts.add(command);
    } else if (!(command instanceof LogbookCommand)) {
      run.tell(
          new Fact.FaultChanged(
              "f1", FaultKind.FREEZE, List.of(), FaultPhase.INJECTING, null, Phrase.EMPTY),
          id);
    }
    run.done(id, Outcome.Ok.PLAIN);
    return new CommandId(id);
  }

  private void pass(long ms) {
    run.pause(ms).script(new LogbookCommand.WriteNote("time passes", false));
    run.records().stream().skip(accepted).forEach(director::accept);
    accepted = run.records().size();
    long now = run.records().getLast().atMicros();
    director.runDue(now);
    director.advance(run.fold(), now, true);
  }

  @ParameterizedTest
  @CsvSource({"true, true, false", "true, false, true", "false, true, true"})
  void teamIsAwaitedUnlessEndOfLinkIsReplaced(
      boolean removesEnd, boolean addsMember, boolean isAwaited) {
    director.scheduleMalfunctions(drill.selectMalfunctions(7), run.course().time().begunMicros());
    pass(4_000);
    int end = run.course().malfunctions().getFirst().nodes().getLast().number();
    run.diagnosis(MalfunctionKind.LINK_CUT, 1, end);
    pass(1_000);
    int removed = removesEnd ? end : 5 - end;
    run.voters(
        IntStream.rangeClosed(1, addsMember ? 4 : 3).filter(node -> node != removed).toArray());
    pass(1_000);

    assertThat(reverts.isEmpty()).isEqualTo(isAwaited);
    assertThat(OtherTeam.remainingMicros(run.course()).isPresent()).isEqualTo(isAwaited);
    assertThat(Outstanding.seenBy(run.fold().traineeState(), run.course(), false).otherTeam().key())
        .isEqualTo(isAwaited ? DrillMsg.TEAM_CALLED : DrillMsg.TEAM_NOT_NEEDED);
    pass(60_000);
    assertThat(reverts).hasSize(1);
  }
}
