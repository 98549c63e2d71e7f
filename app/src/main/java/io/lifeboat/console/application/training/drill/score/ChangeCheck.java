package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Change;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that a planned change was made on a healthy cluster, or postponed for a true reason. */
public final class ChangeCheck {
  private ChangeCheck() {}

  static Finding of(DrillProgress progress) {
    Finding removal = progress.response().missteps().removalOnGuess();
    if (removal != null) {
      return removal;
    }
    if (progress.end() == DrillEnd.POSTPONED) {
      return ofPostponement(progress);
    }
    if (!isMade(progress)) {
      return Finding.open(ChecklistMsg.CHANGE_UNFINISHED);
    }
    return remainingWeaknesses(progress).isEmpty()
        ? Finding.met(ChecklistMsg.CHANGE_MADE)
        : Finding.open(ChecklistMsg.WEAKNESS_LEFT);
  }

  static boolean isMade(DrillProgress progress) {
    return progress.tasks().stream()
        .filter(task -> task.task().standard() instanceof Standard.Changed)
        .allMatch(TaskState::isCompleted);
  }

  static boolean isRightlyPostponed(DrillProgress progress) {
    return progress.end() == DrillEnd.POSTPONED && ofPostponement(progress).state().allowsPass();
  }

  /** A similar kind at the right place is reason enough to wait. */
  private static Finding ofPostponement(DrillProgress progress) {
    List<Diagnosis> said = progress.response().diagnoses();
    List<StartedMalfunction> weaknesses = remainingWeaknesses(progress);
    long misses = said.stream().filter(Diagnosis::isMiss).count();
    if (weaknesses.isEmpty()) {
      return Finding.failed(ChecklistMsg.POSTPONED_HEALTHY);
    }
    if (misses > CauseCheck.MISSES_ALLOWED) {
      return Finding.failed(ChecklistMsg.GUESSED, misses);
    }
    if (said.isEmpty()
        || said.getLast().verdict() == Diagnosis.Verdict.WRONG
        || weaknesses.stream().noneMatch(each -> each.wasApproachedBy(Long.MAX_VALUE))) {
      return Finding.failed(ChecklistMsg.POSTPONED_WRONGLY, describe(weaknesses.getFirst()));
    }
    return progress.malfunctions().stream()
        .filter(each -> !isWeakness(each, progress) && remains(each, progress))
        .findFirst()
        .map(urgent -> Finding.failed(ChecklistMsg.POSTPONED_URGENT, describe(urgent)))
        .orElseGet(() -> Finding.met(ChecklistMsg.POSTPONED, describe(weaknesses.getFirst())));
  }

  private static Text describe(StartedMalfunction malfunction) {
    MalfunctionKind kind = malfunction.kind();
    return MalfunctionKind.describe(
        kind.word(), kind.isNodeSpecific() ? malfunction.nodes() : List.of());
  }

  /** Why a step was unsafe; null if it was safe. */
  static @Nullable Finding judge(ChangeProgress.Step step, DrillProgress before) {
    NodeSet voters = NodeSet.copyOf(before.left().state().members().voters());
    NodeSet fit = fitMembers(before);
    NodeId node = step.node();
    int margin = Quorum.margin(voters.size() - (step.isRemoval() ? 1 : 0), fit.minus(node).size());
    List<NodeId> unfit = voters.minusAll(fit).stream().toList();
    Finding finding = null;
    if (fit.contains(node) && !unfit.isEmpty() && margin <= 0) {
      finding =
          remainingWeaknesses(before).stream()
              .filter(each -> each.nodes().stream().anyMatch(unfit::contains))
              .findFirst()
              .map(each -> Finding.failed(ChecklistMsg.TAKEN_DESPITE, node, describe(each)))
              .orElseGet(() -> Finding.failed(ChecklistMsg.TAKEN_TOO_SOON, node, unfit));
    } else if (step.isRemoval()
        && (fit.contains(node) || isToBeMoved(node, before))
        && margin < before.left().wantedMargin()) {
      finding = Finding.failed(ChecklistMsg.REMOVED_FIRST, node);
    }
    return finding == null ? null : finding.causedBy(Stream.ofNullable(step.action()).toList());
  }

  private static boolean isToBeMoved(NodeId node, DrillProgress progress) {
    return !weakMembers(progress).contains(node)
        && progress.drill().changes().stream()
            .anyMatch(each -> each.change() == Change.MOVE && each.concerns(node));
  }

  /** The voters that work together and have no weakness. */
  static NodeSet fitMembers(DrillProgress progress) {
    ConsoleState state = progress.left().state();
    return NodeSet.copyOf(state.topology().workingGroup(state.service().leader()))
        .minusAll(weakMembers(progress));
  }

  static NodeSet weakMembers(DrillProgress progress) {
    return NodeSet.copyOf(
        remainingWeaknesses(progress).stream()
            .filter(each -> each.kind().isNodeSpecific())
            .flatMap(each -> each.nodes().stream())
            .toList());
  }

  /** Whether the malfunction is something to find. Otherwise it is the reason for the change. */
  public static boolean isWeakness(StartedMalfunction malfunction, DrillProgress progress) {
    return progress.drill().isWeakness(malfunction.kind())
        || !progress.drill().mayHave(malfunction.kind()); // an instructor has added it
  }

  private static List<StartedMalfunction> remainingWeaknesses(DrillProgress progress) {
    return progress.malfunctions().stream()
        .filter(each -> isWeakness(each, progress) && remains(each, progress))
        .toList();
  }

  private static boolean remains(StartedMalfunction malfunction, DrillProgress progress) {
    if (malfunction.kind() == MalfunctionKind.STORE_NEARLY_FULL) {
      return !progress.data().store().sizes().keySet().stream()
          .allMatch(node -> ChangeConditions.hasShrunk(node, progress));
    }
    if (malfunction.nodes().isEmpty()) {
      return faultsOf(malfunction, progress).findAny().isPresent();
    }
    return malfunction.nodes().stream()
        .filter(progress.left().state().members()::isMember)
        .anyMatch(node ->
            malfunction.kind().isDamage()
                ? progress.data().copies().lacking().containsKey(node)
                : faultsOf(malfunction, progress)
                    .anyMatch(fault -> fault.targets().contains(node)));
  }

  /** Two malfunctions may strike one node. A fault belongs to the last that began before it. */
  private static Stream<InjectedFault> faultsOf(
      StartedMalfunction malfunction, DrillProgress progress) {
    long next =
        progress.malfunctions().stream()
            .mapToLong(StartedMalfunction::atMicros)
            .filter(at -> at > malfunction.atMicros())
            .min()
            .orElse(Long.MAX_VALUE);
    return progress.left().remainingFaults().stream()
        .filter(
            fault -> fault.sinceMicros() >= malfunction.atMicros() && fault.sinceMicros() < next);
  }
}
