package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of malfunctions, from which the trainee chooses a diagnosis. */
public enum MalfunctionKind {
  LEADER_KILLED(Family.NODE, true),
  NODE_KILLED(Family.NODE, true),
  NODE_STOPPED(Family.NODE, true),
  NODE_FROZEN(Family.NODE, true),
  NODE_ISOLATED(Family.NODE, true),
  PARTITION(Family.NETWORK, true),
  LINK_CUT(Family.NETWORK, true),
  LINK_LOSSY(Family.NETWORK, true),
  LINK_SLOW(Family.NETWORK, true),
  LINK_FLAPPING(Family.NETWORK, true),
  NODE_BEHIND(Family.NETWORK, true),
  LEADER_FLAPPING(Family.ELECTION, false),
  SPLIT_VOTE(Family.ELECTION, false),
  SILENT_CHANGE(Family.DATA, true),
  SOFTWARE_BUG(Family.DATA, true),
  BAD_WRITE(Family.DATA, false),
  FILE_DAMAGE(Family.DISK, true),
  DISK_FULL(Family.DISK, true),
  DISK_WIPED(Family.DISK, true),
  DISK_SLOW(Family.DISK, true),
  HOST_STARVED(Family.DISK, true),
  QUOTA_EXCEEDED(Family.DISK, false),
  STORE_GROWTH(Family.DISK, false),
  STORE_NEARLY_FULL(Family.DISK, false),
  OVERLOAD(Family.CLIENTS, false),
  RETRY_STORM(Family.CLIENTS, false),
  SLOW_CLIENT(Family.CLIENTS, false),
  WRONG_RULE(Family.CLIENTS, false),
  FORGOTTEN_SWITCH(Family.CLIENTS, false),
  CERTIFICATE_EXPIRY(Family.IDENTITY, false),
  WRONG_CLOCK(Family.IDENTITY, true),
  KEY_REPLACED(Family.IDENTITY, true),
  CONNECTIONS_REFUSED(Family.IDENTITY, false),
  SITE_DARK(Family.SITE, false),
  FAR_LEADER(Family.SITE, false),
  WORKER_PAUSED(Family.WORKERS, false),
  WORKER_DEADLINE(Family.WORKERS, false),
  /** A fault that ends by itself, and leaves nothing to repair. */
  NOTHING_LASTING(Family.PASSING, false);

  private static final KeysByName<MalfunctionKind> LABELS =
      KeysByName.of(MalfunctionKind.class, DrillMsg.class, "*");
  private static final KeysByName<MalfunctionKind> SIGNS =
      KeysByName.of(MalfunctionKind.class, DrillMsg.class, "sign-*");

  private static final KeysByName<MalfunctionKind> SEARCH_WORDS =
      KeysByName.of(MalfunctionKind.class, DrillMsg.class, "words-*");

  /** The kinds of one family are easily mistaken for each other. */
  public enum Family {
    NODE,
    NETWORK,
    ELECTION,
    DATA,
    DISK,
    CLIENTS,
    IDENTITY,
    SITE,
    WORKERS,
    PASSING
  }

  private final Family family;
  private final boolean isNodeSpecific;

  MalfunctionKind(Family family, boolean isNodeSpecific) {
    this.family = family;
    this.isNodeSpecific = isNodeSpecific;
  }

  public Family family() {
    return family;
  }

  /** What the screen would show if these nodes had this malfunction, and where. */
  public Text sign(List<NodeId> nodes) {
    return SIGNS.text(this, nodes);
  }

  /** Whether it lies between two nodes. */
  public boolean isOnLink() {
    return family == Family.NETWORK && this != PARTITION && this != NODE_BEHIND;
  }

  /** The others repeat a choice, do not exist on most engines, or would change a seed's list. */
  public boolean isUsualChoice() {
    return switch (this) {
      case LEADER_KILLED,
          NODE_STOPPED,
          QUOTA_EXCEEDED,
          HOST_STARVED,
          STORE_GROWTH,
          STORE_NEARLY_FULL,
          NODE_BEHIND,
          WRONG_RULE,
          FORGOTTEN_SWITCH,
          SITE_DARK,
          FAR_LEADER,
          WORKER_PAUSED,
          WORKER_DEADLINE,
          NOTHING_LASTING ->
          false;
      default -> true;
    };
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
    return EnumNames.kebabCase(this);
  }

  public MessageKey label() {
    return LABELS.key(this);
  }

  /** What operators call it, besides the words of its label. */
  public MessageKey searchWords() {
    return SEARCH_WORDS.key(this);
  }

  /** Whether it affects specific nodes, which the diagnosis must name. */
  public boolean isNodeSpecific() {
    return isNodeSpecific;
  }

  /** The name of a recorded malfunction with its nodes. A later version may know more kinds. */
  public static Text describe(String word, List<NodeId> nodes) {
    Text kind =
        ofWord(word)
            .map(known -> LABELS.text(known))
            .orElseGet(() -> Text.of(DrillMsg.KIND_UNKNOWN, word));
    return nodes.isEmpty() ? kind : Text.of(DrillMsg.MALFUNCTION_AT, kind, nodes);
  }

  public static Optional<MalfunctionKind> ofWord(String word) {
    return Stream.of(values()).filter(kind -> kind.word().equals(word)).findFirst();
  }

  /**
   * The malfunction that a command causes, if any, for an instructor's commands.
   *
   * @param leader the current leader, or null
   */
  public static Optional<MalfunctionKind> of(Command command, @Nullable NodeId leader) {
    if (!(command instanceof NemesisCommand.Inject injected)) {
      return Optional.of(NODE_STOPPED).filter(_ -> command instanceof OperatorCommand.StopNode);
    }
    boolean hitsLeader =
        leader != null && leader.equals(Arguments.of(command).values().get(Arguments.NODE));
    return Faults.of(command)
        .map(fault -> fault.diagnosis(injected))
        .flatMap(MalfunctionKind::ofWord)
        .map(kind -> kind == NODE_KILLED && hitsLeader ? LEADER_KILLED : kind);
  }
}
