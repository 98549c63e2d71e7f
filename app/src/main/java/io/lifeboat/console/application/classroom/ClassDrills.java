package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which drills may run on another person's machine. Both ends of a class check this. */
public final class ClassDrills {
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]+");

  private ClassDrills() {}

  /** Why a trainee's console would refuse the drill; null if it would run it. */
  public static @Nullable Text refusalReason(Drill drill, long seed) {
    if (DrillCluster.config(drill, seed).isEmpty()) {
      return Text.of(DrillMsg.NOTE_NO_POLICY, String.valueOf(drill.initialCluster().policy()));
    }
    boolean namesPath =
        Stream.concat(
                drill.preparation().stream(),
                drill.selectMalfunctions(seed).stream().flatMap(each -> each.steps().stream()))
            .anyMatch(ClassDrills::namesPath);
    return namesPath ? Text.of(ClassMsg.DRILL_WITH_PATH) : null;
  }

  /** The name of a backup may also be the path of any folder. */
  private static boolean namesPath(Step step) {
    return switch (step.action()) {
      case StepAction.Fixed(OperatorCommand.VerifyBackup(String name)) -> !isPlain(name);
      case StepAction.Fixed(OperatorCommand.RestoreBackup(String name, _)) -> !isPlain(name);
      default -> false;
    };
  }

  private static boolean isPlain(String name) {
    return PLAIN_NAME.matcher(name).matches();
  }
}
