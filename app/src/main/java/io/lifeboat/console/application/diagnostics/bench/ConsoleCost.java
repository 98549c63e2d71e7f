package io.lifeboat.console.application.diagnostics.bench;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cost of one run of the console.
 *
 * @param windowMs time from the start of the JVM to the first frame
 * @param firstCoreSeconds processor time in the first 30 seconds after that
 * @param rows one for each state of the window, in the order of measurement
 * @param alarms alarms that were raised although there was no fault
 * @param elections elections after the first one, which no fault caused
 * @param load the load of the machine at the end, below 0 where the system does not report it; if
 *     it is more than a few tenths above the console's own share, other programs were running
 */
public record ConsoleCost(
    long windowMs,
    double firstCoreSeconds,
    List<Row> rows,
    long alarms,
    long elections,
    double load) {

  /** The name of the row for a minimised window. */
  public static final String MINIMISED = "minimised";

  /** The name of the row for the Degradation page during an overload. */
  public static final String OVERLOADED = "overloaded";

  public ConsoleCost {
    rows = List.copyOf(rows);
  }

  /**
   * One state of the window.
   *
   * @param id the id of the selected panel, {@link #MINIMISED} or {@link #OVERLOADED}
   * @param name the panel's name in the language of the run
   * @param cores processor time, as a share of one core
   * @param shares this processor time by purpose
   * @param pulses layout passes a second, each of which may paint the window
   * @param residentMib null where the system does not report it
   */
  public record Row(
      String id,
      String name,
      double cores,
      Map<CpuGroup, Double> shares,
      double pulses,
      @Nullable Long residentMib) {
    public Row {
      shares = Map.copyOf(shares);
    }
  }
}
