package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * The shares of request classes in the built-in client's load, in percent. All requests that are
 * neither critical nor batch have normal priority. All reads that are neither scans nor local are
 * linearizable.
 *
 * @param criticalPercent share of all requests
 * @param batchPercent share of all requests
 * @param scanPercent share of the reads
 * @param localPercent share of the reads
 * @param shop whether the requests are a shop's, whose shares are fixed
 */
public record RequestMix(
    int criticalPercent,
    int batchPercent,
    int scanPercent,
    int localPercent,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean shop) {
  /** Only normal priority and linearizable reads. */
  public static final RequestMix PLAIN = new RequestMix(0, 0, 0, 0, false);

  /** Some requests of every class, to show how each is handled. */
  public static final RequestMix VARIED = new RequestMix(20, 30, 5, 20, false);

  /** Checkouts, product pages, searches and recommendations, also during an overload. */
  public static final RequestMix SHOP = new RequestMix(0, 0, 0, 0, true);

  public RequestMix {
    requirePercent("criticalPercent", criticalPercent);
    requirePercent("batchPercent", batchPercent);
    requirePercent("scanPercent", scanPercent);
    requirePercent("localPercent", localPercent);
    requirePercent("criticalPercent and batchPercent together", criticalPercent + batchPercent);
    requirePercent("scanPercent and localPercent together", scanPercent + localPercent);
  }

  private static void requirePercent(String name, int value) {
    if (value < 0 || value > 100) {
      throw new IllegalArgumentException(name + " must be from 0 to 100, not " + value);
    }
  }
}
