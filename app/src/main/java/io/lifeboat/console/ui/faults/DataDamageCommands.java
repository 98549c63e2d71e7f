package io.lifeboat.console.ui.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.ApplyWrongly;
import io.lifeboat.cluster.command.NemesisCommand.ChangeState;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.WipeDisk;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import java.util.Map;

/** Builds the command for a form that damages a copy of the data. */
final class DataDamageCommands {
  private DataDamageCommands() {}

  static Command of(FaultForm form, NodeId node, Map<Parameter, Double> n) {
    boolean evenIfLast = form.evenIfLast();
    return switch (form.type()) {
      case FLIP_BITS -> damageFilesCommand(node, FileDamage.FLIP_BITS, n, evenIfLast);
      case TRUNCATE_TAIL -> damageFilesCommand(node, FileDamage.TRUNCATE_TAIL, n, evenIfLast);
      case ZERO_PAGE -> damageFilesCommand(node, FileDamage.ZERO_PAGE, n, evenIfLast);
      case MISDIRECT -> damageFilesCommand(node, FileDamage.MISDIRECT_RECORD, n, evenIfLast);
      case CORRUPT_SNAPSHOT -> damageFilesCommand(node, FileDamage.CORRUPT_SNAPSHOT, n, evenIfLast);
      case CORRUPT_HEADER -> damageFilesCommand(node, FileDamage.CORRUPT_HEADER, n, evenIfLast);
      case CORRUPT_VOTE -> damageFilesCommand(node, FileDamage.CORRUPT_VOTE, n, evenIfLast);
      case WIPE_DISK -> new WipeDisk(node, evenIfLast);
      case CHANGE_STATE -> ChangeState.ofPrice(node, evenIfLast);
      case APPLY_WRONGLY -> new ApplyWrongly(node, evenIfLast);
      default -> throw new IllegalArgumentException(form.type() + " damages no data");
    };
  }

  private static DamageFiles damageFilesCommand(
      NodeId node, FileDamage damage, Map<Parameter, Double> n, boolean evenIfLast) {
    long index = Math.round(n.getOrDefault(Parameter.INDEX, 0.0));
    int bits = (int) Math.round(n.getOrDefault(Parameter.BITS, 1.0));
    return new DamageFiles(node, damage, index, bits, evenIfLast);
  }
}
