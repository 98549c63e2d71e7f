package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies forced switches to a table, and derives the position of each switch from a table. */
public final class DegradeSwitches {
  private DegradeSwitches() {}

  /**
   * Applies the forced switches. Those that are off lift restrictions first. A missing quorum and
   * the switches that are on then add theirs, so a restriction wins every conflict.
   */
  public static DecisionTable force(
      DecisionTable table, Map<DegradeSwitch, SwitchPosition> positions, boolean hasQuorum) {
    List<DegradeSwitch> switches = List.of(DegradeSwitch.values());
    DecisionTable next = table;
    // "Queue writes" builds on "read-only", so it is applied after it and lifted before it.
    for (DegradeSwitch each : switches.reversed()) {
      if (positions.get(each) == SwitchPosition.FORCED_OFF) {
        next =
            next.withTreatments(
                TreatmentCause.SWITCH,
                (request, treatment) -> treatmentWhenOff(each, request, treatment));
      }
    }
    next = SafetyFloor.applyQuorum(next, hasQuorum);
    if (positions.get(DegradeSwitch.STALE_READS) == SwitchPosition.FORCED_OFF) {
      // Only a replica could answer the reads that are still stale.
      next =
          next.withTreatments(
              TreatmentCause.SWITCH,
              (request, treatment) ->
                  causes(DegradeSwitch.STALE_READS, request, treatment)
                      ? Treatment.SHED
                      : treatment);
    }
    for (DegradeSwitch each : switches) {
      if (positions.get(each) == SwitchPosition.FORCED_ON) {
        next =
            next.withTreatments(
                TreatmentCause.SWITCH,
                (request, treatment) -> treatmentWhenOn(each, request, treatment));
      }
    }
    return next;
  }

  private static Treatment treatmentWhenOn(
      DegradeSwitch degradeSwitch, RequestClass request, Treatment treatment) {
    if (!isApplicable(degradeSwitch, request)) {
      return treatment;
    }
    return switch (degradeSwitch) {
      case STALE_READS ->
          treatment == Treatment.FULL || treatment == Treatment.QUEUED
              ? Treatment.STALE_READ
              : treatment;
      case SHED_BATCH, SHED_NORMAL, PAUSE_SCANS -> Treatment.SHED;
      case READ_ONLY -> treatment.atLeast(Treatment.READ_ONLY);
      case QUEUE_WRITES -> treatment == Treatment.READ_ONLY ? Treatment.QUEUED : treatment;
    };
  }

  private static Treatment treatmentWhenOff(
      DegradeSwitch degradeSwitch, RequestClass request, Treatment treatment) {
    if (!isApplicable(degradeSwitch, request)) {
      return treatment;
    }
    return switch (degradeSwitch) {
      case STALE_READS -> treatment == Treatment.STALE_READ ? Treatment.FULL : treatment;
      case SHED_BATCH, SHED_NORMAL, PAUSE_SCANS ->
          treatment == Treatment.SHED ? Treatment.FULL : treatment;
      case READ_ONLY -> treatment == Treatment.READ_ONLY ? Treatment.FULL : treatment;
      case QUEUE_WRITES -> treatment == Treatment.QUEUED ? Treatment.READ_ONLY : treatment;
    };
  }

  private static boolean isApplicable(DegradeSwitch degradeSwitch, RequestClass request) {
    if (request.kind() == RequestKind.ADMIN) {
      return false;
    }
    return switch (degradeSwitch) {
      case STALE_READS ->
          request.kind() == RequestKind.LINEARIZABLE_READ || request.kind() == RequestKind.SCAN;
      case SHED_BATCH -> request.priority() == RequestPriority.BATCH;
      case SHED_NORMAL -> request.priority() == RequestPriority.NORMAL;
      case READ_ONLY, QUEUE_WRITES -> request.kind().isWrite();
      case PAUSE_SCANS -> request.kind() == RequestKind.SCAN;
    };
  }

  /** The switches that are on according to a table, whatever produced it. */
  public static Set<DegradeSwitch> activeSwitches(DecisionTable table) {
    Set<DegradeSwitch> on = EnumSet.noneOf(DegradeSwitch.class);
    for (DegradeSwitch each : DegradeSwitch.values()) {
      boolean some = false;
      boolean all = true;
      for (RequestClass request : RequestClass.values()) {
        if (isApplicable(each, request)) {
          // A forced switch queues only writes that are read-only.
          boolean isHeld =
              table.decision(request).equals(new Decision(Treatment.QUEUED, TreatmentCause.SWITCH));
          // A write that is refused as read-only leaves nothing to shed.
          boolean isRefused =
              request.kind().isWrite() && table.treatment(request) == Treatment.READ_ONLY;
          boolean is =
              isEffectOf(each, table.treatment(request))
                  || (each == DegradeSwitch.READ_ONLY && isHeld)
                  || (isEffectOf(each, Treatment.SHED) && isRefused);
          some |= is;
          all &= is;
        }
      }
      // One kind of stale read is enough to turn on "stale reads"; "shed" requires that the whole
      // class is refused.
      boolean oneIsEnough = each == DegradeSwitch.STALE_READS || each == DegradeSwitch.QUEUE_WRITES;
      if (oneIsEnough ? some : all) {
        on.add(each);
      }
    }
    return on;
  }

  /** Whether this switch, when it is on, is a reason to handle this class in this way. */
  public static boolean causes(
      DegradeSwitch degradeSwitch, RequestClass request, Treatment treatment) {
    return isApplicable(degradeSwitch, request)
        && isEffectOf(degradeSwitch, treatment)
        && !(degradeSwitch == DegradeSwitch.READ_ONLY && treatment == Treatment.SHED);
  }

  private static boolean isEffectOf(DegradeSwitch degradeSwitch, Treatment treatment) {
    return switch (degradeSwitch) {
      case STALE_READS -> treatment == Treatment.STALE_READ;
      case SHED_BATCH, SHED_NORMAL, PAUSE_SCANS -> treatment == Treatment.SHED;
      case READ_ONLY -> treatment == Treatment.READ_ONLY || treatment == Treatment.SHED;
      case QUEUE_WRITES -> treatment == Treatment.QUEUED;
    };
  }
}
