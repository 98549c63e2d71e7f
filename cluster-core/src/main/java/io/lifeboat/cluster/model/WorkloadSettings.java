package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The load of the built-in client.
 *
 * @param enabled whether it is on
 * @param operationsPerSecond the target rate, 1 to 5,000
 * @param writePercent the share of writes, 0 to 100; the rest are reads
 * @param keys the number of different keys, 1 to 100,000
 * @param valueBytes the size of a written value in bytes, 16 to 65,536
 * @param mix the shares of request classes; null for {@link RequestMix#PLAIN}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WorkloadSettings(
    boolean enabled,
    int operationsPerSecond,
    int writePercent,
    int keys,
    int valueBytes,
    @Nullable RequestMix mix) {

  public static final int MAX_RATE = 5_000;

  /** A low rate, so that an idle console costs little. */
  public static final WorkloadSettings DEFAULT = new WorkloadSettings(true, 50, 50, 100, 64, null);

  /** The load of a console that no file has set up. Its writes are the checkouts. */
  public static final WorkloadSettings SHOP = DEFAULT.withWritePercent(30).withMix(RequestMix.SHOP);

  public WorkloadSettings {
    mix = RequestMix.PLAIN.equals(mix) ? null : mix;
    requireRange("operationsPerSecond", operationsPerSecond, 1, MAX_RATE);
    requireRange("writePercent", writePercent, 0, 100);
    requireRange("keys", keys, 1, 100_000);
    requireRange("valueBytes", valueBytes, 16, 65_536);
  }

  /** The shares of request classes. */
  public RequestMix classes() {
    return mix == null ? RequestMix.PLAIN : mix;
  }

  private static void requireRange(String name, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          name + " must be from " + least + " to " + most + ", not " + value);
    }
  }

  public WorkloadSettings withEnabled(boolean on) {
    return new WorkloadSettings(on, operationsPerSecond, writePercent, keys, valueBytes, mix);
  }

  public WorkloadSettings withOperationsPerSecond(int rate) {
    return new WorkloadSettings(enabled, rate, writePercent, keys, valueBytes, mix);
  }

  public WorkloadSettings withWritePercent(int percent) {
    return new WorkloadSettings(enabled, operationsPerSecond, percent, keys, valueBytes, mix);
  }

  public WorkloadSettings withMix(RequestMix classes) {
    return new WorkloadSettings(
        enabled, operationsPerSecond, writePercent, keys, valueBytes, classes);
  }
}
