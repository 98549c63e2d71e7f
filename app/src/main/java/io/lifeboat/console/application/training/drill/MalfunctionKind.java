package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.DrillMsg;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The kinds of malfunctions, from which the trainee chooses a diagnosis. */
public enum MalfunctionKind {
  LEADER_KILLED(DrillMsg.LEADER_KILLED, true),
  NODE_KILLED(DrillMsg.NODE_KILLED, true),
  NODE_STOPPED(DrillMsg.NODE_STOPPED, true),
  NODE_FROZEN(DrillMsg.NODE_FROZEN, true),
  NODE_ISOLATED(DrillMsg.NODE_ISOLATED, true),
  PARTITION(DrillMsg.PARTITION, true),
  LINK_CUT(DrillMsg.LINK_CUT, true),
  LINK_LOSSY(DrillMsg.LINK_LOSSY, true),
  LINK_SLOW(DrillMsg.LINK_SLOW, true),
  LINK_FLAPPING(DrillMsg.LINK_FLAPPING, true),
  LEADER_FLAPPING(DrillMsg.LEADER_FLAPPING, false),
  SPLIT_VOTE(DrillMsg.SPLIT_VOTE, false),
  SILENT_CHANGE(DrillMsg.SILENT_CHANGE, true),
  SOFTWARE_BUG(DrillMsg.SOFTWARE_BUG, true),
  BAD_WRITE(DrillMsg.BAD_WRITE, false),
  FILE_DAMAGE(DrillMsg.FILE_DAMAGE, true),
  OVERLOAD(DrillMsg.OVERLOAD, false),
  SLOW_CLIENT(DrillMsg.SLOW_CLIENT, false),
  DISK_FULL(DrillMsg.DISK_FULL, true),
  CERTIFICATE_EXPIRY(DrillMsg.CERTIFICATE_EXPIRY, false),
  WRONG_CLOCK(DrillMsg.WRONG_CLOCK, true),
  KEY_REPLACED(DrillMsg.KEY_REPLACED, true),
  DISK_WIPED(DrillMsg.DISK_WIPED, true),
  DISK_SLOW(DrillMsg.DISK_SLOW, true),
  CONNECTIONS_REFUSED(DrillMsg.CONNECTIONS_REFUSED, false),
  QUOTA_EXCEEDED(DrillMsg.QUOTA_EXCEEDED, false);

  private final DrillMsg label;
  private final boolean somewhere;

  MalfunctionKind(DrillMsg label, boolean somewhere) {
    this.label = label;
    this.somewhere = somewhere;
  }

  /** The stable name, such as "leader-killed". */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public DrillMsg label() {
    return label;
  }

  /** Whether it affects specific nodes, which the diagnosis must name. */
  public boolean isNodeSpecific() {
    return somewhere;
  }

  public static Optional<MalfunctionKind> ofWord(String word) {
    for (MalfunctionKind kind : values()) {
      if (kind.word().equals(word)) {
        return Optional.of(kind);
      }
    }
    return Optional.empty();
  }

  /**
   * The malfunction that a command causes, if any, for an instructor's commands.
   *
   * @param leader the current leader, or null
   */
  static Optional<MalfunctionKind> of(
      io.lifeboat.cluster.command.Command command, @Nullable NodeId leader) {
    return Optional.ofNullable(
        switch (command) {
          case NemesisCommand.KillNode c -> c.node().equals(leader) ? LEADER_KILLED : NODE_KILLED;
          case OperatorCommand.StopNode _ -> NODE_STOPPED;
          case NemesisCommand.FreezeNode _ -> NODE_FROZEN;
          case NemesisCommand.IsolateNode _ -> NODE_ISOLATED;
          case NemesisCommand.PartitionNodes _ -> PARTITION;
          case NemesisCommand.BridgeNodes _ -> PARTITION;
          case NemesisCommand.MajoritiesRing _ -> PARTITION;
          case NemesisCommand.DisturbLinks c -> of(c.effect());
          case NemesisCommand.HoldMessages _ -> LINK_CUT;
          case NemesisCommand.FlapLeader _ -> LEADER_FLAPPING;
          case NemesisCommand.SplitVote _ -> SPLIT_VOTE;
          case NemesisCommand.ChangeState _ -> SILENT_CHANGE;
          case NemesisCommand.ApplyWrongly _ -> SOFTWARE_BUG;
          case NemesisCommand.DamageFiles _ -> FILE_DAMAGE;
          case NemesisCommand.WipeDisk _ -> DISK_WIPED;
          case NemesisCommand.SlowDisk _ -> DISK_SLOW;
          case NemesisCommand.LoadBurst _, NemesisCommand.Overload _ -> OVERLOAD;
          case NemesisCommand.SlowClient _ -> SLOW_CLIENT;
          case NemesisCommand.CauseHazard c ->
              switch (c.hazard()) {
                case LOSE_HOST, EXHAUST_MEMORY ->
                    c.node().equals(leader) ? LEADER_KILLED : NODE_KILLED;
                case FILL_DISK -> DISK_FULL;
                case SKEW_CLOCK -> WRONG_CLOCK;
                case EXPIRE_CERTIFICATE -> CERTIFICATE_EXPIRY;
                case REPLACE_KEY -> KEY_REPLACED;
                case REFUSE_CONNECTIONS -> CONNECTIONS_REFUSED;
                case SMALL_QUOTA -> QUOTA_EXCEEDED;
                case STRANGER -> null;
              };
          default -> null;
        });
  }

  private static MalfunctionKind of(LinkEffect effect) {
    if (effect.cut()) {
      return LINK_CUT;
    }
    return effect.lossPercent() > 0 ? LINK_LOSSY : LINK_SLOW;
  }
}
