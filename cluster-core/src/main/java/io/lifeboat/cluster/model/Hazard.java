package io.lifeboat.cluster.model;

import java.util.Locale;

/**
 * Faults in a node's environment that share one command, because recordings store them so. A new
 * fault needs no constant here.
 */
public enum Hazard {
  /** Every node on its host is killed. */
  LOSE_HOST(FaultKind.KILL, 0),
  /** Its process leaks memory until the heap is full. */
  EXHAUST_MEMORY(FaultKind.MEMORY, 0),
  /** The operating system refuses its writes to files. */
  FILL_DISK(FaultKind.DISK, 0),
  /** Its wall clock is wrong by some seconds. */
  SKEW_CLOCK(FaultKind.CLOCK, 7_200),
  /** Its certificate expires in some seconds. */
  EXPIRE_CERTIFICATE(FaultKind.CERTIFICATE, 30),
  /** It gets a key that is not in the address book. */
  REPLACE_KEY(FaultKind.KEY, 0),
  /** A program with an unknown key connects to it. */
  STRANGER(FaultKind.STRANGER, 0),
  /** New connections to and from it are refused, while established ones keep working. */
  REFUSE_CONNECTIONS(FaultKind.CONNECTIONS, 0),
  /** A member is restarted with a small quota, and a client then writes until it is full. */
  SMALL_QUOTA(FaultKind.QUOTA, 0),
  /** One value in the database file of an external engine's member is changed. */
  CORRUPT_STORE(FaultKind.FILES, 0);

  /** One year, forwards or backwards. */
  public static final long MOST_SECONDS = 365L * 24 * 3_600;

  private final FaultKind fault;
  private final long usualSeconds;

  Hazard(FaultKind fault, long usualSeconds) {
    this.fault = fault;
    this.usualSeconds = usualSeconds;
  }

  public FaultKind fault() {
    return fault;
  }

  /** Its default number of seconds; 0 when it has none. */
  public long usualSeconds() {
    return usualSeconds;
  }

  /** The name of its step in scenarios. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public boolean needsSecurity() {
    return this == EXPIRE_CERTIFICATE || this == REPLACE_KEY;
  }

  public long leastSeconds() {
    return this == SKEW_CLOCK ? -MOST_SECONDS : 0;
  }
}
