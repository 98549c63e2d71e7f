package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One step on the way from the last injected damage to its repair. */
record DamageStep(ReplicasMsg name, Text detail, boolean isDone) {
  static List<DamageStep> all(ConsoleState state) {
    DamageProgress progress = state.detection().replicas().damage();
    if (progress == null) {
      return Stream.of(
              ReplicasMsg.STEP_CHANGED,
              ReplicasMsg.STEP_FOUND,
              ReplicasMsg.STEP_OUTVOTED,
              ReplicasMsg.STEP_REPAIRED)
          .map(name -> new DamageStep(name, Text.of(ReplicasMsg.PLAIN, ""), false))
          .toList();
    }
    InjectedDamage damage = progress.damage();
    boolean isRepairing = state.isUnderRepair(damage.node());
    boolean isOver =
        progress.repairedMicros() != null
            || (!isRepairing && !state.topology().suspects().contains(damage.node()));
    List<DamageStep> steps = new ArrayList<>();
    ReplicasMsg first =
        switch (damage.kind()) {
          case FILES -> ReplicasMsg.STEP_DAMAGED;
          case WIPED_DISK -> ReplicasMsg.STEP_WIPED;
          default -> ReplicasMsg.STEP_CHANGED;
        };
    steps.add(new DamageStep(first, Text.of(ReplicasMsg.ON_NODE, damage.node()), true));
    steps.add(
        timed(
            ReplicasMsg.STEP_FOUND,
            progress.foundMicros(),
            damage,
            isOver ? ReplicasMsg.SKIPPED : whyNotFound(state, damage)));
    if (damage.isInMemory()) {
      steps.add(outvoted(state, progress.vote(), isOver));
    }
    ReplicasMsg open = isRepairing ? ReplicasMsg.REPAIRING : ReplicasMsg.NOT_YET;
    steps.add(
        timed(
            ReplicasMsg.STEP_REPAIRED,
            progress.repairedMicros(),
            damage,
            isOver ? ReplicasMsg.WITHOUT_REPAIR : open));
    return List.copyOf(steps);
  }

  private static ReplicasMsg whyNotFound(ConsoleState state, InjectedDamage damage) {
    if (state.node(damage.node()).filter(ObservedNode::canParticipate).isEmpty()) {
      return ReplicasMsg.NEXT_START;
    }
    if (!state.run().engine().has(EngineKind.Trait.READABLE_FILES)) {
      return ReplicasMsg.NOT_YET;
    }
    return state.switchesOn().contains(SwitchName.SCRUBBING)
        ? ReplicasMsg.NEXT_SCAN
        : ReplicasMsg.SCANS_OFF;
  }

  private static DamageStep timed(
      ReplicasMsg name, @Nullable Long atMicros, InjectedDamage damage, ReplicasMsg whyNot) {
    return atMicros == null
        ? new DamageStep(name, Text.of(whyNot), false)
        : new DamageStep(
            name,
            Text.of(ReplicasMsg.AFTER, Duration.ofNanos((atMicros - damage.atMicros()) * 1_000)),
            true);
  }

  private static DamageStep outvoted(
      ConsoleState state, Fact.@Nullable ReplicasDiffer vote, boolean isOver) {
    if (vote != null) {
      int wrong = vote.suspects().size();
      int all = vote.groups().stream().mapToInt(group -> group.nodes().size()).sum();
      // A value that was outvoted stays wrong, however many replicas hold it later.
      Text count =
          all > 2 * wrong
              ? Text.of(ReplicasMsg.VOTES, all - wrong, wrong)
              : Text.of(ReplicasMsg.VOTED_EARLIER);
      return new DamageStep(ReplicasMsg.STEP_OUTVOTED, count, true);
    }
    ReplicasMsg open =
        state.detection().isUndecided() ? ReplicasMsg.NO_MAJORITY : ReplicasMsg.NOT_YET;
    return new DamageStep(
        ReplicasMsg.STEP_OUTVOTED, Text.of(isOver ? ReplicasMsg.SKIPPED : open), false);
  }
}
