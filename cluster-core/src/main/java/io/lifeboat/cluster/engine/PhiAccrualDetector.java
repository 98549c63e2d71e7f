package io.lifeboat.cluster.engine;

/**
 * The φ accrual failure detector (Hayashibara, Défago, Yared, Katayama: The φ Accrual Failure
 * Detector, SRDS 2004, §4). It compares a node's silence with its earlier heartbeat intervals. With
 * intervals taken as normally distributed, φ(t) = -log10 of the probability that a live node is
 * silent for longer than t. So φ = 1 is wrong once in 10 times, φ = 3 once in 1,000.
 *
 * <p>As in Akka's detector, the standard deviation has a lower bound, and suspicious intervals
 * ({@value #SUSPICIOUS} and above) are excluded from the statistics. Two arrivals closer than half
 * the expected interval count as one, because only heartbeats are regular. Thread-safe.
 */
final class PhiAccrualDetector {
  /** The highest φ that is reported, so that it always stays a finite number. */
  public static final double HIGHEST = 100;

  private static final double SUSPICIOUS = 8;
  private static final int WINDOW = 200;
  private static final double SQRT_2_PI = Math.sqrt(2 * Math.PI);
  private static final int TERMS = 80;

  private final double expectedMs;
  private final double leastDeviationMs;
  private final double[] intervals = new double[WINDOW];
  private int count;
  private int nextSlot;
  private double sum;
  private double squares;
  private double lastCountedMs = Double.NaN;
  private double lastHeardMs = Double.NaN;

  /**
   * Starts without observations, from the expected interval.
   *
   * @param expectedMs the expected interval, which counts like two observed ones
   * @param leastDeviationMs more than 0
   */
  public PhiAccrualDetector(double expectedMs, double leastDeviationMs) {
    if (!(expectedMs > 0) || !(leastDeviationMs > 0)) {
      throw new IllegalArgumentException("both must be more than 0");
    }
    this.expectedMs = expectedMs;
    this.leastDeviationMs = leastDeviationMs;
    add(expectedMs);
    add(expectedMs);
  }

  /** Starts to expect heartbeats. The time before this call does not count as silence. */
  public synchronized void start(double nowMs) {
    lastCountedMs = Double.NaN;
    lastHeardMs = nowMs;
  }

  /** A heartbeat arrived. */
  public synchronized void onHeartbeat(double nowMs) {
    double interval = nowMs - lastCountedMs;
    if (Double.isNaN(lastCountedMs)) {
      lastCountedMs = nowMs;
    } else if (interval >= expectedMs / 2) {
      if (phiAfter(interval) < SUSPICIOUS) {
        add(interval);
      }
      lastCountedMs = nowMs;
    }
    lastHeardMs = Double.isNaN(lastHeardMs) ? nowMs : Math.max(lastHeardMs, nowMs);
  }

  private void add(double interval) {
    if (count == WINDOW) {
      sum -= intervals[nextSlot];
      squares -= intervals[nextSlot] * intervals[nextSlot];
    } else {
      count++;
    }
    intervals[nextSlot] = interval;
    nextSlot = (nextSlot + 1) % WINDOW;
    sum += interval;
    squares += interval * interval;
  }

  /** The length of the current silence; 0 before {@link #start} or the first arrival. */
  public synchronized double silenceMs(double nowMs) {
    return Double.isNaN(lastHeardMs) ? 0 : Math.max(0, nowMs - lastHeardMs);
  }

  /** The current suspicion, 0 to {@value #HIGHEST}. */
  public synchronized double phi(double nowMs) {
    return Double.isNaN(lastHeardMs) ? 0 : phiAfter(Math.max(0, nowMs - lastHeardMs));
  }

  private double phiAfter(double silentMs) {
    double mean = sum / count;
    double variance = Math.max(0, squares / count - mean * mean);
    return phi(silentMs, mean, Math.max(leastDeviationMs, Math.sqrt(variance)));
  }

  /** φ of a silence when intervals have this mean and standard deviation. */
  static double phi(double silentMs, double meanMs, double deviationMs) {
    double phi = -logTail((silentMs - meanMs) / deviationMs) / Math.log(10);
    return Math.clamp(phi, 0, HIGHEST);
  }

  /**
   * The natural logarithm of P(Z &gt; z) for the standard normal Z. For z of 2 and above it uses
   * Laplace's continued fraction (Abramowitz, Stegun 26.2.14), because the probability itself would
   * become too small for a double, and below 2 the series 26.2.11.
   */
  private static double logTail(double z) {
    if (z >= 2) {
      double fraction = z;
      for (int n = TERMS; n > 0; n--) {
        fraction = z + n / fraction;
      }
      return -z * z / 2 - Math.log(SQRT_2_PI * fraction);
    }
    if (z <= -8) {
      return 0; // P(Z > z) is 1 within the precision of a double.
    }
    double term = z;
    double series = z;
    for (int n = 1; n <= TERMS; n++) {
      term *= z * z / (2 * n + 1);
      series += term;
    }
    return Math.log(0.5 - Math.exp(-z * z / 2) / SQRT_2_PI * series);
  }
}
