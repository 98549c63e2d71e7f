package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.network.LinkMatrix;
import io.lifeboat.cluster.node.ClusterContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Changes the matrix of links, and reports what that does to each link. */
final class LinkChanges {
  private LinkChanges() {}

  static void update(
      ClusterContext cluster, UnaryOperator<LinkMatrix> change, @Nullable CommandId cause) {
    LinkMatrix before = cluster.network.matrix();
    cluster.network.updateMatrix(change);
    LinkMatrix after = cluster.network.matrix();
    after.cutLinks().stream()
        .filter(link -> !before.cutLinks().contains(link))
        .sorted()
        .forEach(link -> cluster.publish(new Fact.LinkCut(link.from(), link.to()), cause));
    List<Link> healed =
        before.cutLinks().stream()
            .filter(link -> !after.cutLinks().contains(link))
            .sorted()
            .toList();
    healed.forEach(link -> cluster.publish(new Fact.LinkHealed(link.from(), link.to()), cause));
    boolean eased =
        publishDisturbances(cluster, before.disturbances(), after.disturbances(), cause);
    if (!healed.isEmpty() || eased) {
      cluster.retryUnreachableMembers();
    }
  }

  /** Reports the links whose faults changed; true when a fault ended. */
  private static boolean publishDisturbances(
      ClusterContext cluster,
      Map<Link, List<LinkDisturbance>> before,
      Map<Link, List<LinkDisturbance>> after,
      @Nullable CommandId cause) {
    Set<Link> links = new TreeSet<>(before.keySet());
    links.addAll(after.keySet());
    boolean eased = false;
    for (Link link : links) {
      List<LinkDisturbance> was = before.getOrDefault(link, List.of());
      List<LinkDisturbance> is = after.getOrDefault(link, List.of());
      if (!was.equals(is)) {
        cluster.publish(new Fact.LinkDisturbed(link.from(), link.to(), is), cause);
        eased = eased || !is.containsAll(was);
      }
    }
    return eased;
  }
}
