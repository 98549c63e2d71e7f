package io.lifeboat.console.application.training.demo;

import com.google.common.collect.ImmutableMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a talk has measured, on one cluster or more.
 *
 * @param shown the parts whose event the audience has seen, by number, each with its figure
 * @param lost of the acknowledged writes, as far as that is known
 * @param isChecked whether every cluster could show its losses at its end
 */
public record TalkFigures(
    int clusters,
    Map<Integer, Optional<PartFigure>> shown,
    long written,
    long lost,
    boolean isChecked) {

  static final TalkFigures NONE = new TalkFigures(0, Map.of(), 0, 0, true);

  public TalkFigures {
    shown = ImmutableMap.copyOf(shown);
  }

  /** A part that is shown again, as after a question, keeps the figure that it taught with. */
  TalkFigures plus(TalkFigures later) {
    Map<Integer, Optional<PartFigure>> all = new HashMap<>(later.shown);
    all.putAll(shown);
    return new TalkFigures(
        clusters + later.clusters,
        all,
        written + later.written,
        lost + later.lost,
        isChecked && later.isChecked);
  }
}
