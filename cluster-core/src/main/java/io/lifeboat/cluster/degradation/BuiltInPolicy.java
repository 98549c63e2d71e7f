package io.lifeboat.cluster.degradation;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;

/**
 * The rules that apply without a script: at the start of a run, and when a script has not answered
 * for too long. They degrade the service as little as is safe. Batch requests are refused under
 * overload, writes are refused on an almost full disk, and requests that cannot be confirmed wait.
 * The floor applies as well.
 */
public final class BuiltInPolicy {
  private static final int LONG_QUEUE = 200;
  private static final double FULL_DISK = 0.02;

  private BuiltInPolicy() {}

  /** All requests are served in full. */
  public static PolicyTable fullServiceTable() {
    return new PolicyTable(Maps.toMap(RequestClass.values(), request -> Treatment.FULL));
  }

  public static PolicyTable table(Health health) {
    return new PolicyTable(Maps.toMap(RequestClass.values(), request -> decide(request, health)));
  }

  private static Treatment decide(RequestClass request, Health health) {
    boolean batch = request.priority() == RequestPriority.BATCH;
    if (request.kind().isWrite() && health.diskFreeRatio() < FULL_DISK) {
      return Treatment.READ_ONLY;
    }
    if (batch && health.queueDepth() > LONG_QUEUE) {
      return Treatment.SHED;
    }
    return switch (request.kind()) {
      case ADMIN, LOCAL_READ -> Treatment.FULL;
      case WRITE, LINEARIZABLE_READ, SCAN ->
          health.leaderKnown() || !health.hasQuorum() ? Treatment.FULL : Treatment.QUEUED;
    };
  }
}
