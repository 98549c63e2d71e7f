package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The kinds of malfunctions, from which the trainee chooses a diagnosis. */
public enum MalfunctionKind {
  LEADER_KILLED(Family.NODE, DrillMsg.LEADER_KILLED, DrillMsg.SIGN_LEADER_KILLED, true),
  NODE_KILLED(Family.NODE, DrillMsg.NODE_KILLED, DrillMsg.SIGN_NODE_KILLED, true),
  NODE_STOPPED(Family.NODE, DrillMsg.NODE_STOPPED, DrillMsg.SIGN_NODE_STOPPED, true),
  NODE_FROZEN(Family.NODE, DrillMsg.NODE_FROZEN, DrillMsg.SIGN_NODE_FROZEN, true),
  NODE_ISOLATED(Family.NODE, DrillMsg.NODE_ISOLATED, DrillMsg.SIGN_NODE_ISOLATED, true),
  PARTITION(Family.NETWORK, DrillMsg.PARTITION, DrillMsg.SIGN_PARTITION, true),
  LINK_CUT(Family.NETWORK, DrillMsg.LINK_CUT, DrillMsg.SIGN_LINK_CUT, true),
  LINK_LOSSY(Family.NETWORK, DrillMsg.LINK_LOSSY, DrillMsg.SIGN_LINK_LOSSY, true),
  LINK_SLOW(Family.NETWORK, DrillMsg.LINK_SLOW, DrillMsg.SIGN_LINK_SLOW, true),
  LINK_FLAPPING(Family.NETWORK, DrillMsg.LINK_FLAPPING, DrillMsg.SIGN_LINK_FLAPPING, true),
  LEADER_FLAPPING(Family.ELECTION, DrillMsg.LEADER_FLAPPING, DrillMsg.SIGN_LEADER_FLAPPING, false),
  SPLIT_VOTE(Family.ELECTION, DrillMsg.SPLIT_VOTE, DrillMsg.SIGN_SPLIT_VOTE, false),
  SILENT_CHANGE(Family.DATA, DrillMsg.SILENT_CHANGE, DrillMsg.SIGN_SILENT_CHANGE, true),
  SOFTWARE_BUG(Family.DATA, DrillMsg.SOFTWARE_BUG, DrillMsg.SIGN_SOFTWARE_BUG, true),
  BAD_WRITE(Family.DATA, DrillMsg.BAD_WRITE, DrillMsg.SIGN_BAD_WRITE, false),
  FILE_DAMAGE(Family.DISK, DrillMsg.FILE_DAMAGE, DrillMsg.SIGN_FILE_DAMAGE, true),
  DISK_FULL(Family.DISK, DrillMsg.DISK_FULL, DrillMsg.SIGN_DISK_FULL, true),
  DISK_WIPED(Family.DISK, DrillMsg.DISK_WIPED, DrillMsg.SIGN_DISK_WIPED, true),
  DISK_SLOW(Family.DISK, DrillMsg.DISK_SLOW, DrillMsg.SIGN_DISK_SLOW, true),
  QUOTA_EXCEEDED(Family.DISK, DrillMsg.QUOTA_EXCEEDED, DrillMsg.SIGN_QUOTA_EXCEEDED, false),
  OVERLOAD(Family.CLIENTS, DrillMsg.OVERLOAD, DrillMsg.SIGN_OVERLOAD, false),
  SLOW_CLIENT(Family.CLIENTS, DrillMsg.SLOW_CLIENT, DrillMsg.SIGN_SLOW_CLIENT, false),
  CERTIFICATE_EXPIRY(
      Family.IDENTITY, DrillMsg.CERTIFICATE_EXPIRY, DrillMsg.SIGN_CERTIFICATE_EXPIRY, false),
  WRONG_CLOCK(Family.IDENTITY, DrillMsg.WRONG_CLOCK, DrillMsg.SIGN_WRONG_CLOCK, true),
  KEY_REPLACED(Family.IDENTITY, DrillMsg.KEY_REPLACED, DrillMsg.SIGN_KEY_REPLACED, true),
  CONNECTIONS_REFUSED(
      Family.IDENTITY, DrillMsg.CONNECTIONS_REFUSED, DrillMsg.SIGN_CONNECTIONS_REFUSED, false);

  /** The kinds of one family are easily mistaken for each other. */
  public enum Family {
    NODE,
    NETWORK,
    ELECTION,
    DATA,
    DISK,
    CLIENTS,
    IDENTITY
  }

  private final Family family;
  private final DrillMsg label;
  private final DrillMsg sign;
  private final boolean isNodeSpecific;

  MalfunctionKind(Family family, DrillMsg label, DrillMsg sign, boolean isNodeSpecific) {
    this.family = family;
    this.label = label;
    this.sign = sign;
    this.isNodeSpecific = isNodeSpecific;
  }

  public Family family() {
    return family;
  }

  /** What the screen would show if these nodes had this malfunction, and where. */
  public Text sign(List<NodeId> nodes) {
    return Text.of(sign, nodes);
  }

  /** Whether it lies between two nodes. */
  public boolean isOnLink() {
    return family == Family.NETWORK && this != PARTITION;
  }

  public boolean isDeath() {
    return this == LEADER_KILLED || this == NODE_KILLED;
  }

  /** Whether the cause lies in the node's own process or data. */
  public boolean isRepairedAtNode() {
    return isDamage() || (family == Family.NODE && this != NODE_ISOLATED);
  }

  /** Whether a replica stays wrong until it is repaired, although the fault ends at once. */
  public boolean isDamage() {
    return this == SILENT_CHANGE
        || this == SOFTWARE_BUG
        || this == FILE_DAMAGE
        || this == DISK_WIPED;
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
    return isNodeSpecific;
  }

  /** The name of a recorded malfunction with its nodes. A later version may know more kinds. */
  public static Text describe(String word, List<NodeId> nodes) {
    Text kind =
        ofWord(word)
            .map(known -> Text.of(known.label))
            .orElseGet(() -> Text.of(DrillMsg.KIND_UNKNOWN, word));
    return nodes.isEmpty() ? kind : Text.of(DrillMsg.MALFUNCTION_AT, kind, nodes);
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
  public static Optional<MalfunctionKind> of(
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
                case CORRUPT_STORE -> FILE_DAMAGE;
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
