package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** Recordings of made-up drills. */
public final class DrillRecordings {
  private DrillRecordings() {}

  /** These trainees have arrived, and the leader has died. */
  public static DrillRun started(String... names) {
    DrillRun run = DrillRun.begun();
    for (String name : names) {
      run.trainee(new LogbookCommand.Attend(name, true));
    }
    return run.cue("serve")
        .cue("data")
        .pause(6_000)
        .leaderDies()
        .pause(1_500)
        .cue("acknowledge")
        .acknowledgeAll()
        .cue("diagnose")
        .pause(2_000);
  }

  /** Completes all remaining tasks. */
  public static DrillRun finish(DrillRun run) {
    return run.diagnosis(MalfunctionKind.LEADER_KILLED, 1)
        .cue("restore")
        .starts(1)
        .calm(3)
        .end(DrillEnd.DONE);
  }

  /** 70 of 70 points. */
  public static DrillRun perfect(String... names) {
    return finish(started(names));
  }

  /** 67 of 70 points, because of a wrong diagnosis. */
  public static DrillRun flawed(String... names) {
    return finish(started(names).diagnosis(MalfunctionKind.NODE_FROZEN, 2));
  }

  public static Path write(Path file, DrillRun run) throws IOException {
    return write(file, run.records());
  }

  public static Path write(Path file, List<FactRecord> records) throws IOException {
    Files.createDirectories(file.getParent());
    try (HistoryWriter writer = HistoryWriter.open(file, 10_000_000, UnaryOperator.identity())) {
      records.forEach(writer::onFact);
    }
    return file;
  }

  /** A shipped drill that is ended at once. */
  public static DrillRun abandoned(String drill, String name) {
    return abandoned(BuiltInDrills.load(drill), name);
  }

  public static DrillRun abandoned(Drill drill, String name) {
    return DrillRun.begun(drill.id(), drill.text(), 7)
        .trainee(new LogbookCommand.Attend(name, true))
        .end(DrillEnd.GIVEN_UP);
  }

  /** A malfunction of n3 whose fault ends after two seconds. */
  public static DrillRun withEndedFault(MalfunctionKind kind) {
    DrillRun run =
        DrillRun.begun()
            .script(new LogbookCommand.BeginMalfunction(kind.word(), List.of(NodeId.of(3))));
    return run.fault(3, FaultPhase.INJECTING)
        .pause(2_000)
        .fault(3, FaultPhase.COMPLETED)
        .pause(2_000)
        .end(DrillEnd.GIVEN_UP);
  }
}
