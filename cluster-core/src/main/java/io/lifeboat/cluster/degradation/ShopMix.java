package io.lifeboat.cluster.degradation;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The shares of a shop's requests, from 0 to 1. The rest are recommendations. */
public record ShopMix(double checkouts, double productPages, double searches) {
  private static final int OVERLOAD_SEARCH_PERCENT = 1;

  /** On a usual day, half of the reads are product pages, and every fourteenth is a search. */
  public static ShopMix usual(int writePercent) {
    double reads = 1 - writePercent / 100.0;
    return new ShopMix(1 - reads, reads / 2, reads / 14);
  }

  /**
   * A crowd that mostly browses. The usual shares give each switch its turn: without
   * recommendations, twice the capacity fits. Three times also needs the searches paused, and four
   * times needs stale reads on top.
   */
  public static ShopMix ofOverload(@Nullable Integer searchPercent) {
    int percent = Objects.requireNonNullElse(searchPercent, OVERLOAD_SEARCH_PERCENT);
    double others = 1 - percent / 100.0;
    return new ShopMix(0.12 * others, 0.18 * others, 1 - others);
  }

  /** The request for a number that was drawn between 0 and 1. */
  public ShopRequest requestAt(double draw) {
    if (draw < checkouts) {
      return ShopRequest.CHECKOUT;
    }
    if (draw < checkouts + productPages) {
      return ShopRequest.PRODUCT_PAGE;
    }
    return draw < checkouts + productPages + searches
        ? ShopRequest.SEARCH
        : ShopRequest.RECOMMENDATION;
  }

  /** How many of these requests a second make as much work as this many simple ones. */
  public int rateFor(int simplePerSecond) {
    return (int) Math.round(simplePerSecond / (1 + searches * (ShopRequest.SEARCH.cost() - 1)));
  }
}
