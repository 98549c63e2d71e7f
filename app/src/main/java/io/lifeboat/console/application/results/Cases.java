package io.lifeboat.console.application.results;

import io.lifeboat.console.application.state.FaultsState;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The cases that one person has tried. A case is a drill, whether it was chosen or drawn on call.
 *
 * @param verdicts by the id of the case
 */
public record Cases(Map<String, FirstAttempt> verdicts) {
  private static final String ON_CALL = FaultsState.ON_CALL + "-";

  public Cases {
    verdicts = Collections.unmodifiableMap(new LinkedHashMap<>(verdicts));
  }

  /** The case of the drill with this id. */
  public static String idOf(String drill) {
    return drill.startsWith(ON_CALL) ? drill.substring(ON_CALL.length()) : drill;
  }

  /** The cases with this verdict. */
  public List<String> with(FirstAttempt verdict) {
    return verdicts.keySet().stream().filter(id -> verdicts.get(id) == verdict).toList();
  }

  public int passed() {
    return with(FirstAttempt.PASSED).size();
  }

  public int tried() {
    return verdicts.size();
  }
}
