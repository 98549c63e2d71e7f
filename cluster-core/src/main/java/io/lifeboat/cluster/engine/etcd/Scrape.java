package io.lifeboat.cluster.engine.etcd;

import com.google.common.primitives.Doubles;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The series of one page of metrics that alerts use. A series is named with its labels, and one
 * that is missing is 0.
 *
 * @param histograms the cumulative count for each upper bound
 */
record Scrape(
    double atSeconds,
    Map<String, Double> series,
    Map<String, NavigableMap<Double, Double>> histograms) {
  private static final Pattern USED =
      Pattern.compile("etcd_(server|disk|mvcc_db|network_peer)_|grpc_server_handl");
  private static final String BOUND = "le=\"";
  private static final double QUANTILE = 0.99;

  /** Lines that are not understood are left out. */
  static Scrape parse(double atSeconds, String page) {
    Scrape scrape = new Scrape(atSeconds, new HashMap<>(), new HashMap<>());
    page.lines().filter(line -> USED.matcher(line).lookingAt()).forEach(scrape::add);
    scrape.histograms.values().removeIf(buckets -> buckets.lastEntry().getValue() == 0);
    return scrape;
  }

  private void add(String line) {
    int space = line.lastIndexOf(' ');
    Double value = Doubles.tryParse(line.substring(space + 1));
    if (value == null || !Double.isFinite(value)) {
      return;
    }
    String name = line.substring(0, space);
    Double bound = Doubles.tryParse(label(name, "le").replace("+Inf", "Infinity"));
    if (bound != null) {
      histograms
          .computeIfAbsent(name.substring(0, name.indexOf(BOUND)), _ -> new TreeMap<>())
          .put(bound, value);
    } else if (value != 0) {
      series.put(name, value);
    }
  }

  /** Empty text if the series lacks the label. */
  static String label(String series, String label) {
    int at = series.indexOf(label + "=\"");
    int start = at + label.length() + 2;
    int end = at < 0 ? -1 : series.indexOf('"', start);
    return end < 0 ? "" : series.substring(start, end);
  }

  double value(String name) {
    return series.getOrDefault(name, 0.0);
  }

  /** The change in each second since an earlier scrape of the same process. */
  double rate(String name, Scrape before) {
    return atSeconds > before.atSeconds
        ? (value(name) - before.value(name)) / (atSeconds - before.atSeconds)
        : 0;
  }

  /** The rates of the chosen series, summed for each value of this label. */
  Map<String, Double> ratesBy(String label, Predicate<String> isChosen, Scrape before) {
    return series.keySet().stream()
        .filter(isChosen)
        .collect(
            Collectors.toMap(name -> label(name, label), name -> rate(name, before), Double::sum));
  }

  /** The highest 99th percentile that one of the chosen histograms has had since then. */
  double worstPercentile(Predicate<String> isChosen, Scrape before) {
    return histograms.entrySet().stream()
        .filter(each -> isChosen.test(each.getKey()))
        .mapToDouble(each ->
            percentile(
                each.getValue(),
                before.histograms.getOrDefault(each.getKey(), Collections.emptyNavigableMap())))
        .max()
        .orElse(0);
  }

  /** Interpolates within a bucket, as Prometheus does. */
  private static double percentile(NavigableMap<Double, Double> now, Map<Double, Double> before) {
    double rank = QUANTILE * (now.lastEntry().getValue() - before.getOrDefault(now.lastKey(), 0.0));
    if (rank <= 0) {
      return 0;
    }
    double lower = 0;
    double below = 0;
    for (Map.Entry<Double, Double> bucket : now.headMap(Double.POSITIVE_INFINITY).entrySet()) {
      double count = bucket.getValue() - before.getOrDefault(bucket.getKey(), 0.0);
      if (count >= rank) {
        return lower + (bucket.getKey() - lower) * (rank - below) / (count - below);
      }
      lower = bucket.getKey();
      below = count;
    }
    return lower;
  }
}
