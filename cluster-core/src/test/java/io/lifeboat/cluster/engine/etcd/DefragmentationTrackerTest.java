package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefragmentationTrackerTest {
  private final DefragmentationTracker tracker = new DefragmentationTracker();

  private List<NodeId> log(int node, String seconds, String verb) {
    return tracker.onLogLine(
        NodeId.of(node),
        "{\"level\":\"info\",\"ts\":\"2027-01-05T07:47:"
            + seconds
            + "\",\"caller\":\"v3rpc/maintenance.go:90\",\"msg\":\""
            + verb
            + " defragment\"}");
  }

  private List<NodeId> defragment(int node, String from, String to) {
    assertThat(log(node, from, "starting")).isEmpty();
    return log(node, to, "finished");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Z", "123Z", "+0800", "456-0500"})
  void overlapIsFoundOnceForEachMemberAlthoughLogsAreReadInTurn(String end) {
    assertThat(defragment(1, "10.100" + end, "10.150" + end)).isEmpty();
    assertThat(defragment(2, "10.090" + end, "10.110" + end))
        .containsExactly(NodeId.of(1), NodeId.of(2));
    assertThat(defragment(3, "10.105" + end, "10.200" + end)).containsExactly(NodeId.of(3));
  }

  @Test
  void oneAtATimeIsNoOverlapAlthoughLinesInterleave() {
    log(1, "10.100Z", "starting");
    log(2, "10.150Z", "starting");

    assertThat(log(1, "10.150Z", "finished")).isEmpty();
    assertThat(log(2, "10.200Z", "finished")).isEmpty();
  }

  @Test
  void nextEndpointAfterTimeoutIsNoOverlap() {
    assertThat(defragment(2, "15.000Z", "15.100Z")).isEmpty();
    assertThat(defragment(1, "10.000Z", "17.000Z")).isEmpty();
  }
}
