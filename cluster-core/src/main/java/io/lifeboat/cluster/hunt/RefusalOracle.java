package io.lifeboat.cluster.hunt;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds a command that failed, which promises no effect, and caused a change before or after. */
final class RefusalOracle {
  private RefusalOracle() {}

  static List<Symptom> judge(List<FactRecord> facts) {
    Map<CommandId, Command> commands = new HashMap<>();
    Map<String, CommandId> injectors = new HashMap<>();
    ListMultimap<CommandId, Fact> changes = ArrayListMultimap.create();
    Set<NodeId> exited = new HashSet<>();
    List<Fact.CommandCompleted> refusals = new ArrayList<>();
    for (FactRecord record : facts) {
      CommandId cause = record.cause();
      if (record.fact() instanceof Fact.NodeDied f) {
        exited.add(f.node());
      } else if (record.fact() instanceof Fact.NodeStarted f) {
        exited.remove(f.node());
      }
      if (record.fact() instanceof Fact.CommandRequested f) {
        commands.put(f.id(), f.command());
      } else if (record.fact() instanceof Fact.CommandCompleted f
          && f.outcome() instanceof Outcome.Fail) {
        refusals.add(f);
        if (isStart(commands.get(f.id()))) {
          // A process that has exited by itself leaves its node down, as the start found it.
          changes
              .get(f.id())
              .removeIf(each -> each instanceof Fact.NodeStarted s && exited.contains(s.node()));
        }
      } else if (cause != null && record.fact() instanceof Fact.FaultChanged f) {
        boolean own = injectors.computeIfAbsent(f.id(), _ -> cause).equals(cause);
        if (f.phase() == (own ? FaultPhase.VERIFIED : FaultPhase.COMPLETED)) {
          changes.put(cause, f);
        }
      } else if (cause != null && isChange(record.fact(), commands.get(cause))) {
        changes.put(cause, record.fact());
      }
    }
    List<Symptom> symptoms = new ArrayList<>();
    for (Fact.CommandCompleted refusal : refusals) {
      if (changes.containsKey(refusal.id())) {
        Fact change = changes.get(refusal.id()).getFirst();
        Command command = commands.get(refusal.id());
        String name = command == null ? "" : command.getClass().getSimpleName();
        symptoms.add(
            Symptom.of(
                Symptom.Kind.REFUSAL_HAD_EFFECT,
                name,
                "%s (%s) caused %s, and failed: %s"
                    .formatted(name, refusal.id(), describe(change), refusal.outcome().detail())));
      }
    }
    return symptoms;
  }

  private static boolean isStart(@Nullable Command command) {
    return command instanceof OperatorCommand.StartNode
        || command instanceof OperatorCommand.StartWithFlags;
  }

  /** A scan and a quarantine are no changes: they report what was there before. */
  private static boolean isChange(Fact fact, @Nullable Command command) {
    return switch (fact) {
      // Active faults extend to the links of a new name, even if that node never joins.
      case Fact.LinkCut _, Fact.LinkDisturbed _ -> command instanceof NemesisCommand;
      case Fact.NodeStarted _,
          Fact.NodeStopped _,
          Fact.NodeKilled _,
          Fact.NodeFrozen _,
          Fact.NodeUnfrozen _,
          Fact.NodeRemoved _,
          Fact.ConfigurationChanged _,
          Fact.QuorumRecovered _,
          Fact.LinkHealed _,
          Fact.LogCompacted _,
          Fact.BackupRestored _,
          Fact.SwitchChanged _,
          Fact.ToleranceChanged _,
          Fact.PolicyActivated _ ->
          true;
      default -> false;
    };
  }

  private static String describe(Fact change) {
    return change instanceof Fact.FaultChanged f
        ? "the fault %s on %s to be %s"
            .formatted(Json.externalName(f.fault()), f.targets(), Json.externalName(f.phase()))
        : change.toString();
  }
}
