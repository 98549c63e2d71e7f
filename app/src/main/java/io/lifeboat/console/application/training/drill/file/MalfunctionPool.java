package io.lifeboat.console.application.training.drill.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A set of malfunctions from which the seed chooses.
 *
 * @param count how many are chosen
 * @param of the set
 * @param nonePercent the share of the seeds that choose none
 */
public record MalfunctionPool(int count, List<Malfunction> of, int nonePercent) {
  public MalfunctionPool {
    of = List.copyOf(of);
  }

  /** Always this malfunction. */
  static MalfunctionPool always(Malfunction malfunction) {
    return new MalfunctionPool(1, List.of(malfunction), 0);
  }

  /** Whether every seed chooses the whole set. */
  public boolean isCertain() {
    return count == of.size() && nonePercent == 0;
  }

  /** The chosen malfunctions, sorted by time. */
  static List<Malfunction> draw(List<MalfunctionPool> draws, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Malfunction> drawn = new ArrayList<>();
    for (MalfunctionPool draw : draws) {
      if (draw.nonePercent > 0 && random.nextInt(100) < draw.nonePercent) {
        continue;
      }
      List<Malfunction> shuffled = new ArrayList<>(draw.of);
      if (draw.count < shuffled.size()) {
        Collections.shuffle(shuffled, random);
      }
      drawn.addAll(shuffled.subList(0, draw.count));
    }
    drawn.sort(Comparator.comparingLong(Malfunction::atMs));
    return List.copyOf(drawn);
  }
}
