package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a customer of the simulated shop asks for, from the most important to the least. */
public enum ShopRequest {
  CHECKOUT(RequestKind.WRITE, RequestPriority.CRITICAL, 1),
  PRODUCT_PAGE(RequestKind.LINEARIZABLE_READ, RequestPriority.NORMAL, 1),
  SEARCH(RequestKind.SCAN, RequestPriority.NORMAL, 10),
  RECOMMENDATION(RequestKind.LINEARIZABLE_READ, RequestPriority.BATCH, 1);

  private final RequestKind kind;
  private final RequestPriority priority;
  private final int cost;

  ShopRequest(RequestKind kind, RequestPriority priority, int cost) {
    this.kind = kind;
    this.priority = priority;
    this.cost = cost;
  }

  /** Empty for a class that the shop does not send, and without a kind. */
  public static Optional<ShopRequest> of(@Nullable RequestKind kind, RequestPriority priority) {
    for (ShopRequest each : values()) {
      if (each.kind == kind && each.priority == priority) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  public RequestClass requestClass() {
    return new RequestClass(kind, priority);
  }

  /** How much of an overloaded cluster's capacity it takes, in simple requests. */
  public int cost() {
    return cost;
  }
}
