package io.lifeboat.cluster.model;

import java.util.List;

/** The worker that a command is aimed at, by its name or by its role. */
public enum WorkerTarget {
  /** If both believe that they are active, this is the one with the newer token. */
  ACTIVE,
  STANDBY,
  A,
  B;

  public static final List<WorkerTarget> NAMED = List.of(A, B);
}
