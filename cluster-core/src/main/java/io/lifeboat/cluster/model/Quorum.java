package io.lifeboat.cluster.model;

/** The size of majorities (Raft §5.2). All arguments count voting members. */
public final class Quorum {
  private Quorum() {}

  /** The smallest majority of {@code voters}: 1 of 1, 2 of 2, 2 of 3, 3 of 5. */
  public static int of(int voters) {
    return voters / 2 + 1;
  }

  /**
   * How many more voters may fail before no write can be committed. 0 means that the next failure
   * stops the service; a negative number means that this many voters are missing.
   */
  public static int margin(int voters, int available) {
    return available - of(voters);
  }

  /** The smallest number of members that includes one of every majority. */
  public static int blockingSize(int members) {
    return members - of(members) + 1;
  }
}
