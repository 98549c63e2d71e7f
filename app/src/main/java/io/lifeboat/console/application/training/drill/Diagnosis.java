package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;

/**
 * The trainee's diagnosis.
 *
 * @param malfunction the kind that the trainee chose
 */
public record Diagnosis(String malfunction, List<NodeId> nodes, long atMicros, boolean right) {
  public Diagnosis {
    nodes = List.copyOf(nodes);
  }
}
