package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Instant;
import java.util.Arrays;

/**
 * What Atomix calls in place of the JDK, after the build has run {@code RedirectAtomix}. Each call
 * goes to the environment of the calling thread, so every cluster has its own clock.
 */
public final class RedirectedCalls {
  private RedirectedCalls() {}

  public static long currentTimeMillis() {
    return Environment.current().millis();
  }

  public static Instant now() {
    return Environment.current().instant();
  }

  /** The seed of an election timer. */
  public static long nextSeed() {
    return Environment.current().nextSeed();
  }

  /**
   * The hash of a member or a session, without that of its class. That one differs from process to
   * process, and with it the order in which a candidate asks for votes.
   */
  public static int hash(Object[] values) {
    return Arrays.hashCode(Arrays.copyOfRange(values, 1, values.length));
  }

  public static void sync(FileDescriptor file) throws SyncFailedException {
    Environment.current().resources().flush(file::sync);
  }

  public static void force(FileChannel file, boolean metadata) throws IOException {
    DurableFile.flush(file, metadata);
  }

  public static MappedByteBuffer force(MappedByteBuffer file) {
    Environment.current().resources().flush(file::force);
    return file;
  }
}
