package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The trainee's diagnosis.
 *
 * @param malfunction the kind that the trainee chose
 * @param objection what speaks against it, and where that is on screen; null if it is right
 * @param name the person, in an exercise
 */
public record Diagnosis(
    String malfunction,
    List<NodeId> nodes,
    long atMicros,
    Verdict verdict,
    @Nullable Text objection,
    @Nullable String name) {

  public Diagnosis {
    nodes = List.copyOf(nodes);
  }

  /** How well a diagnosis fits. */
  public enum Verdict {
    RIGHT,
    /** It is true, but not the whole malfunction. */
    INCOMPLETE,
    /** It names the right place and a similar kind. */
    NEAR,
    WRONG
  }

  public boolean right() {
    return verdict == Verdict.RIGHT;
  }

  boolean isMiss() {
    return verdict == Verdict.NEAR || verdict == Verdict.WRONG;
  }
}
