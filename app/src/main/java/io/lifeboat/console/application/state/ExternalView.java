package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What only a cluster of an external engine reports.
 *
 * @param setUp null with other engines
 * @param keys those under {@link Fact.KeysObserved#PREFIX}
 * @param origin what the cluster continued from when its history last restarted, or null
 */
public record ExternalView(
    Fact.@Nullable MembersSetUp setUp,
    Map<String, String> keys,
    boolean isOutOfSpace,
    @Nullable HistoryOrigin origin) {
  public static final ExternalView NONE = new ExternalView(null, Map.of(), false, null);

  /** The view after a fact; the same one if the fact does not concern it. */
  public ExternalView next(Fact fact) {
    return switch (fact) {
      case Fact.MembersSetUp f -> new ExternalView(f, keys, isOutOfSpace, origin);
      case Fact.KeysObserved f -> new ExternalView(setUp, f.values(), isOutOfSpace, origin);
      case Fact.SpaceAlarm f -> new ExternalView(setUp, keys, f.raised(), origin);
      case Fact.HistoryRestarted f -> new ExternalView(setUp, keys, isOutOfSpace, f.origin());
      default -> this;
    };
  }

  public Optional<MemberSettings> settingsOf(NodeId node) {
    return setUp == null
        ? Optional.empty()
        : setUp.nodes().stream().filter(each -> each.node().equals(node)).findFirst();
  }
}
