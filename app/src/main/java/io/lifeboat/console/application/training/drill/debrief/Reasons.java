package io.lifeboat.console.application.training.drill.debrief;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.ChangeCheck;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.Evidence;
import io.lifeboat.console.application.training.drill.score.ObservedStore;
import io.lifeboat.console.application.training.drill.score.OtherTeam;
import io.lifeboat.console.application.training.drill.score.StartedMalfunction;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Why a drill ended as it did, beyond its verdict.
 *
 * @param decision what decided it; null if the verdict says it all
 * @param evidence how one could tell each malfunction
 * @param transcript the commands and output to which the evidence refers
 */
public record Reasons(@Nullable Text decision, List<Text> evidence, List<String> transcript) {
  private static final KeysByName<MalfunctionKind> UNLIKE =
      KeysByName.of(MalfunctionKind.class, EvidenceMsg.class, "unlike-*");

  public Reasons {
    evidence = List.copyOf(evidence);
    transcript = List.copyOf(transcript);
  }

  static Reasons of(DrillProgress progress, DrillScore score) {
    Text decision =
        score.end() == null ? null : score.passed() ? ofPass(progress) : ofFailure(progress, score);
    boolean isPlanned = progress.drill().isPlannedChange();
    List<Text> evidence =
        IntStream.range(0, progress.malfunctions().size())
            .filter(each ->
                !isPlanned || ChangeCheck.isWeakness(progress.malfunctions().get(each), progress))
            .mapToObj(each -> describeEvidence(each, progress))
            .toList();
    return new Reasons(
        decision,
        isPlanned && evidence.isEmpty() ? List.of(Text.of(EvidenceMsg.NO_WEAKNESS)) : evidence,
        progress.malfunctions().stream()
            .filter(each -> !isPlanned || ChangeCheck.isWeakness(each, progress))
            .flatMap(each -> progress.evidence().outputs().transcriptOf(each).stream())
            .toList());
  }

  private static Text ofPass(DrillProgress progress) {
    if (progress.end() == DrillEnd.POSTPONED) {
      return Text.of(DrillMsg.DECIDED_BY_POSTPONING);
    }
    List<ObservedStore.Change> observed = progress.data().store().changes();
    // The trainee's last step in a terminal may have left no trace.
    DrillMsg lastSeen =
        progress.drill().needsTerminal()
            ? DrillMsg.DECIDED_IN_TERMINAL
            : DrillMsg.DECIDED_BY_REPAIR;
    Optional<Text> lastStep =
        progress.response().actions().reversed().stream()
            .filter(each ->
                each.hasEffect()
                    && (observed.isEmpty() || each.atMicros() >= observed.getLast().atMicros()))
            .findFirst()
            .map(each -> Text.of(lastSeen, each.quoted(), progress.time().clock(each.atMicros())));
    if (lastStep.isPresent()) {
      return lastStep.get();
    }
    if (!observed.isEmpty() && OtherTeam.remainingMicros(progress).isEmpty()) {
      return Text.of(
          DrillMsg.DECIDED_IN_TERMINAL,
          observed.getLast().words(),
          progress.time().clock(observed.getLast().atMicros()));
    }
    return Text.of(
        OtherTeam.remainingMicros(progress).isPresent()
            ? DrillMsg.DECIDED_BY_TEAM
            : DrillMsg.DECIDED_BY_CHECKLIST);
  }

  private static @Nullable Text ofFailure(DrillProgress progress, DrillScore score) {
    if (score.disqualification() == null) {
      return score.lines().stream()
          .filter(line -> line.kind() != DrillScore.Kind.RECORDED && line.points() < line.of())
          .max(Comparator.comparingInt(line -> line.of() - line.points()))
          .map(line ->
              Text.of(
                  DrillMsg.DECIDED_BY_POINTS, describe(line, progress), line.of() - line.points()))
          .orElse(null);
    }
    List<CommandId> culprits =
        score.checklist().unmet().limit(1).flatMap(item -> item.culprits().stream()).toList();
    return progress.response().actions().stream()
        .filter(each -> culprits.contains(each.id()))
        .findFirst()
        .map(each ->
            Text.of(
                DrillMsg.DECIDED_BY_ACTION, each.quoted(), progress.time().clock(each.atMicros())))
        .or(() ->
            progress
                .data()
                .maskingWrite()
                .map(write ->
                    Text.of(
                        DrillMsg.DECIDED_BY_WRITE,
                        write.words(),
                        progress.time().clock(write.atMicros()))))
        .orElse(null);
  }

  private static Text describe(DrillScore.Line line, DrillProgress progress) {
    return progress.drill().tasks().stream()
        .filter(task -> line.kind() == DrillScore.Kind.TASK && task.id().equals(line.subject()))
        .findFirst()
        .map(task -> Text.of(ChecklistMsg.BY_ACTION, task.cue().words()))
        .orElse(line.why());
  }

  private static Text describeEvidence(int position, DrillProgress progress) {
    StartedMalfunction malfunction = progress.malfunctions().get(position);
    MalfunctionKind kind = malfunction.kind();
    Text what =
        MalfunctionKind.describe(
                kind.word(), kind.isNodeSpecific() ? malfunction.nodes() : List.of())
            .capitalised();
    if (!progress.evidence().outputs().transcriptOf(malfunction).isEmpty()) {
      boolean stillRan = kind == MalfunctionKind.DISK_WIPED && progress.drill().isPlannedChange();
      // One sentence introduces the commands for all faults.
      boolean isLast =
          progress.malfunctions().stream()
              .skip(position + 1L)
              .allMatch(each -> progress.evidence().outputs().transcriptOf(each).isEmpty());
      return Text.of(
          isLast || progress.drill().isPlannedChange()
              ? EvidenceMsg.IN_TERMINAL
              : EvidenceMsg.IN_TERMINAL_EARLIER,
          what,
          stillRan ? Text.of(EvidenceMsg.RAN_WITHOUT_LOG) : UNLIKE.text(kind));
    }
    Evidence.Clue clue = progress.evidence().clues().get(position);
    if (clue == null && kind == MalfunctionKind.FILE_DAMAGE && progress.drill().isPlannedChange()) {
      return Text.of(EvidenceMsg.NOT_SCANNED, what);
    }
    if (clue == null) {
      return Text.of(
          kind.isDamage() && kind.family() == MalfunctionKind.Family.DATA
              ? EvidenceMsg.NOT_COMPARED
              : EvidenceMsg.NONE,
          what);
    }
    return Text.of(
        EvidenceMsg.LINE,
        what,
        progress.time().clock(clue.atMicros()),
        clue.words(),
        UNLIKE.text(kind));
  }
}
