package io.lifeboat.cluster.history;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What people said and did, and on whose behalf commands were given. */
final class LogbookSamples {
  private LogbookSamples() {}

  static List<Fact> facts() {
    List<Fact> facts = new ArrayList<>();
    CommandId id = new CommandId("c10");
    List.of(
            new LogbookCommand.WriteNote("n3 was slow before", true),
            new LogbookCommand.ActOnAlarm("no-leader/cluster", AlarmAct.ACKNOWLEDGE, 0),
            new LogbookCommand.ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0),
            new LogbookCommand.ActOnAlarm("replica-lagging/n3", AlarmAct.SHELVE, 15),
            new LogbookCommand.BeginDrill(
                "the-leader-dies", 7, "{\"drill\":\"the-leader-dies\"}", null),
            new LogbookCommand.BeginMalfunction("leader-killed", List.of(NodeId.of(1))),
            new LogbookCommand.GiveCue("acknowledge"),
            new LogbookCommand.TakeHint("diagnose", 1),
            new LogbookCommand.Diagnose("leader-killed", List.of(NodeId.of(2))),
            new LogbookCommand.Housekeeping(true),
            new LogbookCommand.Hold(true),
            new LogbookCommand.Attend("Ada", true),
            new LogbookCommand.EndDrill(DrillEnd.DONE),
            new LogbookCommand.FinalScore(67, 70, true))
        .forEach(command -> facts.add(new Fact.CommandRequested(id, command, null, null)));
    facts.add(new Fact.CommandRequested(id, new KillNode(NodeId.of(1), 0), Actor.INSTRUCTOR, null));
    facts.add(new Fact.CommandRequested(id, referencePlays(), Actor.SCRIPT, null));
    return facts;
  }

  private static Command referencePlays() {
    PlayOutcome.Second second =
        new PlayOutcome.Second(
            new RequestCounts(60, 42, 0, 18, 0, 0, 0), 1, Map.of("checkout", 18L));
    PlayOutcome.Action restore =
        new PlayOutcome.Action(56_000, new OperatorCommand.RestoreBackup("latest", null));
    return new LogbookCommand.ReferencePlays(
        new PlayOutcome(
            List.of(), 0L, 60, 0, 0, 0, 0, List.of(), List.of("limit"), List.of(), List.of()),
        new PlayOutcome(
            List.of(second),
            250L,
            7,
            0,
            0,
            0,
            0,
            List.of(PlayOutcome.Irreversible.RESTORE),
            List.of(),
            List.of(NodeId.of(2)),
            List.of(restore)));
  }
}
