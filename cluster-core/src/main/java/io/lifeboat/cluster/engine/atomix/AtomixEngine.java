package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.partition.impl.RaftClientCommunicator;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.engine.EmbeddedEngine;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.engine.session.SessionPool;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.EndpointServices;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.storage.journal.ChecksumWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Raft, as implemented by Atomix. */
public final class AtomixEngine implements EmbeddedEngine {
  /** Room for an entry's term, time, session, sequence number and lengths. */
  private static final int ENTRY_HEADER_BYTES = 64;

  private static final Logger LOG = LoggerFactory.getLogger(AtomixEngine.class);

  @Override
  public EngineKind kind() {
    return EngineKind.ATOMIX;
  }

  @Override
  public boolean has(Capability capability) {
    return capability == Capability.MEMBERSHIP || capability == Capability.JOURNAL;
  }

  @Override
  public MessageClassifier messageClassifier() {
    return new RaftMessageClassifier();
  }

  @Override
  public EngineFiles files() {
    return new AtomixFiles();
  }

  @Override
  public int maxWriteBytes(ClusterConfig config) {
    return GuardedContext.maxEntryBytes(config) - ENTRY_HEADER_BYTES;
  }

  @Override
  public EngineClient connect(
      ClusterNetwork network, TcpEndpoints tcp, long attemptTimeoutMs, Supplier<NodeSet> barred) {
    return new SessionPool(
        network,
        EndpointServices.of(NodeId.CLIENT, network, tcp),
        endpoint ->
            new RaftClientCommunicator(
                RaftProtocolNamespace.PREFIX,
                RaftProtocolNamespace.SERIALIZER,
                endpoint.communication()),
        attemptTimeoutMs,
        barred);
  }

  @Override
  public NodeProcess open(NodeSetup setup) throws IOException {
    return new AtomixNode(setup, UnaryOperator.identity());
  }

  /** Stores the checksums of the files after Atomix has closed them. */
  @Override
  public CompletableFuture<Void> stop(NodeProcess process, Path directory) {
    return process
        .discard()
        .handleAsync(
            (ended, error) -> {
              storeChecksums(directory, ((AtomixNode) process).lastKnownState());
              return null;
            },
            Environment.current().slowWork("store-checksums"));
  }

  private static void storeChecksums(Path directory, ChecksumWriter.EngineState known) {
    try {
      ChecksumWriter.Outcome outcome = ChecksumWriter.storeForStoppedNode(directory, known);
      if (!outcome.sealed()) {
        // The next scan reports the damage as a fact.
        LOG.info("{} was not sealed: {}", directory.getFileName(), outcome.scan().findings());
      }
    } catch (IOException e) {
      LOG.warn("{} could not be sealed: {}", directory.getFileName(), e.toString());
    } catch (RuntimeException e) {
      LOG.warn("{} could not be sealed", directory.getFileName(), e);
    }
  }
}
