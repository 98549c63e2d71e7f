package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.protocols.raft.storage.system.MetaStore;
import io.atomix.utils.serializer.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * What the engine stores its configuration in: it passes each one to the {@link
 * ConfigurationGuard}. The engine reaches term and vote in another way.
 */
final class GuardedMetaStore extends MetaStore {
  private final MetaStore metaStore;
  private final ConfigurationGuard guard;

  GuardedMetaStore(RaftStorage storage, MetaStore metaStore, ConfigurationGuard guard) {
    super(storage, Serializer.using(storage.namespace()));
    close(); // the files that the constructor has opened a second time
    this.metaStore = metaStore;
    this.guard = guard;
  }

  @Override
  public synchronized void storeConfiguration(Configuration configuration) {
    guard.onEngineStore(configuration);
  }

  @Override
  public synchronized @Nullable Configuration loadConfiguration() {
    return metaStore.loadConfiguration();
  }
}
