package io.lifeboat.console.application.training.drill.trainee;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The people who have given their names, in the order of their arrival.
 *
 * @param trainees those who are present, and those who left after the drill had started
 */
public record Attendance(List<String> trainees) {
  public static final Attendance NONE = new Attendance(List.of());

  private static final int MAX_TRAINEES = 64;

  public Attendance {
    trainees = List.copyOf(trainees);
  }

  public Attendance next(FactRecord record, boolean hasStarted) {
    if (!(record.fact() instanceof Fact.CommandRequested request)
        || !(request.command() instanceof LogbookCommand.Attend(String name, boolean present))) {
      return this;
    }
    List<String> next = new ArrayList<>(trainees);
    // An entry that a named person submits changes that person's name.
    next.remove(request.name());
    if (present && !next.contains(name) && next.size() < MAX_TRAINEES) {
      next.add(name);
    } else if (!present && !hasStarted) {
      next.remove(name);
    }
    return new Attendance(next);
  }

  /** Whether several people shared the cluster, so that the score belongs to all of them. */
  public boolean isTeam() {
    return trainees.size() > 1;
  }
}
