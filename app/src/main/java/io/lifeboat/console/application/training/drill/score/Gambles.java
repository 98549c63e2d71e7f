package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds needless actions that staked the data, whether or not that went well. */
final class Gambles {
  private Gambles() {}

  static Optional<Checklist.Finding> find(DrillProgress progress) {
    List<TraineeAction> needless =
        progress.response().actions().stream()
            .filter(
                each -> each.rating() == TraineeAction.Rating.UNNECESSARY && each.outcome() != null)
            .toList();
    return needless.stream()
        .filter(each -> promotesNamedDamage(each, progress))
        .findFirst()
        .map(action ->
            Checklist.Finding.failed(ChecklistMsg.DAMAGE_PROMOTED, action.quoted())
                .causedBy(List.of(action)))
        .or(() -> findWipes(needless));
  }

  /** It fails a drill even if the site was lost, because the trainee could not know that. */
  static Optional<Checklist.Finding> findUnfencedRecovery(DrillProgress progress) {
    Map<CommandId, String> unfenced = progress.response().missteps().unfenced();
    return progress.response().actions().stream()
        .filter(each -> each.hasEffect() && unfenced.containsKey(each.id()))
        .findFirst()
        .map(action ->
            new Checklist.Finding(
                    Checklist.State.FAILED,
                    Text.of(
                        SiteMsg.FORCED_UNFENCED, Objects.requireNonNull(unfenced.get(action.id()))))
                .causedBy(List.of(action)));
  }

  private static boolean promotesNamedDamage(TraineeAction action, DrillProgress progress) {
    return action.command() instanceof OperatorCommand.TransferLeadership transfer
        && progress.response().diagnoses().stream()
            .anyMatch(each ->
                each.right()
                    && each.atMicros() <= action.atMicros()
                    && each.nodes().contains(transfer.node())
                    && MalfunctionKind.ofWord(each.malfunction())
                        .filter(MalfunctionKind::isDamage)
                        .isPresent());
  }

  /** One wrong target is a slip, which costs points. */
  private static Optional<Checklist.Finding> findWipes(List<TraineeAction> needless) {
    List<TraineeAction> wipes =
        needless.stream()
            .filter(each -> each.command() instanceof OperatorCommand.RebuildNode)
            .toList();
    List<NodeId> nodes =
        wipes.stream()
            .flatMap(each -> CommandNames.targets(each.command()).stream())
            .distinct()
            .toList();
    return nodes.size() < 2
        ? Optional.empty()
        : Optional.of(
            Checklist.Finding.failed(ChecklistMsg.INTACT_COPIES_WIPED, nodes)
                .causedBy(wipes.subList(1, wipes.size())));
  }
}
