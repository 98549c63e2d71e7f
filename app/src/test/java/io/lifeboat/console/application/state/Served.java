package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.RequestCounts;

/** Ten requests of each slot of a made-up load, by their outcome. */
public final class Served {
  public static final RequestCounts ALL = new RequestCounts(10, 10, 0, 0, 0, 0, 0);
  public static final RequestCounts HALF = new RequestCounts(10, 5, 0, 0, 5, 0, 0);
  public static final RequestCounts STALE = new RequestCounts(10, 0, 5, 5, 0, 0, 0);
  public static final RequestCounts REFUSED = new RequestCounts(10, 0, 0, 10, 0, 0, 0);
  public static final RequestCounts NOT_SENT = new RequestCounts(10, 0, 0, 0, 0, 0, 10);
  public static final RequestCounts WAITING = new RequestCounts(10, 0, 0, 0, 0, 0, 0);

  private Served() {}
}
