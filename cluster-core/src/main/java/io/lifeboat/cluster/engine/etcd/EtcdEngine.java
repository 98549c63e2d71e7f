package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.ExternalEngine;
import io.lifeboat.cluster.engine.ExternalSetup;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.Phrase;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Raft, as implemented by the etcd that is installed on this machine. */
public final class EtcdEngine implements ExternalEngine {
  /** By the two paths. A program that is not usable would otherwise be started at each call. */
  private final Map<List<String>, Optional<Phrase>> obstacles = new ConcurrentHashMap<>();

  @Override
  public EngineKind kind() {
    return EngineKind.ETCD;
  }

  @Override
  public boolean has(Capability capability) {
    return capability == Capability.MEMBERSHIP;
  }

  @Override
  public Optional<Explanation> refusalReason(Command command) {
    return Optional.ofNullable(
        switch (command) {
          case OperatorCommand.CompactLog _,
              OperatorCommand.InspectLog _,
              OperatorCommand.InspectRecords _,
              OperatorCommand.RepairRecords _,
              OperatorCommand.ScrubNode _ ->
              Explanation.ETCD_OWN_FILES;
          case OperatorCommand.BackUp _,
              OperatorCommand.VerifyBackup _,
              OperatorCommand.RestoreBackup _ ->
              Explanation.ETCD_OWN_BACKUPS;
          case OperatorCommand.RecoverQuorum _ -> Explanation.ETCD_OWN_RECOVERY;

          case SwitchCommand.SetTolerance(ToleranceLevel level) ->
              level.isSecure() ? Explanation.ETCD_TLS_AT_START : null;
          case SwitchCommand.SetSwitch set ->
              switch (set.name()) {
                case VOTE_GUARD, CONFIGURATION_GUARD, CANDIDATE_GUARD, RECORD_GUARD ->
                    Explanation.ETCD_NO_GUARDS;
                case SCAN_BEFORE_START, SCRUBBING, AUTO_REPAIR -> Explanation.ETCD_OWN_FILES;
                case SCHEDULED_BACKUP -> Explanation.ETCD_OWN_BACKUPS;
                case PRE_VOTE -> Explanation.ETCD_PRE_VOTE_FLAG;
                case QUORUM_READS, FENCING -> null;
              };
          default -> Faults.findMissing(command, EtcdEngine::whyMissing).orElse(null);
        });
  }

  private static @Nullable Explanation whyMissing(FaultCapability needed) {
    return switch (needed) {
      case OWN_CODE -> Explanation.ETCD_OWN_PROCESS;
      case KNOWN_FILES -> Explanation.ETCD_OWN_FILES;
      case ELECTION_CONTROL -> Explanation.ETCD_NO_ELECTION_CALL;
      case PEER_KEYS -> Explanation.ETCD_NO_PEER_TLS;
      case HOSTS -> Explanation.ETCD_ONLY_HERE;
      default -> null;
    };
  }

  @Override
  public Optional<Explanation> refusalReason(Placement placement) {
    return placement == Placement.HOSTS
        ? Optional.of(Explanation.ETCD_ONLY_HERE)
        : Optional.empty();
  }

  @Override
  public Optional<Phrase> unavailableReason() {
    try {
      MemberPrograms.find();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(Phrase.of(e));
    }
  }

  @Override
  public Optional<Phrase> upgradeObstacle() {
    String newer = System.getProperty(EngineKind.NEW_ETCD_PATH, "");
    return obstacles.computeIfAbsent(
        List.of(System.getProperty(EngineKind.ETCD_PATH, ""), newer),
        _ -> {
          try {
            return MemberPrograms.find().upgradeObstacle();
          } catch (IOException e) {
            return Optional.of(
                newer.isEmpty() ? Explanation.ETCD_NO_NEW_PROGRAM.of() : Phrase.of(e));
          }
        });
  }

  @Override
  public Optional<Explanation> unavailableReason(Command command) {
    boolean isPosix = File.separatorChar == '/';
    return Faults.findMissing(
        command,
        needed ->
            switch (needed) {
              case DISK_DELAYS -> Strace.installed().unavailableReason().orElse(null);
              case SUSPENSION -> isPosix ? null : Explanation.ETCD_CANNOT_SUSPEND;
              case DELETING_OPEN_FILES -> isPosix ? null : Explanation.ETCD_CANNOT_DELETE;
              default -> null;
            });
  }

  @Override
  public EngineFiles files() {
    return new EtcdFiles();
  }

  @Override
  public ExternalCluster prepare(ExternalSetup setup) throws IOException {
    return new EtcdCluster(setup, MemberPrograms.find());
  }
}
