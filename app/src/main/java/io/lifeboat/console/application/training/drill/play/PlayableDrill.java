package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A drill as its trainee plays it, here or on another machine. */
public interface PlayableDrill {
  @Nullable DrillStatus status();

  /** Puts the name of the person who plays into the recording. */
  void setTrainee(String name);

  void takeHint(String task);

  void diagnose(MalfunctionKind kind, List<NodeId> nodes);

  /** Ends a planned change, with this diagnosis as the reason. */
  void postpone(MalfunctionKind kind, List<NodeId> nodes);

  void giveUp();
}
