package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.LinkTraffic;
import java.util.List;

/**
 * The last counting period of messages. {@code number} increases with each period, so a view can
 * recognise a new one.
 */
public record MessageRates(long number, long periodMs, List<LinkTraffic> links) {
  public static final MessageRates NONE = new MessageRates(0, 0, List.of());

  public MessageRates {
    links = List.copyOf(links);
  }
}
