package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.console.application.state.MalfunctionKind;

/** Which keys hold the clients' data in a drill. All others are the trainee's. */
public final class DrillKeys {
  private DrillKeys() {}

  /** Whether the load or a job writes the key, so that the trainee has no right value for it. */
  public static boolean belongsToClients(String key, Drill drill) {
    return Fact.KeysDeleted.isLoadKey(key)
        || (drill.needsTerminal() && key.equals(Fact.KeysDeleted.REPORT_KEY))
        || (key.startsWith(NemesisCommand.GrowStore.PREFIX)
            && (drill.mayHave(MalfunctionKind.STORE_GROWTH) || drill.isPlannedChange()));
  }

  public static boolean holdsData(String key, Drill drill) {
    return belongsToClients(key, drill) || drill.rightValue(key).isPresent();
  }

  /** Whether an answer or a cure may have to write the key. Its last value counts then. */
  public static boolean mayBeWritten(String key, Drill drill) {
    return drill.tasks().stream().anyMatch(task -> asksFor(key, task.standard()))
        || drill.malfunctions().stream()
            .flatMap(pool -> pool.of().stream())
            .filter(each -> each.kind() == MalfunctionKind.BAD_WRITE)
            .flatMap(each -> each.steps().stream())
            .anyMatch(step ->
                step.action() instanceof StepAction.Fixed(OperatorCommand.ClientWrite write)
                    && write.key().equals(key));
  }

  private static boolean asksFor(String key, Standard standard) {
    return (standard instanceof Standard.KeyHas has && has.key().equals(key))
        || (standard instanceof Standard.KeyNames names && names.key().equals(key));
  }
}
