package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.degradation.control.DegradationController;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SecurityPolicy;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out commands for the switches of the tolerance level and of degradation.
 *
 * @param switchesOn may be read on any thread
 */
record SwitchCommands(
    ClusterContext context,
    Set<SwitchName> switchesOn,
    DegradationController degradation,
    SecurityPolicy security) {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchCommands.class);

  CompletableFuture<Outcome> set(CommandId id, SwitchCommand command) {
    return switch (command) {
      case SwitchCommand.SetSwitch(SwitchName name, boolean on) -> {
        set(id, name, on);
        if (name == SwitchName.SCHEDULED_BACKUP) {
          storeBackupSchedule(on);
        }
        yield Outcomes.ok();
      }
      case SwitchCommand.ForceSwitch c -> degradation.forceSwitch(id, c);
      case SwitchCommand.ChooseLevel c -> degradation.chooseLevel(id, c);
      case SwitchCommand.ActivatePolicy c -> degradation.activate(id, c);
      case SwitchCommand.SetTolerance(ToleranceLevel level) -> {
        Optional<Explanation> fixed = NotOffered.endOfTls(context.config.engine());
        if (fixed.isPresent() && context.config.tolerance().isSecure()) {
          yield Outcomes.fail(FailReason.WRONG_STATE, fixed.get());
        }
        try {
          security.setEnabled(level.usesTls(context.config.hosting().placement()));
        } catch (IOException e) {
          yield Outcomes.fail(FailReason.UNSAFE, Outcomes.reasonOf(e));
        }
        try {
          context.data.storeTolerance(level);
        } catch (IOException e) {
          LOG.error("The next start will not know the level {}: {}", level, e.toString());
        }
        storeBackupSchedule(false); // the level decides again
        Set<SwitchName> wanted = NotOffered.switchesOf(context.config.engine(), level);
        for (SwitchName name : SwitchName.ofCluster()) {
          if (wanted.contains(name) != switchesOn.contains(name)) {
            set(id, name, wanted.contains(name));
          }
        }
        context.publish(new Fact.ToleranceChanged(level), id);
        degradation.setStrategies(level.strategies());
        yield Outcomes.ok();
      }
    };
  }

  private void storeBackupSchedule(boolean on) {
    try {
      context.data.storeBackupSchedule(on);
    } catch (IOException e) {
      LOG.error("The next start will not know whether backups are scheduled: {}", e.toString());
    }
  }

  private void set(CommandId id, SwitchName name, boolean on) {
    if (on) {
      switchesOn.add(name);
    } else {
      switchesOn.remove(name);
    }
    context.publish(new Fact.SwitchChanged(name, on), id);
  }
}
