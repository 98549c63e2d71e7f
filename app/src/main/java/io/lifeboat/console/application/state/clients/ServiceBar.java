package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.model.RequestCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The requests that were due in a time.
 *
 * @param late those of the answers that came late
 * @param retries what impatient clients sent in addition
 */
public record ServiceBar(
    long fromMicros, long toMicros, RequestCounts counts, long late, long retries) {
  /** An outage under a light load stays visible next to an overload. */
  private static final int MIN_BAR_PIXELS = 5;

  /** One failure among thousands stays visible. */
  private static final int MIN_PART_PIXELS = 2;

  /** A layer as it is drawn, in pixels above the axis. */
  public record Part(ServiceLayer layer, int bottom, int height) {
    public int top() {
      return bottom + height;
    }
  }

  public double seconds() {
    return Math.max(1, toMicros - fromMicros) / 1e6;
  }

  /** Requests and retries per second. */
  public double load() {
    return (requests() + retries) / seconds();
  }

  private long requests() {
    return counts.ended() + counts.open();
  }

  /** The layers that occur, from the bottom up. */
  public List<ServiceLayer> layers() {
    return Stream.of(ServiceLayer.values()).filter(layer -> layer.count(this) > 0).toList();
  }

  /** Stacks the layers on an axis that reaches this rate at this height. */
  public List<Part> stack(double scale, int height) {
    double pixelsEach = height / scale / seconds();
    int whole = Math.max(MIN_BAR_PIXELS, (int) Math.round(requests() * pixelsEach));
    List<ServiceLayer> outcomes =
        layers().stream().filter(layer -> layer != ServiceLayer.RETRIES).toList();
    // The largest layer pays for the rounding, so that equal loads get equal bars.
    ServiceLayer largest =
        outcomes.stream()
            .max(Comparator.comparingLong(layer -> layer.count(this)))
            .orElse(ServiceLayer.SERVED);
    int others =
        outcomes.stream()
            .filter(layer -> layer != largest)
            .mapToInt(layer -> share(layer, whole))
            .sum();
    List<Part> parts = new ArrayList<>();
    int bottom = 0;
    for (ServiceLayer layer : outcomes) {
      int pixels =
          layer == largest ? Math.max(MIN_PART_PIXELS, whole - others) : share(layer, whole);
      parts.add(new Part(layer, bottom, pixels));
      bottom += pixels;
    }
    if (retries > 0) {
      int top = (int) Math.round((requests() + retries) * pixelsEach);
      parts.add(new Part(ServiceLayer.RETRIES, bottom, Math.max(1, top - bottom)));
    }
    return parts;
  }

  private int share(ServiceLayer layer, int whole) {
    return Math.max(
        MIN_PART_PIXELS, (int) Math.round((double) whole * layer.count(this) / requests()));
  }

  ServiceBar plus(ServiceBar other) {
    return new ServiceBar(
        Math.min(fromMicros, other.fromMicros),
        Math.max(toMicros, other.toMicros),
        counts.plus(other.counts),
        late + other.late,
        retries + other.retries);
  }
}
