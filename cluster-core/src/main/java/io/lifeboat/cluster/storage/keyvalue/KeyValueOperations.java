package io.lifeboat.cluster.storage.keyvalue;

import io.atomix.primitive.operation.OperationId;
import io.atomix.primitive.operation.OperationType;
import io.atomix.primitive.operation.impl.DefaultOperationId;

/** The names of the state machine's operations in the log. */
public final class KeyValueOperations {
  public static final OperationId PUT = new DefaultOperationId("put", OperationType.COMMAND);
  public static final OperationId COMPARE_AND_SET =
      new DefaultOperationId("compare-and-set", OperationType.COMMAND);
  public static final OperationId DELETE = new DefaultOperationId("delete", OperationType.COMMAND);

  /** A barrier that changes nothing. Replicas report their state when they apply it. */
  public static final OperationId MARK = new DefaultOperationId("mark", OperationType.COMMAND);

  /** A {@link RestoreStep}. */
  public static final OperationId RESTORE =
      new DefaultOperationId("restore", OperationType.COMMAND);

  /** Added entries of a backup to the state. Only in logs of earlier versions. */
  static final OperationId RESTORE_CHUNK =
      new DefaultOperationId("restore-chunk", OperationType.COMMAND);

  public static final OperationId GET = new DefaultOperationId("get", OperationType.QUERY);

  /** Counts the keys with a prefix, and finds the newest version. */
  public static final OperationId SCAN = new DefaultOperationId("scan", OperationType.QUERY);

  private KeyValueOperations() {}
}
