package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The data for the status bar.
 *
 * @param leader the leader of the highest term, or null
 * @param leaderReady whether it has committed an entry of its term
 * @param available running members that can reach each other
 * @param margin how many more the quorum can lose; negative when it is lost. Users are promised
 *     only the {@link Reserve}
 * @param marginKnown whether {@code available} and {@code margin} are certain; a trainee does not
 *     know them while no leader hears a majority
 * @param downSinceMicros when the service became unavailable, or null
 */
public record ServiceState(
    ServiceStatus status,
    @Nullable NodeId leader,
    long term,
    boolean leaderReady,
    int voters,
    int available,
    int quorum,
    int margin,
    boolean marginKnown,
    @Nullable Long downSinceMicros) {
  public static final ServiceState NONE =
      new ServiceState(ServiceStatus.UNKNOWN, null, 0, false, 0, 0, 0, 0, true, null);

  /** Whether members are missing, and no further one may fail. */
  public boolean hasBareQuorum() {
    return margin == 0 && available < voters;
  }

  public ServiceState with(ServiceStatus next) {
    return next == status
        ? this
        : new ServiceState(
            next,
            leader,
            term,
            leaderReady,
            voters,
            available,
            quorum,
            margin,
            marginKnown,
            downSinceMicros);
  }
}
