package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.text.BilingualText;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a {@link RecordingSummary} that depends only on the lines, and so can be kept. */
record RecordingContent(
    @Nullable Instant startedAt,
    long facts,
    long lengthMicros,
    int nodes,
    @Nullable Long seed,
    long leaderChanges,
    long faults,
    @Nullable Fault firstFault,
    long bookmarks,
    boolean hasNotes,
    @Nullable BilingualText drill,
    String trainees,
    HistoryEnd end,
    boolean shortOfSpace,
    @Nullable Damage damage) {

  record Fault(FaultKind kind, List<NodeId> targets) {}

  RecordingSummary toSummary(Path file, long bytes, SideNotes notes, boolean fresh) {
    return new RecordingSummary(
        file,
        notes.title(),
        startedAt,
        bytes,
        facts,
        lengthMicros,
        nodes,
        seed,
        leaderChanges,
        faults,
        firstFault == null ? null : FaultKindNames.noun(firstFault.kind(), firstFault.targets()),
        bookmarks + notes.bookmarkCount(),
        hasNotes,
        drill,
        trainees,
        end,
        shortOfSpace,
        damage,
        fresh);
  }
}
