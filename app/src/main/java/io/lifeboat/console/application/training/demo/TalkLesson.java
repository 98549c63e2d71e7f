package io.lifeboat.console.application.training.demo;

import io.lifeboat.console.application.text.BilingualText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One column of the closing card.
 *
 * @param title that of its chapter; null without one
 * @param before the same measure in an earlier part of the chapter, for comparison; null for none
 * @param figure null if the part had none, or its value was not known
 * @param rule null in a demonstration that names no lessons
 */
public record TalkLesson(
    @Nullable BilingualText title,
    @Nullable PartFigure before,
    @Nullable PartFigure figure,
    @Nullable BilingualText rule) {
  /** The closing card has no room for more. */
  static final int MAX_COUNT = 4;

  /** The lessons whose parts the audience has seen. Without any rule, each measure has one. */
  public static List<TalkLesson> allOf(Demo demo, TalkFigures figures) {
    boolean hasRules = demo.parts().stream().anyMatch(part -> part.lesson() != null);
    Set<Measure> measured = EnumSet.noneOf(Measure.class);
    List<TalkLesson> lessons = new ArrayList<>();
    for (int number = 1; number <= demo.parts().size(); number++) {
      if (!figures.shown().containsKey(number)) {
        continue;
      }
      BilingualText rule = demo.part(number).lesson();
      PartFigure figure = knownFigureOf(number, figures);
      if (hasRules ? rule != null : figure != null && measured.add(figure.measure())) {
        Map.Entry<Integer, Demo.Chapter> chapter = demo.chapters().floorEntry(number);
        lessons.add(
            new TalkLesson(
                chapter == null ? null : chapter.getValue().title(),
                figure == null ? null : findBefore(number, demo, figures),
                figure,
                rule));
      }
    }
    return lessons.stream().limit(MAX_COUNT).toList();
  }

  private static @Nullable PartFigure findBefore(int number, Demo demo, TalkFigures figures) {
    int first = Objects.requireNonNullElse(demo.chapters().floorKey(number), 1);
    for (int earlier = number - 1; earlier >= first; earlier--) {
      if (demo.part(earlier).figure() == demo.part(number).figure()) {
        return demo.part(earlier).lesson() == null ? knownFigureOf(earlier, figures) : null;
      }
    }
    return null;
  }

  private static @Nullable PartFigure knownFigureOf(int number, TalkFigures figures) {
    return figures
        .shown()
        .getOrDefault(number, Optional.empty())
        .filter(reading -> reading.value().isPresent())
        .orElse(null);
  }
}
