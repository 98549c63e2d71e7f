package io.lifeboat.cluster.hunt;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a hunt runs, and for how long. It ends at the first of its two limits.
 *
 * @param seed of the first run; each further run has the next one
 * @param time null for no limit
 * @param runs how many plans are drawn; null for no limit
 * @param nodes null for a number that each run draws
 * @param off the guards that are switched off in every run
 */
public record HuntSettings(
    long seed,
    @Nullable Duration time,
    @Nullable Integer runs,
    EngineKind engine,
    @Nullable Integer nodes,
    boolean processes,
    Set<SwitchName> off,
    TimeMode timeMode) {
  public HuntSettings {
    off = ImmutableSet.copyOf(off);
  }
}
