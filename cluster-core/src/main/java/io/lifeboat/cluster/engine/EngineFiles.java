package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.storage.journal.ChecksumWriter;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Checks, prepares and damages the files of an engine's nodes. Every method may block. */
public interface EngineFiles {
  /**
   * A node whose files are scanned while it writes them.
   *
   * @param progress creates the listener for one pass over the files
   * @param permit allows writing checksums only while this process runs
   * @param pause waits for this many milliseconds, or cancels the scan
   */
  record RunningNode(
      NodeId node,
      Path directory,
      NodeProcess process,
      boolean tookPart,
      Supplier<ScanProgressListener> progress,
      ChecksumWriter.WriteGuard permit,
      LongConsumer pause) {}

  /** Whether only this engine writes a file with such a path. */
  default boolean isOwnFile(String path) {
    return false;
  }

  /** Whether the directory has a log from an earlier run. */
  boolean hasLog(Path directory) throws IOException;

  /**
   * Scans the files of a node that does not run.
   *
   * @param tookPart whether the node has been a member before, so that it must have a log
   */
  ScanResult scanStopped(NodeId node, Path directory, ScanOptions options, boolean tookPart)
      throws IOException;

  ScanResult scanRunning(RunningNode running) throws IOException;

  /**
   * Scans a folder from outside its cluster, without changing it.
   *
   * @param inUse whether another program may be writing it
   */
  ScanResult scanFolder(Path folder, ScanOptions options, boolean inUse) throws IOException;

  /**
   * Prepares the files for a start.
   *
   * @param scanned whether a scan has just found them intact
   */
  void prepare(NodeId node, Path directory, ClusterConfig config, boolean scanned)
      throws IOException;

  /** Whether {@link #prepare} silently drops the damage in files that were not scanned. */
  default boolean isDamageDiscarded() {
    return false;
  }

  /**
   * Deletes a node's records so that it can rejoin. Needs {@link Engine.Capability#STATE_COPY}.
   *
   * @param stopped the other members that have no process
   */
  default void wipe(NodeId node, Path directory, List<NodeId> stopped) throws IOException {
    throw new UnsupportedOperationException("This engine rebuilds a node as a new member");
  }

  /**
   * Makes a stopped node the only member in its own configuration. It may be repeated until the
   * node starts. Needs {@link Engine.Capability#MEMBERSHIP}.
   *
   * @param lastIndex the end of its log
   * @param term the lowest term that it continues with
   */
  default void makeSoleMember(NodeId node, Path directory, long lastIndex, long term)
      throws IOException {
    throw new UnsupportedOperationException("This engine has fixed members");
  }

  /**
   * The log that a stopped node would continue with as the only member. It does not end before the
   * snapshot. Needs {@link Engine.Capability#MEMBERSHIP}.
   *
   * @param scan has found the files intact
   */
  default Fact.LogShape survivingLog(NodeId node, Path directory, ScanResult scan)
      throws IOException {
    throw new UnsupportedOperationException("This engine has fixed members");
  }

  /** The clients' writes in a part of the {@link #survivingLog}, by index. */
  default Map<Long, Operation.Put> puts(Path directory, long fromIndex, long toIndex) {
    return Map.of();
  }

  /**
   * Damages the files of a node, which may be running.
   *
   * @param committed the last index that is known to be committed; 0 if none is known
   * @throws IOException when the files have no such part; the message can be shown to the user
   */
  Damage damage(Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException;
}
