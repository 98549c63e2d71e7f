package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Change;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.ChangeProgress.Baseline;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the members that a planned change has not reached yet. */
record ChangeConditions(Standard.Changed asks, ConsoleState now, DrillProgress progress) {
  private static final KeysByName<Change> MISSING =
      KeysByName.of(Change.class, DrillMsg.class, "unchanged-*");

  Optional<Text> findMissing() {
    if (asks.change() == Change.SPREAD) {
      List<String> needed = now.sites().neededSites().stream().map(Site::name).toList();
      return Optional.of(MISSING.text(Change.SPREAD, needed)).filter(_ -> !needed.isEmpty());
    }
    Baseline before = progress.change().baseline();
    List<NodeId> unchanged =
        now.members().all().stream()
            .filter(node -> asks.concerns(node) && (before == null || !isChanged(node, before)))
            .sorted()
            .toList();
    if (!unchanged.isEmpty()) {
      return Optional.of(MISSING.text(asks.change(), unchanged, asks.flag()));
    }
    boolean isClusterOld =
        asks.change() == Change.UPGRADE
            && asks.nodes().isEmpty()
            && before != null
            && Objects.equals(external().clusterVersion(), before.clusterVersion());
    return isClusterOld ? Optional.of(Text.of(DrillMsg.MISSING_VERSION)) : Optional.empty();
  }

  private boolean isChanged(NodeId node, Baseline before) {
    return switch (asks.change()) {
      case RESTART -> progress.change().started().contains(node);
      case MOVE, SPREAD -> false;
      case FLAG ->
          external()
              .settingsOf(node)
              .filter(each -> each.flags().contains(asks.flag()))
              .isPresent();
      case DEFRAGMENT -> hasShrunk(node, progress);
      case RENEW -> isRenewed(node, before);
      case UPGRADE -> {
        String runs = external().memberVersions().get(node);
        String was = before.clusterVersion();
        yield runs != null && was != null && !minorVersion(runs).equals(minorVersion(was));
      }
    };
  }

  /** Whether its database has at most half the size that the largest had before the change. */
  static boolean hasShrunk(NodeId node, DrillProgress progress) {
    Baseline before = progress.change().baseline();
    Fact.StoreMeasured size = progress.data().store().sizes().get(node);
    return before != null && size != null && 2 * size.bytes() <= before.storeBytes();
  }

  /** The fault of an expiring certificate ends only when clients accept the new one. */
  private boolean isRenewed(NodeId node, Baseline before) {
    long untilMillis = before.certifiedUntilMillis().getOrDefault(node, 0L);
    return now.run()
            .deployment()
            .certificateOf(node)
            .filter(each -> each.untilMillis() > untilMillis)
            .isPresent()
        && progress.left().remainingFaults().stream()
            .noneMatch(
                fault -> fault.kind() == FaultKind.CERTIFICATE && fault.targets().contains(node));
  }

  private static String minorVersion(String version) {
    return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
  }

  private ExternalState external() {
    return now.run().deployment().external();
  }
}
