package io.lifeboat.console.application.state;

import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Text;

/**
 * The size of a store and its quota.
 *
 * @param bytes may exceed the quota, as in a directory of an earlier version
 */
public record StoreUse(long bytes, long quotaBytes) {
  private static final double MIB = 1 << 20;

  public double share() {
    return (double) bytes / quotaBytes;
  }

  public Text describe() {
    return Text.of(DeploymentMsg.STORE_USE, bytes / MIB, quotaBytes / MIB);
  }
}
