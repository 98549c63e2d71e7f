package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;

/** What an operator sees before confirming a quorum recovery. */
@FunctionalInterface
public interface LossPreview {
  /** How many committed entries are announced as lost after these facts. */
  long lostEntries(List<FactRecord> before, NodeId survivor);
}
