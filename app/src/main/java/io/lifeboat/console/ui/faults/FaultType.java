package io.lifeboat.console.ui.faults;

import io.lifeboat.console.application.text.NemesisMsg;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The injectable faults with their targets, parameters and descriptions. Each becomes one command,
 * or one per target.
 */
public enum FaultType {
  KILL(FaultFamily.PROCESSES, NemesisMsg.TYPE_KILL, NemesisMsg.ABOUT_KILL, TargetKind.NODES, true),
  STOP(FaultFamily.PROCESSES, NemesisMsg.TYPE_STOP, NemesisMsg.ABOUT_STOP, TargetKind.NODES, false),
  START(
      FaultFamily.PROCESSES,
      NemesisMsg.TYPE_START,
      NemesisMsg.ABOUT_START,
      TargetKind.NODES,
      false),
  RESTART(
      FaultFamily.PROCESSES,
      NemesisMsg.TYPE_RESTART,
      NemesisMsg.ABOUT_RESTART,
      TargetKind.NODES,
      false,
      Parameter.PAUSE,
      1_000),
  ROLLING_RESTART(
      FaultFamily.PROCESSES,
      NemesisMsg.TYPE_ROLLING_RESTART,
      NemesisMsg.ABOUT_ROLLING_RESTART,
      TargetKind.NOBODY,
      false,
      Parameter.PAUSE,
      1_000),
  FREEZE(
      FaultFamily.PROCESSES,
      NemesisMsg.TYPE_FREEZE,
      NemesisMsg.ABOUT_FREEZE,
      TargetKind.NODES,
      true),
  UNFREEZE(
      FaultFamily.PROCESSES,
      NemesisMsg.TYPE_UNFREEZE,
      NemesisMsg.ABOUT_FREEZE,
      TargetKind.NODES,
      false),

  SLOW_DISK(
      FaultFamily.PROCESSES,
      NemesisMsg.TYPE_SLOW_DISK,
      NemesisMsg.ABOUT_SLOW_DISK,
      TargetKind.NODES,
      true,
      Parameter.DELAY,
      1_000),
  ISOLATE(
      FaultFamily.LINKS, NemesisMsg.TYPE_ISOLATE, NemesisMsg.ABOUT_ISOLATE, TargetKind.NODES, true),
  REJOIN(
      FaultFamily.LINKS, NemesisMsg.TYPE_REJOIN, NemesisMsg.ABOUT_REJOIN, TargetKind.NODES, false),
  PARTITION(
      FaultFamily.LINKS,
      NemesisMsg.TYPE_PARTITION,
      NemesisMsg.ABOUT_PARTITION,
      TargetKind.SIDES,
      true),
  BRIDGE(FaultFamily.LINKS, NemesisMsg.TYPE_BRIDGE, NemesisMsg.ABOUT_BRIDGE, TargetKind.NODE, true),
  MAJORITIES_RING(
      FaultFamily.LINKS, NemesisMsg.TYPE_RING, NemesisMsg.ABOUT_RING, TargetKind.NOBODY, true),
  CUT(FaultFamily.LINKS, NemesisMsg.TYPE_CUT, NemesisMsg.ABOUT_CUT, TargetKind.LINKS, true),
  DELAY(
      FaultFamily.LINKS,
      NemesisMsg.TYPE_DELAY,
      NemesisMsg.ABOUT_DELAY,
      TargetKind.LINKS,
      true,
      Parameter.DELAY,
      200,
      Parameter.JITTER,
      50),
  LOSE(
      FaultFamily.LINKS,
      NemesisMsg.TYPE_LOSE,
      NemesisMsg.ABOUT_LOSE,
      TargetKind.LINKS,
      true,
      Parameter.LOSS,
      20),
  DUPLICATE(
      FaultFamily.LINKS,
      NemesisMsg.TYPE_DUPLICATE,
      NemesisMsg.ABOUT_DUPLICATE,
      TargetKind.LINKS,
      true,
      Parameter.DUPLICATE,
      20),
  REORDER(
      FaultFamily.LINKS,
      NemesisMsg.TYPE_REORDER,
      NemesisMsg.ABOUT_REORDER,
      TargetKind.LINKS,
      true,
      Parameter.REORDER,
      20,
      Parameter.REORDER_WITHIN,
      100),
  SLOW(
      FaultFamily.LINKS,
      NemesisMsg.TYPE_SLOW,
      NemesisMsg.ABOUT_SLOW,
      TargetKind.LINKS,
      true,
      Parameter.BANDWIDTH,
      16),
  DISTURB(
      FaultFamily.LINKS,
      NemesisMsg.TYPE_DISTURB,
      NemesisMsg.ABOUT_DISTURB,
      TargetKind.LINKS,
      true,
      Parameter.DELAY,
      50,
      Parameter.JITTER,
      20,
      Parameter.LOSS,
      5,
      Parameter.DUPLICATE,
      0,
      Parameter.REORDER,
      0,
      Parameter.REORDER_WITHIN,
      100,
      Parameter.BANDWIDTH,
      0),
  HOLD(FaultFamily.LINKS, NemesisMsg.TYPE_HOLD, NemesisMsg.ABOUT_HOLD, TargetKind.LINKS, true),
  CATCH(FaultFamily.LINKS, NemesisMsg.TYPE_CATCH, NemesisMsg.ABOUT_CATCH, TargetKind.MESSAGE, true),

  TRANSFER(
      FaultFamily.LEADERSHIP,
      NemesisMsg.TYPE_TRANSFER,
      NemesisMsg.ABOUT_TRANSFER,
      TargetKind.NODE,
      false),
  STEP_DOWN(
      FaultFamily.LEADERSHIP,
      NemesisMsg.TYPE_STEP_DOWN,
      NemesisMsg.ABOUT_STEP_DOWN,
      TargetKind.NODE,
      false),
  FORCE_ELECTION(
      FaultFamily.LEADERSHIP,
      NemesisMsg.TYPE_FORCE_ELECTION,
      NemesisMsg.ABOUT_FORCE_ELECTION,
      TargetKind.NODE,
      false),
  SPLIT_VOTE(
      FaultFamily.LEADERSHIP,
      NemesisMsg.TYPE_SPLIT_VOTE,
      NemesisMsg.ABOUT_SPLIT_VOTE,
      TargetKind.NOBODY,
      true),
  FLAP(
      FaultFamily.LEADERSHIP,
      NemesisMsg.TYPE_FLAP,
      NemesisMsg.ABOUT_FLAP,
      TargetKind.NOBODY,
      true,
      Parameter.PERIOD,
      5_000),

  ADD(
      FaultFamily.MEMBERSHIP,
      NemesisMsg.TYPE_ADD,
      NemesisMsg.ABOUT_ADD,
      TargetKind.NEWCOMER,
      false),
  REMOVE(
      FaultFamily.MEMBERSHIP,
      NemesisMsg.TYPE_REMOVE,
      NemesisMsg.ABOUT_REMOVE,
      TargetKind.NODE,
      false),
  REPLACE(
      FaultFamily.MEMBERSHIP,
      NemesisMsg.TYPE_REPLACE,
      NemesisMsg.ABOUT_REPLACE,
      TargetKind.NODE,
      false),

  OVERLOAD(
      FaultFamily.LOAD,
      NemesisMsg.TYPE_OVERLOAD,
      NemesisMsg.ABOUT_OVERLOAD,
      TargetKind.NOBODY,
      true,
      Parameter.FACTOR,
      2),
  BURST(
      FaultFamily.LOAD,
      NemesisMsg.TYPE_BURST,
      NemesisMsg.ABOUT_BURST,
      TargetKind.NOBODY,
      true,
      Parameter.RATE,
      1_000),
  SLOW_CLIENT(
      FaultFamily.LOAD,
      NemesisMsg.TYPE_SLOW_CLIENT,
      NemesisMsg.ABOUT_SLOW_CLIENT,
      TargetKind.NOBODY,
      true,
      Parameter.DELAY,
      200,
      Parameter.JITTER,
      50),
  HOT_KEY(
      FaultFamily.LOAD,
      NemesisMsg.TYPE_HOT_KEY,
      NemesisMsg.ABOUT_HOT_KEY,
      TargetKind.NOBODY,
      true,
      Parameter.SHARE,
      80),

  FLIP_BITS(
      FaultFamily.DATA,
      NemesisMsg.TYPE_FLIP_BITS,
      NemesisMsg.ABOUT_FLIP_BITS,
      TargetKind.NODE,
      false,
      Parameter.INDEX,
      0,
      Parameter.BITS,
      1),
  TRUNCATE_TAIL(
      FaultFamily.DATA,
      NemesisMsg.TYPE_TRUNCATE_TAIL,
      NemesisMsg.ABOUT_TRUNCATE_TAIL,
      TargetKind.NODE,
      false),
  ZERO_PAGE(
      FaultFamily.DATA,
      NemesisMsg.TYPE_ZERO_PAGE,
      NemesisMsg.ABOUT_ZERO_PAGE,
      TargetKind.NODE,
      false),
  MISDIRECT(
      FaultFamily.DATA,
      NemesisMsg.TYPE_MISDIRECT,
      NemesisMsg.ABOUT_MISDIRECT,
      TargetKind.NODE,
      false),
  CORRUPT_SNAPSHOT(
      FaultFamily.DATA,
      NemesisMsg.TYPE_CORRUPT_SNAPSHOT,
      NemesisMsg.ABOUT_CORRUPT_SNAPSHOT,
      TargetKind.NODE,
      false),
  CORRUPT_HEADER(
      FaultFamily.DATA,
      NemesisMsg.TYPE_CORRUPT_HEADER,
      NemesisMsg.ABOUT_CORRUPT_HEADER,
      TargetKind.NODE,
      false),
  CORRUPT_VOTE(
      FaultFamily.DATA,
      NemesisMsg.TYPE_CORRUPT_VOTE,
      NemesisMsg.ABOUT_CORRUPT_VOTE,
      TargetKind.NODE,
      false),
  WIPE_DISK(
      FaultFamily.DATA,
      NemesisMsg.TYPE_WIPE_DISK,
      NemesisMsg.ABOUT_WIPE_DISK,
      TargetKind.NODE,
      false),
  CHANGE_STATE(
      FaultFamily.DATA,
      NemesisMsg.TYPE_CHANGE_STATE,
      NemesisMsg.ABOUT_CHANGE_STATE,
      TargetKind.NODE,
      false),
  APPLY_WRONGLY(
      FaultFamily.DATA,
      NemesisMsg.TYPE_APPLY_WRONGLY,
      NemesisMsg.ABOUT_APPLY_WRONGLY,
      TargetKind.NODE,
      false);

  /** The kind of target that a fault needs. */
  enum TargetKind {
    NOBODY,
    /** One node or several, by name or by role. */
    NODES,
    /** One node, by name or by role. */
    NODE,
    /** The next free number. */
    NEWCOMER,
    /** Two groups, each named. */
    SIDES,
    /** Directions between endpoints, and kinds of messages. */
    LINKS,
    /** The next message of one kind on one link. */
    MESSAGE
  }

  private final FaultFamily family;
  private final NemesisMsg message;
  private final NemesisMsg about;
  private final TargetKind aim;
  private final boolean lasts;

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable copy
  private final Map<Parameter, Double> standard;

  /**
   * @param lasts whether the fault stays active until it is reverted
   * @param standard parameters, each followed by its default
   */
  FaultType(
      FaultFamily family,
      NemesisMsg message,
      NemesisMsg about,
      TargetKind aim,
      boolean lasts,
      Object... standard) {
    this.family = family;
    this.message = message;
    this.about = about;
    this.aim = aim;
    this.lasts = lasts;
    Map<Parameter, Double> values = new LinkedHashMap<>();
    for (int i = 0; i < standard.length; i += 2) {
      values.put((Parameter) standard[i], ((Integer) standard[i + 1]).doubleValue());
    }
    this.standard = java.util.Collections.unmodifiableMap(values);
  }

  FaultFamily family() {
    return family;
  }

  /** The display name. */
  public NemesisMsg message() {
    return message;
  }

  /** The description. */
  NemesisMsg description() {
    return about;
  }

  TargetKind targetKind() {
    return aim;
  }

  boolean hasDuration() {
    return lasts;
  }

  /** The parameters in order, with their defaults. */
  Map<Parameter, Double> defaultParameters() {
    return standard;
  }

  boolean hasShape() {
    return this == DELAY || this == DISTURB;
  }

  /** Whether it damages data and so could destroy the last majority of intact copies. */
  boolean isDestructive() {
    return family == FaultFamily.DATA;
  }

  Set<Parameter> parameters() {
    return standard.keySet();
  }
}
